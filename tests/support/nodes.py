"""Builds a node or a state machine from its file. Scripts run this module with the arguments DIRECTORY NAME OUTPUT [CFLAG]..."""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from . import DATA, ROOT
from .header import SUFFIXES, Header

CORE = [path for path in sorted(ROOT.glob("raft/*.c")) if path.name != "example.c"]
CATALOG = ROOT / "sim/node/catalog"
TEMPLATE = ROOT / "sdk/c/template/node.c"

# The sources of each named base, and its flags. Compiling the larger ones takes longer than most of their runs.
BASES = {
    "template": ([TEMPLATE], []),
    "variant": ([DATA / "variant.c", TEMPLATE], ["-O0"]),
    "naive": ([CATALOG / "node_naive.c"], ["-O0", "-Dnode_naive=raftsim_node"]),
    "hosted core": ([*CORE, ROOT / "raft/host/core.c"], ["-O0", "-DCORE_OPTIONS=0"]),
    "stepped core": ([*CORE, *(CATALOG / f"{name}.c" for name in ("node_raft", "raft_bytes", "node_bytes", "disk")),
                      ROOT / "sim/base/common/text.c"],
                     ["-O0", f"-I{ROOT}", f"-I{ROOT}/sim", "-DNODE_RAFT=raftsim_node", '-DNODE_RAFT_NAME="core"', "-DRAFT_SECTOR=512",
                      "-DRAFT_SEGMENT_MAX=65536"]),
}
# -Og compiles much faster than -O1, and a campaign is hardly slower.
FLAGS = ["-fPIC", "-Og", "-w", f"-I{ROOT}/include", f"-I{ROOT}/sdk/c/include", f"-I{DATA}"]

# The objects that this process has compiled, by their source and flags. Most files of the core are the same in all of its variations.
objects: dict[tuple[str, ...], bytes] = {}


def find(name: str, directory: Path) -> Path | None:
    """Returns the file of a node, which is in the directory or shared by all tests."""
    paths = (place / (name + suffix) for place in (directory, DATA / "nodes") for suffix in SUFFIXES)
    return next((path for path in paths if path.is_file()), None)


def write_sources(path: Path, work: Path) -> list[str]:
    """Writes the patched sources side by side into `work`, and returns their flags."""
    fields = Header(path).fields
    base = fields["base"]
    if base.endswith(SUFFIXES):
        flags = write_sources(find(base.rsplit(".", 1)[0], path.parent) or path.parent / base, work)
    else:
        sources, flags = BASES.get(base) or ([path.parent / name if "/" not in name else ROOT / name for name in base.split()], [])
        for source in sources:
            shutil.copyfile(source, work / source.name)
        flags = flags + sorted({f"-iquote{source.parent}" for source in sources})
    if path.suffix == ".patch":
        subprocess.run(["patch", "--quiet", "--force", "--fuzz=1", "--no-backup-if-mismatch", "--input", path], cwd=work, check=True)
    return [*flags, f"-iquote{path.parent}", *shlex.split(fields.get("cflags", ""))]


def build(path: Path, output: Path, more_flags: list[str]) -> None:
    """Builds the library, and leaves its sources in the directory OUTPUT.src. A source that another one includes is not compiled."""
    work = Path(f"{output}.src")
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir()
    compiler = shlex.split(os.environ.get("CC", "cc"))
    flags = FLAGS + write_sources(path, work) + more_flags
    texts = {file.name: file.read_text() for file in sorted(work.iterdir())}
    units = [name for name in texts if name.endswith(".c") and not any(f'#include "{name}"' in text for text in texts.values())]
    included = [text for name, text in texts.items() if name not in units]
    for name in units:
        key, file = (name, texts[name], *included, *flags), work / f"{name}.o"
        if key in objects:
            file.write_bytes(objects[key])
        else:
            subprocess.run([*compiler, *flags, "-c", name, "-o", file.name], cwd=work, check=True)
            objects[key] = file.read_bytes()
    subprocess.run([*compiler, "-shared", *(f"{name}.o" for name in units), *flags, "-o", output.absolute()], cwd=work, check=True)


if __name__ == "__main__":
    build(find(sys.argv[2], Path(sys.argv[1])) or sys.exit(f"{sys.argv[1]} has no node {sys.argv[2]}"), Path(sys.argv[3]), sys.argv[4:])

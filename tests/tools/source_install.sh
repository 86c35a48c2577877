#!/bin/sh
# source_install.sh RAFTSIM - pip's backend packs an installed prefix as a wheel, and equal files give an equal wheel. Nothing is compiled.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
python=/usr/bin/python3
$python -c 'import wheel' 2>/dev/null || skip 'python3-wheel is not installed'

mkdir -p checkout/tools/setup
(cd "$root" && cp --parents meson.build LICENSE tools/release/*.py "$work/checkout")
echo 'missing_rows() { :; }; probe_fuzzer() { false; }' >checkout/tools/setup/dependencies.sh
export PYTHONPATH="$work/checkout/tools/release" PYTHONDONTWRITEBYTECODE=1

# wheel DIRECTORY - in place of the compilation, the backend installs the directory `prefix`.
wheel() {
    mkdir "$1"
    command_exits 0 $python -c 'import pip_backend, shutil, sys
pip_backend.install_program = lambda directory, options, prefix: shutil.copytree("prefix", prefix)
print("returned", pip_backend.build_wheel(sys.argv[1]))' "$1"
    has out "returned $(ls "$1")"
}
mkdir -p prefix/bin prefix/share/raftsim/sdk/python/raftsim
echo program >prefix/bin/raftsim && chmod +x prefix/bin/raftsim
echo sdk >prefix/share/raftsim/sdk/python/raftsim/__init__.py
wheel first
touch -d 2001-01-01 prefix/bin/raftsim
umask 077
wheel second
command_exits 0 cmp first/*.whl second/*.whl

# Unpacking verifies the record.
command_exits 0 $python -m wheel unpack first/*.whl --dest unpacked
equal "$(cat unpacked/*/raftsim/__init__.py unpacked/*/*.data/scripts/raftsim | xargs)" 'sdk program' 'the contents'
command_exits 0 $python -c 'import sys, zipfile
print(*[entry.filename for entry in zipfile.ZipFile(sys.argv[1]).infolist() if entry.external_attr >> 16 & 0o111])' first/*.whl
matches out '^[^ ]*/scripts/raftsim$'

# pip compares the metadata with that of the wheel.
command_exits 0 $python -c 'import pip_backend; pip_backend.prepare_metadata_for_build_wheel(".")'
command_exits 0 diff -r --exclude RECORD raftsim-*.dist-info unpacked/*/raftsim-*.dist-info
finish

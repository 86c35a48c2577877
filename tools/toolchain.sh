#!/bin/sh
# toolchain.sh go|rust VERSION DIRECTORY - installs a release of Go or Rust as DIRECTORY, which is afterwards complete or absent.
# tools/dependencies.sh uses it, because the adapters need newer releases than Debian 12 and 13 have. It needs no root.
set -eu
name=$1 version=$2 directory=$3
mkdir -p "$(dirname "$directory")"
work=$(mktemp -d "$directory.partial-XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
cd "$work"

# Each release of Go is also a module, which any Go can download and verify against the checksum database. Only Go 1.21 and later
# can switch to one, so this function does the rest: a module has no executable files, and calls its inner go.mod files _go.mod.
install_go() {
    module=golang.org/toolchain@v0.0.1-go$version.linux-$(go env GOHOSTARCH)
    GO111MODULE=on GOWORK=off GOMODCACHE=$work/modules go mod download -modcacherw "$module"
    mv "modules/$module" toolchain
    chmod +x toolchain/bin/* toolchain/pkg/tool/*/*
    find toolchain -name _go.mod | while IFS= read -r file; do mv "$file" "${file%_go.mod}go.mod"; done
}

# Debian 12 has neither rustup nor a conda client. conda-forge repackages Rust's own builds, and rattler is the conda project's
# installer as a Python library. Rust's other dependencies there are a C toolchain, which the system already has.
install_rust() {
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --no-deps --only-binary :all: --target python py-rattler==0.30.0
    PYTHONPATH=python python3 - "$version" <<'END'
import asyncio, sys, rattler

async def main():
    records = await rattler.solve(["conda-forge"], ["rust==" + sys.argv[1]], gateway=rattler.Gateway(cache_dir="index"),
                                  virtual_packages=rattler.VirtualPackage.detect())
    records = [record for record in records if record.name.normalized.startswith("rust")]
    await rattler.install(records, "toolchain", cache_dir="packages", show_progress=False)

asyncio.run(main())
END
}

"install_$name"
# Another ./dev may have finished first.
mv -T toolchain "$directory" || [ -d "$directory" ]

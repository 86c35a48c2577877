#!/bin/sh
# toolchain.sh go|rust|jdk|maven|cmake|node VERSION DIRECTORY - installs that release as DIRECTORY, which is afterwards complete or absent.
# tools/setup/dependencies.sh uses it, because the SDKs and adapters need newer releases than Debian 12 and 13 have. It needs no root.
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

# install_conda PACKAGE PREFIX... - installs a package of conda-forge, with only those dependencies whose names have such a prefix.
# Debian 12 has no conda client, and rattler is the conda project's installer as a Python library.
install_conda() {
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --no-deps --only-binary :all: --target python py-rattler==0.30.2
    PYTHONPATH=python python3 - "$version" "$@" <<'END'
import asyncio, sys, rattler

async def main():
    records = await rattler.solve(["conda-forge"], [sys.argv[2] + "==" + sys.argv[1]], gateway=rattler.Gateway(cache_dir="index"),
                                  virtual_packages=rattler.VirtualPackage.detect())
    records = [record for record in records if record.name.normalized.startswith(tuple(sys.argv[2:]))]
    await rattler.install(records, "toolchain", cache_dir="packages", show_progress=False)

asyncio.run(main())
END
}

# Debian 12 has no rustup, and conda-forge repackages Rust's own builds. Their other dependencies are a C toolchain, which the system has.
install_rust() { install_conda rust; }

# The JDK's other dependencies are for graphics and sound.
install_jdk() { install_conda openjdk libzlib libgcc libstdcxx; }

# The empty prefix selects all dependencies.
install_node() { install_conda nodejs ''; }

# Any Maven can download another, because each release is on Maven Central.
install_maven() {
    mvn --batch-mode --quiet --strict-checksums org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
        "-Dartifact=org.apache.maven:apache-maven:$version:tar.gz:bin" -DoutputDirectory=.
    mkdir toolchain
    tar -xzf apache-maven-*.tar.gz -C toolchain --strip-components=1
}

# CMake's wheel is self-contained, whereas the package of conda-forge would put its own curl and other programs on the PATH.
install_cmake() {
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --no-deps --only-binary :all: --target python "cmake==$version"
    mv python/cmake/data toolchain
}

"install_$name"
# Another ./dev may have finished first.
mv -T toolchain "$directory" || [ -d "$directory" ]

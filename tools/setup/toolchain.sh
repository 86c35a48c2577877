#!/bin/sh
# toolchain.sh NAME VERSION DIRECTORY - installs that release as DIRECTORY, which is afterwards complete or absent. NAME selects a function
# install_NAME. tools/setup/dependencies.sh uses it, because the project needs newer releases than Debian 12 and 13 have. It needs no root.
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

pip_install() { PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet --disable-pip-version-check --only-binary :all: "$@"; }

# install_conda PACKAGE PREFIX... - installs a package of conda-forge, with only those dependencies whose names have such a prefix.
# Debian 12 has no conda client, and rattler is the conda project's installer as a Python library.
install_conda() {
    pip_install --no-deps --target python py-rattler==0.30.2
    PYTHONPATH=python PREFIX=$directory python3 - "$version" "$@" <<'END'
import asyncio, os, sys, rattler

async def main():
    records = await rattler.solve(["conda-forge"], [sys.argv[2] + "==" + sys.argv[1]], gateway=rattler.Gateway(cache_dir="index"),
                                  virtual_packages=rattler.VirtualPackage.detect())
    records = [record for record in records if record.name.normalized.startswith(tuple(sys.argv[2:]))]
    await rattler.install(records, "toolchain", cache_dir="packages", show_progress=False, alternative_target_prefix=os.environ["PREFIX"])

asyncio.run(main())
END
}

# Debian 12 has no rustup, and conda-forge gets a release late, so this is Rust's own installer. The variable is that of rustup.
install_rust() {
    archive=rust-$version-$(uname -m)-unknown-linux-gnu
    for file in "$archive.tar.gz" "$archive.tar.gz.sha256"; do
        curl --fail --silent --show-error --location --remote-name "${RUSTUP_DIST_SERVER:-https://static.rust-lang.org}/dist/$file"
    done
    sha256sum --check --quiet "$archive.tar.gz.sha256"
    tar -xzf "$archive.tar.gz"
    "$archive/install.sh" "--prefix=$work/toolchain" --without=rust-docs --disable-ldconfig >/dev/null
}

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
    pip_install --no-deps --target python "cmake==$version"
    mv python/cmake/data toolchain
}

# The compilers use the system's C library and headers, instead of the sysroot of conda-forge.
install_gcc() {
    processor=$(uname -m)
    install_conda "gxx_impl_linux-${processor#x86_}" gcc_impl binutils_impl ld_impl lib zstd
    rm -rf toolchain/*/sysroot
    for name in cc gcc c++ g++ cpp; do
        # shellcheck disable=SC2016 # The wrapper expands these.
        printf '#!/bin/sh\nexec "${0%%/*}/%s" --sysroot=/ "$@"\n' "$processor-conda-linux-gnu-$name" >"toolchain/bin/$name"
        chmod +x "toolchain/bin/$name"
    done
    for name in gcc-ar gcc-nm gcc-ranlib gcov; do ln -s "$processor-conda-linux-gnu-$name" "toolchain/bin/$name"; done
}

# GCC's static C++ libraries, for the processors of a release.
install_libsupcxx_amd64() { install_conda libstdcxx-devel_linux-64; }
install_libsupcxx_arm64() { install_conda libstdcxx-devel_linux-aarch64; }

# The programs of its dependencies, such as openssl and tput, would hide the system's. Its pip trusts the servers that the system does.
install_python() {
    install_conda python ''
    toolchain/bin/python3 -m ensurepip >/dev/null 2>&1
    find toolchain/bin -mindepth 1 ! -name 'python*' -delete
    [ ! -e /etc/ssl/certs/ca-certificates.crt ] || ln -sf /etc/ssl/certs/ca-certificates.crt toolchain/ssl/cacert.pem
}

# install_script - installs a program of PyPI, whose script finds its modules in the directory above. It keeps the Python that has
# installed it, because Meson cannot read a build directory that it has written with another one.
install_script() {
    pip_install --target toolchain "$name==$version"
    sed -i '0,/^import /s//import os, sys; sys.path.insert(0, os.path.dirname(os.path.dirname(__file__)))\n&/' "toolchain/bin/$name"
}
install_meson() { install_script; }
install_pytest() { install_script; }
install_mypy() { install_script; }
install_ruff() { pip_install --target toolchain "ruff==$version"; }

"install_$name"
# Another ./dev may have finished first.
mv -T toolchain "$directory" || [ -d "$directory" ]

#!/bin/sh
# sysroot.sh ARCHITECTURE DIRECTORY - unpacks the libraries of Debian 12 for amd64 or arm64, against which the release is linked.
# The files then need the same glibc, whichever system builds them. It needs no root, and leaves the state of apt unchanged.
set -eu
architecture=$1 sysroot=$2 tools=$(realpath "$(dirname "$0")/..")
work=$(mktemp -d "$sysroot.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p lists/partial cache root
touch status
# LLVM 22 came to Debian 12 with its security updates.
printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/%s main\n' \
    'debian bookworm' 'debian-security bookworm-security' >sources.list

apt_get() {
    apt-get -qq -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture" -o Acquire::Languages=none \
        -o "APT::Sandbox::User=$(id -un)" -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- \
        -o "Dir::State::Lists=$PWD/lists" -o "Dir::State::Status=$PWD/status" -o "Dir::Cache=$PWD/cache" "$@"
}

apt_get update --error-on=any
apt_get download libc6 libc6-dev linux-libc-dev libgcc-s1 libgcc-12-dev libstdc++-12-dev libclang-common-22-dev libclang-rt-22-dev \
    libjson-c-dev libxxhash-dev zlib1g-dev
for package in *.deb; do dpkg-deb --extract "$package" root; done

# Without these links, the linker takes the static libraries. An absolute link would lead to the libraries of this system.
rm root/usr/lib/*/libjson-c.so root/usr/lib/*/libz.so root/usr/lib/gcc/*/12/libstdc++.so
find root -lname '/*' | while read -r link; do ln -sfnr "root$(readlink "$link")" "$link"; done

# Every build has the demangler of GCC 16, which Debian 12 lacks.
"$tools/setup/toolchain.sh" "libsupcxx_$architecture" 16.2.0 "$work/gcc"
cp "$work"/gcc/lib/gcc/*/*/libsupc++.a root/usr/lib/libsupc++-16.a
mv root "$sysroot"

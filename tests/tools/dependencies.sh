#!/bin/sh
# dependencies.sh RAFTSIM - ./dev finds missing and outdated dependencies, announces an installation, and otherwise names the
# packages. It runs in a copy, with a PATH in which every build tool and package manager is a mock.
# suite: all
# shellcheck source=tests/lib.sh disable=SC2016
. "$(dirname "$0")/../lib.sh"

mkdir bin checkout
(cd "$root" && cp --parents dev tools/setup/dependencies.* tools/setup/toolchain.sh adapters/*/needs adapters/*/go.mod adapters/*/Cargo.toml \
    debian/control "$work/checkout")
for tool in awk cat chmod cut dirname env find grep gzip head ln mkdir mktemp mv rm sed sha256sum sort tail tar tr uname; do
    ln -s "$(command -v $tool)" bin/
done

mock() { printf '#!/bin/sh\n%s\n' "$2" >"bin/$1" && chmod +x "bin/$1"; }
dev() { command_exits "$1" env -u CC PATH="$work/bin" XDG_CACHE_HOME="$work/cache" checkout/dev "$2"; }

mock id 'echo 1000'
mock meson 'echo 1.13.0'
mock ninja 'echo 1.11.1.git.kitware'
mock patch :
mock pkg-config 'echo 1.3'
mock cc 'echo cc 16.1.0'
mock c++ 'echo c++ 16.1.0'
dev 0 build
lacks err dependencies

# Without apt, each problem is named.
mock meson 'echo 0.61.2'
mock pkg-config '[ "$2" = libxxhash ] && echo 0.7'
dev 2 build
prints "meson: version 0.61.2 found, but 1.13 or later is required" "xxHash: version 0.7 found" "zlib: not found"
matches err '^  Debian: +apt-get install libjson-c-dev libxxhash-dev python3-pip zlib1g-dev$'
matches err '^  conda-forge: conda install -c conda-forge json-c meson xxhash zlib$'
dev 2 test
matches err 'conda-forge: .*# no known package for: Criterion$'

# Without root and sudo, apt is not called.
mock meson 'echo 1.13.1'
mock pkg-config '[ "$2" = libxxhash ] && echo 0.8.1'
mock apt-get "echo \"\$*\" >>'$work/apt.log'; [ \$1 = update ] || echo 'echo 1.3' >'$work/bin/pkg-config'"
dev 2 build
prints "apt-get install libjson-c-dev zlib1g-dev"
[ ! -e apt.log ] || fail "apt-get was called without root"

mock sudo 'exit 1'
dev 2 build
prints "the installation failed" "conda install -c conda-forge json-c zlib"

# The announcement comes before sudo can ask for a password.
mock sudo 'echo password >&2; exec "$@"'
dev 0 build
equal "$(head -n 1 err)" "dev: installing missing dependencies: sudo apt-get install libjson-c-dev zlib1g-dev" "the first line"
matches apt.log '^install .* zlib1g-dev$'

# The packages need their build dependencies and nothing else.
mock id 'echo 0'
mock git :
mock apt-get :
mock dpkg-query 'case $4 in build-essential | debhelper | wasi-libc) exit 1 ;; esac; echo install ok installed'
dev 2 package
equal "$(head -n 1 err)" "dev: installing missing dependencies: apt-get install build-essential debhelper wasi-libc" "the first line"

# A newer Debian has only later versions of LLVM, which do for everything but formatting and linting.
mock apt-cache '[ "$2" != clang ] || echo Package: clang'
dev 2 play
matches err '^  Debian: +apt-get install clang libclang-rt-dev-wasm32 lld wasi-libc$'
dev 2 format
matches err '^  Debian: +# no known package for: clang-format$'
mock apt-cache 'echo "Package: $2"'
dev 2 play
matches err '^  Debian: +apt-get install clang-22 '

# after CODE COMMAND... - calls a function of ./dev, and prints the programs that ./dev would then run.
after() {
    code=$1
    shift
    command_exits "$code" env -C checkout -u CC PATH="$work/bin" XDG_CACHE_HOME="$work/cache" GOROOT=/old /bin/sh -euc \
        '. tools/setup/dependencies.sh; "$@"; command -v go; command -v cargo; echo "GOROOT=${GOROOT:-}"' sh "$@"
}
# toolchains GO RUST - the system has these versions. Its Go downloads a module, and curl gets Rust's installer, unless `offline` exists.
toolchains() {
    mock go "case \$1 in version) echo go version go$1 linux/amd64; exit ;; env) echo amd64; exit ;; esac
        mkdir -p \$GOMODCACHE/\$4 && cd \$GOMODCACHE/\$4 && mkdir -p bin src pkg/tool/linux && [ ! -e '$work/offline' ] || exit
        : >src/_go.mod; : >pkg/tool/linux/compile; printf '#!/bin/sh\\necho %s\\n' \${4##*-go} >bin/go"
    mock cargo "echo cargo $2"
    mock curl "[ ! -e '$work/offline' ] && exec $(command -v curl) \"\$@\""
    mock pip3 "[ ! -e '$work/offline' ]"
}
export RUSTUP_DIST_SERVER="file://$work"
rust=rust-$(sed -n 's/.*pinned rust \([0-9.]*\) .*/\1/p' checkout/tools/setup/dependencies.sh)-$(uname -m)-unknown-linux-gnu
mkdir -p "dist/$rust"
cat >"dist/$rust/install.sh" <<'END'
#!/bin/sh
mkdir -p "${1#*=}/bin" && printf '#!/bin/sh\necho cargo 1.100.1\n' >"${1#*=}/bin/cargo" && chmod +x "${1#*=}/bin/cargo"
END
chmod +x "dist/$rust/install.sh"
tar -czf "dist/$rust.tar.gz" -C dist "$rust"

# A toolchain that is new enough for the adapter is left alone.
toolchains 1.27.0 1.100.0
for group in adapter-hashicorp-raft adapter-raft-rs; do
    after 0 require $group
    prints "$work/bin/go" "$work/bin/cargo" GOROOT=/old
    is_empty err
done

# Tests that may skip do not cause a download.
toolchains 1.25.0 1.87.0
after 0 select_toolchains
prints "$work/bin/go" "$work/bin/cargo"
is_empty err

# A failed download leaves nothing behind.
: >offline
after 2 require adapter-etcd-raft
prints "the installation failed" "go: version 1.25.0 found, but 1.27 or later is required"
after 2 require adapter-openraft
prints "the installation failed" "cargo: version 1.87.0 found, but 1.100 or later is required"
equal "$(ls cache/raftsim/toolchains)" "" "the installed toolchains"

# So does a damaged one.
rm offline
echo "$(echo other | sha256sum | cut -c 1-64)  $rust.tar.gz" >"dist/$rust.tar.gz.sha256"
after 2 require adapter-openraft
equal "$(ls cache/raftsim/toolchains)" "" "the installed toolchains"
(cd dist && sha256sum "$rust.tar.gz" >"$rust.tar.gz.sha256")

# One that is too old is replaced, without apt. The download happens once.
after 0 require adapter-etcd-raft
prints "dev: installing go 1." "$work/cache/raftsim/toolchains/go-1." "$work/bin/cargo"
lacks err apt-get
matches out '^GOROOT=$'
command_exits 0 test -f cache/raftsim/toolchains/go-*/src/go.mod -a -x cache/raftsim/toolchains/go-*/pkg/tool/linux/compile
after 0 require adapter-openraft
prints "dev: installing rust 1." "$work/cache/raftsim/toolchains/rust-1." "$work/bin/go"
: >offline
after 0 require adapter-openraft
prints "$work/cache/raftsim/toolchains/rust-1."
is_empty err
after 0 select_toolchains
prints "$work/cache/raftsim/toolchains/go-1." "$work/cache/raftsim/toolchains/rust-1."

# Beside a later JDK, 25 stays off the PATH. The threaded mode's launcher, which also is its probe, finds it through a variable.
rm offline
mkdir -p checkout/sdk/java/threads
printf '#!/bin/sh\n[ -d "$RAFTSIM_JDK" ]\n' >checkout/sdk/java/threads/java.sh && chmod +x checkout/sdk/java/threads/java.sh
mock python3 '[ "$1" != --version ] || exec /bin/echo Python 3.15.0
    mkdir -p toolchain/lib/jvm/bin; printf "#!/bin/sh\necho javac $2\n" >toolchain/lib/jvm/bin/javac; chmod +x toolchain/lib/jvm/bin/javac'
mock javac 'echo javac 26.0.1'
mock mvn 'echo Apache Maven 3.10.0'
mock cmake 'echo cmake version 4.4.0'
mock node 'echo v26.0.0'
mock pytest 'echo pytest 9.2.0'
mock ruff 'echo ruff 0.17.0'
mock mypy 'echo mypy 2.5.0'
command_exits 0 env -C checkout -u RAFTSIM_JDK PATH="$work/bin" XDG_CACHE_HOME="$work/cache" /bin/sh -euc \
    '. tools/setup/dependencies.sh; require toolchains; echo "RAFTSIM_JDK=$RAFTSIM_JDK"; case $PATH in *jdk-25*) exit 1 ;; esac'
prints "dev: installing jdk 25." "RAFTSIM_JDK=$work/cache/raftsim/toolchains/jdk-25."

# It replaces an older JDK.
mock javac 'echo javac 17.0.1'
command_exits 0 env -C checkout PATH="$work/bin" XDG_CACHE_HOME="$work/cache" /bin/sh -euc \
    '. tools/setup/dependencies.sh; require toolchains; javac --version; echo "JAVA_HOME=$JAVA_HOME"'
prints "javac 25." "JAVA_HOME=$work/cache/raftsim/toolchains/jdk-25."

# Debian's GCC is replaced by one that uses the system's C library.
mock cc 'echo cc 14.2.0'
mock python3 'mkdir -p toolchain/bin; compiler=toolchain/bin/$(uname -m)-conda-linux-gnu-cc
    printf "#!/bin/sh\necho cc $2 \$1\n" >$compiler; chmod +x $compiler; ln -f $compiler ${compiler%cc}c++'
command_exits 0 env -C checkout -u CC PATH="$work/bin" XDG_CACHE_HOME="$work/cache" /bin/sh -euc \
    '. tools/setup/dependencies.sh; require build; cc'
prints "dev: installing gcc 16." "cc 16.2.0 --sysroot=/"

# After an upgrade, the system's own is used again.
toolchains 1.27.1 1.101.0
for group in adapter-etcd-raft adapter-openraft; do
    after 0 require $group
    lacks out toolchains
done
finish

# dependencies.sh - finds and installs the dependencies in tools/setup/dependencies.txt. ./dev sources it in the root of the checkout.
# shellcheck shell=sh disable=SC2086 # Lists of packages, CC and the compiler's flags are split into words.

say() { printf '%s\n' "$*" >&2; }

# ---- probes: each fails if its dependency is missing, and may print a text that contains the version ----

probe_command() { command -v "$1" >/dev/null && { [ "$minimum" = - ] || "$1" --version; }; }
probe_go() { "$1" version; }
probe_jdk() { "$1" --jdk; }
probe_module() { pkg-config --modversion "$1"; }
probe_python() { python3 -c "import $1" || /usr/bin/python3 -c "import $1"; }
probe_file() { [ -e "$1" ]; }
probe_deb() { dpkg-query --show --showformat '${Status}' "$1" | grep -q ' installed$'; }

probe_header() { echo "#include <$1>" | ${CC:-cc} ${CPPFLAGS:-} ${CFLAGS:-} -E -x c - >/dev/null; }

# Each version of LLVM's tools formats and warns differently, so the project uses one. Debian 12 and 13 both have it.
llvm=22

# The following probes also set `tool` to the program that they found.
probe_llvm() {
    for tool in "$1-$llvm" "$1"; do
        case $("$tool" --version 2>/dev/null) in *"version $llvm."*) return 0 ;; esac
    done
    return 1
}

# links SOURCE OPTIONS CLANG... - succeeds if one of these compilers is recent enough, and builds a program from the source text.
links() {
    source=$1 options=$2
    shift 2
    for tool; do
        printf '#if __clang_major__ >= %s\n%s\n#endif\n' $llvm "$source" | "$tool" $options -x c - -o /dev/null 2>/dev/null && return 0
    done
    return 1
}
probe_fuzzer() { links 'int LLVMFuzzerTestOneInput(void) { return 0; }' -fsanitize=fuzzer "$1-$llvm" "$1"; }
probe_wasm() { links 'int main(void) { return 0; }' '--target=wasm32-wasi --sysroot=/usr' "$1-$llvm" "$1"; }
probe_any_llvm() { "$1-$llvm" --version || "$1" --version; }

# ---- the table ----

# row_for NAME GROUP MINIMUM - prints a row of the table for another group, with another minimum version.
row_for() { awk -v name="$1" -v group="$2" -v minimum="$3" '$1 == name { $2 = group; $4 = minimum; print }' tools/setup/dependencies.txt; }

# all_rows - prints the table, and rows of the same form for the adapters and for debian/control.
all_rows() {
    grep '^[^#]' tools/setup/dependencies.txt
    for needs in adapters/*/needs; do
        adapter=${needs%/needs}
        group=adapter-${adapter#adapters/}
        while IFS='=' read -r need package; do
            case $need in
            go) row_for go "$group" "$(sed -n 's/^go \([0-9]*\.[0-9]*\).*/\1/p' "$adapter/go.mod")" && continue ;;
            cargo) row_for cargo "$group" "$(sed -n 's/^rust-version = "\(.*\)"/\1/p' "$adapter/Cargo.toml")" && continue ;;
            javac) row_for javac "$group" 25 && continue ;;
            /usr/include/*) probe=header:${need#/usr/include/} ;;
            /*) probe=file:$need ;;
            *) probe=command:$need ;;
            esac
            echo "$package long,lint,$group $probe - $package -"
        done <"$needs"
    done
    for package in build-essential $(sed -n '/^Build-Depends:/,/^[A-Z]/p' debian/control |
        sed -e 's/^Build-Depends://' -e '/^[A-Z]/d' -e 's/([^)]*)//g' -e 's/,/ /g' -e 's/debhelper-compat/debhelper/'); do
        echo "$package package deb:$package - $package -"
    done
}

apt_offers() { apt-cache show "$1" 2>/dev/null | grep -q '^Package:'; }

# llvm_packages PACKAGES PROBE - where apt no longer offers the project's version of LLVM, prints the packages of its default version
# instead, or "-" if the probe accepts no other version.
llvm_packages() {
    if apt_offers "clang-$llvm" || ! apt_offers clang; then echo "$1" && return; fi
    case $2 in llvm:* | *-$llvm) echo - ;; *) echo "$1" | sed "s/-$llvm//g" ;; esac
}

# missing_rows GROUP... - prints "DEBIAN CONDA NAME PROBLEM" for each dependency that is missing or too old.
missing_rows() {
    all_rows | while read -r name groups probe minimum debian conda; do
        is_wanted=false
        for group; do
            case ,$groups, in *,"$group",*) is_wanted=true ;; esac
        done
        $is_wanted || continue
        if ! found=$("probe_${probe%%:*}" "${probe#*:}" 2>/dev/null </dev/null); then
            case $debian in *-$llvm*) debian=$(llvm_packages "$debian" "$probe") ;; esac
            echo "$debian $conda $name not found"
        elif [ "$minimum" != - ]; then
            version=$(echo "$found" | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1)
            printf '%s\n' "$minimum" "$version" | sort -C -V ||
                echo "$debian $conda $name version ${version:-unknown} found, but $minimum or later is required"
        fi
    done
}

# packages COLUMN - prints the packages in that column of `missing`, each after a space.
packages() { echo "$missing" | awk -v column="$1" '$column != "-" { print $column }' | tr , '\n' | sort -u | sed 's/^/ /' | tr -d '\n'; }

# advise SYSTEM COLUMN COMMAND - prints the command that installs `missing` on that system.
advise() {
    names=$(packages "$2")
    others=$(echo "$missing" | awk -v column="$2" '$column == "-" { printf " %s", $3 }')
    printf '  %-12s %s\n' "$1:" "${names:+$3$names}${names:+${others:+  }}${others:+# no known package for:$others}" >&2
}

# apt_install GROUP... - the names of the packages depend on apt's lists, which a new system lacks.
# shellcheck disable=SC2046 # The packages are words.
apt_install() {
    $sudo apt-get update -qq >&2 || return 1
    missing=$(missing_rows "$@")
    $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -o DPkg::Lock::Timeout=600 -y -qq --no-install-recommends $(packages 1) >/dev/null
}

# pinned NAME VERSION CLIENT ROWS - if a row that matches ROWS is in `missing`, sets `toolchain` to the directory of that release.
# The program CLIENT installs it the first time.
pinned() {
    echo "$missing" | cut -d ' ' -f 3 | grep -qxE "$4" || return 1
    toolchain=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/toolchains/$1-$2
    if [ ! -d "$toolchain" ]; then
        $may_download && command -v "$3" >/dev/null || return 1
        say "dev: installing $1 $2 for ./dev only, in $toolchain"
        tools/setup/toolchain.sh "$1" "$2" "$toolchain" >&2 || { say "dev: the installation failed" && return 1; }
    fi
}

# put_first GROUP... - puts the programs of `toolchain` first on the PATH, and updates `missing`.
put_first() { export PATH="$toolchain/bin:$PATH" && missing=$(missing_rows "$@"); }

# find_missing GROUP... - sets `missing`, after it has replaced each toolchain that is missing or too old. Fails if nothing is missing.
# Java nodes with threads need exactly JDK 25. It stays off the PATH if the system's is later.
find_missing() {
    missing=$(missing_rows "$@")
    if pinned gcc 16.2.0 pip3 'GCC|G\+\+'; then put_first "$@"; fi
    if pinned python 3.15.1 pip3 Python; then put_first "$@"; fi
    if pinned meson 1.13.1 pip3 meson; then put_first "$@"; fi
    if pinned pytest 9.2.0 pip3 pytest; then put_first "$@"; fi
    if pinned ruff 0.17.9 pip3 ruff; then put_first "$@"; fi
    if pinned mypy 2.5.0 pip3 mypy; then put_first "$@"; fi
    if pinned go 1.27.5 go 'go|gofmt'; then unset GOROOT && put_first "$@"; fi
    if pinned rust 1.100.1 curl 'cargo|rustc|rustfmt|clippy'; then put_first "$@"; fi
    if pinned jdk 25.0.2 pip3 javac; then export JAVA_HOME="$toolchain/lib/jvm" && toolchain=$JAVA_HOME && put_first "$@"; fi
    if pinned jdk 25.0.2 pip3 JDK-25; then export RAFTSIM_JDK="$toolchain/lib/jvm" && missing=$(missing_rows "$@"); fi
    if pinned maven 3.10.3 mvn Maven; then put_first "$@"; fi
    if pinned cmake 4.4.4 pip3 CMake; then put_first "$@"; fi
    if pinned node 26.10.0 pip3 'node|npm'; then put_first "$@"; fi
    [ -n "$missing" ]
}

# select_toolchains - uses the pinned releases where they are necessary and already installed, so that optional tests do not skip.
select_toolchains() {
    may_download=false
    find_missing toolchains || true
}

# require GROUP... - installs the missing dependencies of these groups. If that is impossible, exits with status 2.
require() {
    may_download=true
    find_missing "$@" || return 0
    sudo=sudo
    [ "$(id -u)" -ne 0 ] || sudo=
    if command -v apt-get >/dev/null && command -v "${sudo:-apt-get}" >/dev/null; then
        say "dev: installing missing dependencies: ${sudo:+sudo }apt-get install$(packages 1)"
        apt_install "$@" || say "dev: the installation failed"
        find_missing "$@" || return 0
    fi
    report_missing
}

# report_missing - names the dependencies in `missing` and their packages, and exits with status 2.
report_missing() {
    say "dev: missing dependencies:"
    echo "$missing" | awk '{ $1 = $2 = ""; $3 = $3 ":"; sub(/^ +/, "  "); print }' >&2
    say "Install them with one of these commands (apt-get needs root):"
    advise Debian 1 "apt-get install"
    advise conda-forge 2 "conda install -c conda-forge"
    exit 2
}

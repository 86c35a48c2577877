# debian_root.sh - fresh Debian systems as chroots, which need root. A test sources it with its own arguments, [DIR], and then runs in
# the root of the checkout. With DIR the systems are kept there, and a later run does not install the base systems again.
# shellcheck shell=sh
[ "$(id -u)" -eq 0 ] || exec sudo "$0" "$@"
if [ $# -gt 0 ]; then
    mkdir -p "$1"
    work=$(realpath "$1")
else
    work=$(mktemp -d -p /var/tmp) # /tmp may be mounted without devices.
    trap 'rm -rf --one-file-system "$work"' EXIT
fi
cd "$(dirname "$0")/../.." || exit

# fresh SYSTEM RELEASE - makes $work/SYSTEM a minimal Debian 12, 13 or testing, which finds and trusts the servers that this system does.
# It has finding.sh in /opt.
fresh() {
    base=$work/base$2
    if [ ! -d "$base" ]; then
        case $2 in 12) suite=bookworm ;; 13) suite=trixie ;; *) suite=$2 ;; esac
        debootstrap --variant=minbase "$suite" "$work/new" >"$work/log" || { tail "$work/log"; exit 1; }
        mv "$work/new" "$base"
    fi
    rm -rf --one-file-system "${work:?}/$1"
    cp -a "$base" "$work/$1"
    # Unlike an installed system or a container, debootstrap omits the security updates, which have LLVM 22 for Debian 12.
    [ "$2" != 12 ] || echo 'deb http://deb.debian.org/debian-security bookworm-security main' >>"$work/$1/etc/apt/sources.list"
    cp tests/install/finding.sh "$work/$1/opt/"
    chmod 1777 "$work/$1/dev/shm" # Criterion needs shared memory.
    cp /etc/hosts "$work/$1/etc/"
    [ ! -d /usr/local/share/ca-certificates ] || cp -RL /usr/local/share/ca-certificates "$work/$1/usr/local/share/"
    apt-config dump Acquire::Check-Valid-Until >"$work/$1/etc/apt/apt.conf.d/as-on-the-host" # A mirror may be a snapshot.
    echo force-unsafe-io >"$work/$1/etc/dpkg/dpkg.cfg.d/unsafe-io" # The systems need not survive a power failure.
}

# inside SYSTEM COMMAND - runs a shell command in a chroot. Its /proc and terminals are mounted in a namespace that ends with the command.
inside() {
    unshare --mount-proc="$work/$1/proc" --pid --fork --kill-child chroot "$work/$1" \
        sh -ec 'mount -t devpts -o newinstance,ptmxmode=666 devpts /dev/pts && exec "$@"' sh \
        env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
        ${http_proxy:+"http_proxy=$http_proxy"} ${https_proxy:+"https_proxy=$https_proxy"} sh -ec "$2"
}

# install_packages SYSTEM PACKAGES
install_packages() { inside "$1" "apt-get update -qq && apt-get install -y -qq --no-install-recommends $2 >/dev/null"; }

# install_python SYSTEM - makes Python 3.15 with pytest the default, because the Python SDK does not run on Debian's.
install_python() {
    [ -d "$work/python" ] || { tools/setup/toolchain.sh python 3.15.1 "$work/python" && "$work/python/bin/python3" -m pip install --quiet pytest; }
    mkdir -p "$work/$1$work"
    cp -a "$work/python" "$work/$1$work/" # It knows its own path.
    ln -s "$work/python/bin/python3" "$work/$1/usr/local/bin/"
}

# as_user SYSTEM - runs the script on standard input as an unprivileged user, in that user's home directory.
as_user() {
    cat >"$work/$1/opt/script.sh"
    inside "$1" '[ -d /home/user ] || useradd --create-home user
        cd /home/user && runuser -u user -- sh -e /opt/script.sh </dev/null'
}

# clone_into DIRECTORY - clones the last commit.
clone_into() { git -c safe.directory='*' clone --quiet --no-hardlinks . "$1"; }

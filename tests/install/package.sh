#!/bin/sh
# package.sh [DIR] - `./dev package` builds the last commit on a fresh Debian 13. On a second one, which gets only the package
# raftsim, an unprivileged user fuzzes without a compiler, then follows the installed manual and builds an adapter.
#
# Both systems are chroots, which need root. With DIR they are kept there, and a later run reuses the one that builds.
set -eu
[ "$(id -u)" -eq 0 ] || exec sudo "$0" "$@"
if [ $# -gt 0 ]; then
    mkdir -p "$1"
    work=$(realpath "$1")
else
    work=$(mktemp -d -p /var/tmp) # /tmp may be mounted without devices.
    trap 'rm -rf --one-file-system "$work"' EXIT
fi
cd "$(dirname "$0")/../.."

# inside SYSTEM COMMAND - runs a shell command in a chroot. Its /proc is mounted in a namespace that ends with the command.
inside() {
    unshare --mount-proc="$work/$1/proc" --pid --fork --kill-child chroot "$work/$1" \
        env -u TMPDIR -u CC HOME=/root PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive sh -ec "$2"
}

if [ ! -d "$work/base" ]; then
    debootstrap --variant=minbase trixie "$work/new" >"$work/log" || { tail "$work/log"; exit 1; }
    mv "$work/new" "$work/base"
fi
cp /etc/hosts "$work/base/etc/"
echo force-unsafe-io >"$work/base/etc/dpkg/dpkg.cfg.d/unsafe-io" # The systems need not survive a power failure.
rm -rf --one-file-system "$work/user" "$work/builder/raftsim"
[ -d "$work/builder" ] || cp -a "$work/base" "$work/builder"
cp -a "$work/base" "$work/user"

git -c safe.directory='*' clone --quiet --no-hardlinks . "$work/builder/raftsim"
inside builder '/raftsim/dev package'
lintian --fail-on error "$work"/builder/raftsim/build-package/meson-dist/*.changes

cp "$work"/builder/raftsim/build-package/meson-dist/raftsim_*.deb "$work/user/"
cat >"$work/user/opt/fuzz.sh" <<'SCRIPT'
cd
if ls /usr/bin | grep -E '^(cc|gcc|clang|llvm)'; then exit 1; fi
raftsim fuzz --time 2s
status=0
raftsim fuzz --node mutant:P03 || status=$?
[ $status -eq 1 ] && [ -s raftsim-out/P03-fuzz-promise-durable.scn ]
SCRIPT
inside user 'apt-get update -qq
    apt-get install -y -qq --no-install-recommends /raftsim_*.deb >/dev/null
    useradd --create-home user
    runuser -u user -- sh -e /opt/fuzz.sh'

# The manual needs the recommended C compiler, and clang for instrumented libraries. Its checker needs Python, and the adapter and
# the example of a store need their libraries.
cp -r tests/docs "$work/user/opt/"
cat >"$work/user/opt/follow.sh" <<'SCRIPT'
cd
manual=/usr/share/doc/raftsim/manual
find $manual/ -name '*.md' -exec python3 -B /opt/docs/links.py {} +
python3 -B /opt/docs/commands.py --installed /usr/bin/raftsim $manual/README.md $manual/docs/tutorial.md \
    $manual/docs/campaigns.md $manual/docs/your-own-raft.md $manual/docs/your-state-machine.md $manual/docs/fuzzing.md
raftsim new-node c mine
raftsim check-node "$(raftsim adapters build etcd-raft@debian)"
SCRIPT
# shellcheck disable=SC2016
inside user 'apt-get satisfy -y -qq --no-install-recommends "$(dpkg-query -W -f "\${Recommends}" raftsim)" clang-19 python3 \
        $(cut -d = -f 2 /usr/share/raftsim/adapters/etcd-raft/needs) golang-etcd-server-dev libleveldb-dev >/dev/null
    runuser -u user -- sh -e /opt/follow.sh'
echo passed

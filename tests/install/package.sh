#!/bin/sh
# package.sh [DIR] - `./dev package` builds the last commit on a fresh Debian 13. On a second one, which gets only the package
# raftsim, an unprivileged user fuzzes without a compiler, then follows the installed manual and builds an adapter.
#
# Both systems are chroots (debian_root.sh). With DIR, a later run reuses the one that builds.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"

[ -d "$work/builder" ] || fresh builder 13
rm -rf --one-file-system "$work/builder/raftsim"
clone_into "$work/builder/raftsim"
inside builder '/raftsim/dev package'
lintian --fail-on error "$work"/builder/raftsim/build-package/meson-dist/*.changes

fresh user 13
cp "$work"/builder/raftsim/build-package/meson-dist/raftsim_*.deb "$work/user/"
install_packages user '/raftsim_*.deb'
as_user user <<'SCRIPT'
if ls /usr/bin | grep -E '^(cc|gcc|clang|llvm)'; then exit 1; fi
/opt/finding.sh raftsim
raftsim fuzz --time 2s
status=0
raftsim fuzz --node mutant:P03 || status=$?
[ $status -eq 1 ] && [ -s raftsim-out/P03-fuzz-promise-durable.scn ]
SCRIPT

# The manual needs the recommended C compiler, and clang for instrumented libraries. Its checker needs Python, and the adapter and
# the example of a store need their libraries.
cp -r tests/docs "$work/user/opt/"
# shellcheck disable=SC2016
inside user 'apt-get satisfy -y -qq --no-install-recommends "$(dpkg-query -W -f "\${Recommends}" raftsim)" clang-22 \
        $(cut -d = -f 2 /usr/share/raftsim/adapters/etcd-raft/needs) golang-etcd-server-dev libleveldb-dev >/dev/null'
install_python user
as_user user <<'SCRIPT'
manual=/usr/share/doc/raftsim/manual
find $manual/ -name '*.md' -exec python3 -B /opt/docs/links.py {} +
python3 -B /opt/docs/commands.py /usr/bin/raftsim $manual/docs/guide/2-tutorial.md $manual/docs/guide/3-connect.md \
    $manual/docs/guide/4-findings.md $manual/docs/guide/5-campaigns.md $manual/docs/topics/state-machines.md $manual/docs/topics/fuzzing.md
raftsim new-node c mine
raftsim check-node "$(raftsim adapters build etcd-raft@debian)" --known /usr/share/raftsim/adapters/etcd-raft/known-3.5.txt
SCRIPT
echo passed

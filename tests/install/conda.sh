#!/bin/sh
# conda.sh - an unprivileged user builds the last commit with the conda-forge packages that ./dev names, and gets the usual
# digests. Needs micromamba.
set -eu
cd "$(dirname "$0")/../.."
command -v micromamba >/dev/null || { echo "micromamba is not installed: https://mamba.readthedocs.io"; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"

packages=$(awk '$2 ~ /^build(,|$)/ { print $6 }' tools/setup/dependencies.txt)
# shellcheck disable=SC2086 # The packages are words. Copies, unlike links into the cache, can change their owner.
micromamba create --quiet --yes --always-copy --prefix "$work/env" --override-channels --channel conda-forge $packages
mkdir "$work/checkout"
git -c safe.directory='*' archive HEAD | tar -x -C "$work/checkout"

as_user=
if [ "$(id -u)" -eq 0 ]; then
    chown -R nobody "$work"
    as_user="setpriv --reuid nobody --regid nogroup --clear-groups"
fi
cd "$work/checkout"
micromamba=$(command -v micromamba)
$as_user env -i HOME="$work" PATH=/usr/bin:/bin "$micromamba" run --prefix "$work/env" ./dev run --seeds 1..100
tests/digests/digests.sh build/raftsim tests/digests/digests-256.golden
tests/install/finding.sh build/raftsim

# The machine may have the same dependencies, which must not have been used.
grep "$work/.*/bin/meson" build/build.ninja >/dev/null # ./dev replaces one of conda-forge that is too old.
ldd build/raftsim | grep "libz.* => $work/env/"
"$work/env/bin/ninja" -C build -t deps | grep "$work/env/.*/xxhash.h" >/dev/null
"$work/env/bin/ninja" -C build -t deps | grep "$work/env/.*/json-c/json.h" >/dev/null
echo passed

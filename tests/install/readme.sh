#!/bin/sh
# readme.sh [DIR] - an ordinary user types every command of the README, on a minimal Debian 12 and 13 that has only sudo in addition.
# The path of the clone has a space and a digit. The variable RELEASES selects other systems.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"

for release in ${RELEASES:-12 13}; do
    system=reader-$release
    fresh "$system" "$release"
    install_packages "$system" sudo
    echo 'user ALL=(ALL) NOPASSWD: ALL' >"$work/$system/etc/sudoers.d/user"
    clone_into "$work/$system/opt/raftsim"
    python3 -B tests/docs/readme.py script >"$work/$system/opt/readme.sh"
    as_user "$system" <<'SCRIPT' | python3 -B tests/docs/readme.py check
cp -R /opt/raftsim 'my src 2'
cd 'my src 2'
bash /opt/readme.sh
SCRIPT
    grep -q '</html>' "$work/$system/home/user/my src 2"/raftsim-out/*.html
done
echo passed

#!/bin/sh
# executables.sh [DIR] - the tests of executables pass on Debian testing, whose C library, compilers, Python and Go are newer.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"

fresh executables testing
install_packages executables 'sudo ca-certificates g++ gdb golang-go procps python3-venv python3-msgpack python3-protobuf default-jdk-headless rustc'
echo 'user ALL=(ALL) NOPASSWD: ALL' >"$work/executables/etc/sudoers.d/user"
clone_into "$work/executables/opt/raftsim"
as_user executables <<'SCRIPT'
cp -R /opt/raftsim raftsim
cd raftsim
./dev test --suite executables --no-suite full --timeout-multiplier 3
tools/ci/test_summary.sh --allow .ci/skips build/meson-logs/testlog-all.json
SCRIPT
echo passed

#!/bin/sh
# pip_source.sh [DIR] - on a fresh Debian 13, pip names the missing packages. With them, an unprivileged user installs the last commit
# from a checkout whose path has a space, and from a git URL.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"

fresh source 13
install_packages source 'ca-certificates git'
install_python source
clone_into "$work/source/opt/raftsim"
as_user source <<'SCRIPT'
git config --global safe.directory '*'
python3 -m venv venv
if venv/bin/pip install /opt/raftsim >pip.log 2>&1; then exit 1; fi
sed -n 's/^ *Debian: *apt-get install //p' pip.log >packages
SCRIPT
grep libxxhash-dev "$work/source/home/user/packages"
install_packages source "$(cat "$work/source/home/user/packages")"

# The test is about the installation, so it does not wait for the optimizer.
as_user source <<'SCRIPT'
. venv/bin/activate
cp -R /opt/raftsim 'my src'
for source in . git+file:///opt/raftsim; do
    (cd 'my src' && CFLAGS='-O0 -fno-lto' pip install --quiet $source)
    /opt/raftsim/tests/digests/digests.sh raftsim /opt/raftsim/tests/digests/digests-256.golden
    /opt/finding.sh raftsim
    raftsim fuzz 2>&1 | grep 'install clang-22 and libclang-rt-22-dev'
    raftsim new-node python mine >/dev/null
    (cd mine && rm -r raftsim && python3 -c 'import test_node; test_node.test_simulation()')
    rm -r mine
    pip uninstall --quiet --yes raftsim
done
SCRIPT
echo passed

#!/bin/sh
# release.sh [DIR] - tests the files that `./dev release` has built. On a fresh Debian 12 and 13, an unprivileged user without a compiler
# installs the wheel, with pip and with pipx, and the tarball. The program for the other processor runs under qemu-user.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"
(cd build-release/dist && sha256sum --check --quiet SHA256SUMS)

# Each script of the user starts with these functions.
functions() {
    cat <<'SCRIPT'
if ls /usr/bin | grep -E '^(cc|gcc|clang|llvm)'; then exit 1; fi
installs() {
    start=$(date +%s%3N)
    "$@" >install.log 2>&1 || { cat install.log; exit 1; }
    milliseconds=$(($(date +%s%3N) - start))
    echo "Debian $(cat /etc/debian_version), ${1##*/}: installed in $milliseconds ms"
    [ $milliseconds -lt 60000 ]
}
works() {
    cd "$(mktemp -d)"
    raftsim run --seeds 1..200 --quiet
    /opt/tests/digests/digests.sh raftsim /opt/tests/digests/digests-256.golden
    /opt/finding.sh raftsim
    raftsim fuzz --time 1s >fuzz.log
    status=0
    raftsim fuzz --node mutant:P03 >fuzz.log || status=$?
    [ $status -eq 1 ]
    raftsim report --play raftsim-out/P03-fuzz-promise-durable.scn >/dev/null
    raftsim new-node python mine >/dev/null
    [ -z "$(find mine -name '*.pyc')" ]
    (cd mine && python3 -m pytest -q)
    raftsim new-node server sample >/dev/null
    [ "$(uname -m)" != x86_64 ] || raftsim run --node sample/sample.server --nodes 3 --seed 1 --steps 300 --quiet
    cd
}
SCRIPT
}

for release in 12 13; do
    fresh user $release
    install_packages user pipx
    install_python user
    cp -R build-release/dist "$work/user/opt/"
    cp -R tests "$work/user/opt/"

    # The node of this project has no copy of the SDK, so it imports that of the wheel.
    { functions && cat <<'SCRIPT'; } | as_user user
python3 -m venv --system-site-packages 'my venv'
installs 'my venv/bin/pip' install --no-index /opt/dist/*_"$(uname -m)".whl
. 'my venv/bin/activate'
works
raftsim new-node python mine >/dev/null
(cd mine && rm -r raftsim && python3 -m pytest -q)
pip uninstall --quiet --yes raftsim
[ -z "$(find 'my venv' -type f -path '*raftsim*')" ]
SCRIPT

    { functions && cat <<'SCRIPT'; } | as_user user
installs pipx install /opt/dist/*_"$(uname -m)".whl
PATH=$HOME/.local/bin:$PATH
works
pipx uninstall raftsim >/dev/null 2>&1
SCRIPT

    # The directory is moved and made read-only. The commands of its manual still work.
    { functions && cat <<'SCRIPT'; } | as_user user
installs tar -xzf /opt/dist/*-"$(uname -m)".tar.gz
mv raftsim-* 'my raftsim'
chmod -R a-w 'my raftsim'
PATH="$HOME/my raftsim/bin:$PATH"
works
[ -s 'my raftsim/share/man/man1/raftsim.1' ]
readme='my raftsim/share/raftsim/sdk/python/README.md'
raftsim replay --quiet "$(raftsim list paths | sed -n 's/^scenarios *//p')"
. 'my venv/bin/activate'
eval "$(grep '^pip install' "$readme") --quiet"
python3 -c 'import raftsim.testing'
SCRIPT
done

# The workflow of the guide installs a wheel that the user has committed.
as_user user <<SCRIPT
mkdir .raftsim
cp /opt/dist/*_$(uname -m).whl .raftsim
$(sed -n '/name: Install raftsim/{n;s/^ *run: //p}' docs/guide/5-campaigns.md) >/dev/null 2>&1
/opt/finding.sh .local/bin/raftsim
pipx uninstall raftsim >/dev/null 2>&1
SCRIPT

# The runtime for threads replaces functions of Debian 13's glibc, which is newer than the one that it was built with.
inside user "tar -xzf /opt/dist/*-$(uname -m).tar.gz -C /usr/local --strip-components=1"
install_packages user 'g++ jq make patch pkgconf'
cp -R include raft sdk meson_options.txt "$work/user/opt/" # tests/lib.sh recognizes the root by that file.
as_user user <<'SCRIPT'
for test in threads_c threads_failures file_calls real_system; do /opt/tests/threads/$test.sh /usr/local/bin/raftsim; done
raftsim new-node cpp --threads threads >/dev/null
make -s -C threads test
cc /usr/local/share/raftsim/raft/example.c $(pkg-config --cflags --libs raftsim-raft) -o example
./example >/dev/null
SCRIPT

for architecture in x86_64 aarch64; do
    [ $architecture != "$(uname -m)" ] || continue
    rm -rf "$work/foreign"
    mkdir "$work/foreign"
    tar -xzf build-release/dist/*-$architecture.tar.gz -C "$work/foreign" --strip-components=1
    export QEMU_LD_PREFIX="$PWD/build-release/$architecture/sysroot"
    printf '%s\n' '#!/bin/sh' "exec qemu-$architecture '$work/foreign/bin/raftsim' \"\$@\"" >"$work/foreign/raftsim"
    chmod +x "$work/foreign/raftsim"
    tests/digests/digests.sh "$work/foreign/raftsim" tests/digests/digests-256.golden
    # Under qemu-user, `raftsim fuzz` cannot start its targets.
    for target in cluster actions; do
        (cd "$work/foreign" && qemu-$architecture libexec/raftsim/fuzz_$target -runs=50 2>&1) | grep '^Done 50 runs'
    done
    echo "$architecture: the digests are the same"
done
echo passed

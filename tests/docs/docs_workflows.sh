#!/bin/sh
# docs_workflows.sh RAFTSIM - actionlint accepts the GitHub workflows of the project and of the guide. The guide's campaign passes on
# a new Go project and on a checkout of etcd's raft, and fails once each has a bug. tests/install/release.sh runs its installation.
# suite: full
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require go micromamba shellcheck

# block PATTERN - prints the guide's fenced block that matches the pattern.
block() {
    awk -v pattern="$1" '/^```/ { if (is_open && block ~ pattern) printf "%s", block; is_open = !is_open; block = ""; next }
        { block = block $0 "\n" }' "$root/docs/guide/5-campaigns.md"
}

command_exits 0 micromamba create --quiet --yes --prefix "$work/env" --override-channels --channel conda-forge actionlint=1.7.12
block jobs: >raftsim.yml
command_exits 0 env/bin/actionlint raftsim.yml "$root"/.github/workflows/*.yml
edit raftsim.yml wrong.yml 's/if: failure()/if: failed()/'
command_exits 1 env/bin/actionlint wrong.yml
prints 'undefined function "failed"'

# The runner, as the earlier steps leave it. setup-go forbids the download of another toolchain.
mkdir -p usr/bin
cp "$raftsim" usr/bin/raftsim
command_exits 0 "$root/tools/install_data.py" "$work/usr/share/raftsim"
PATH=$work/usr/bin:$PATH
export GOTOOLCHAIN=local GITHUB_RUN_NUMBER=2 SEED_COUNT=50

sed -n '/name: Run the campaign/,/- uses:/{//!p}' raftsim.yml | sed 1d >project.sh
command_exits 0 raftsim new-node go project
cd project || exit 1
command_exits 0 sh -e ../project.sh
prints "seeds 100..149" "50 passed, 0 failed"
edit node.go ../node.go 's/ && isUpToDate/ \&\& (isUpToDate || true)/'
mv ../node.go .
command_exits 1 sh -e ../project.sh
prints "violation leader-completeness"
cd ..

block 'adapters build' >library.sh
cp -R "$(cd "$root/adapters/etcd-raft" && go mod download go.etcd.io/raft/v3 && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" library
chmod -R u+w library
cd library || exit 1
mkdir .raftsim
command_exits 0 sh -ec "$(block 'list paths')"
command_exits 0 sh -e ../library.sh
prints " passed, 0 failed"

# The library votes twice in a term.
edit raft.go ../raft.go 's/canVote := /&m.GetType() == pb.MsgVote || /'
mv ../raft.go .
command_exits 1 sh -e ../library.sh
prints "violation "
finish

#!/bin/sh
# docs_workflows.sh RAFTSIM - actionlint accepts the GitHub workflows of the project and of the manual. The campaign step of
# docs/maintainers.md passes on a checkout of etcd's raft, and fails once that has a bug.
# suite: full
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require go micromamba shellcheck

# workflow PAGE - prints the page's block of YAML that has jobs.
workflow() {
    awk '/^```/ { if (is_yaml && block ~ /\njobs:\n/) printf "%s", block; is_yaml = $0 == "```yaml"; block = ""; next }
        { block = block $0 "\n" }' "$root/docs/$1"
}

command_exits 0 micromamba create --quiet --yes --prefix "$work/env" --override-channels --channel conda-forge actionlint=1.7.12
workflow maintainers.md >maintainers.yml
workflow many-machines.md >many-machines.yml
command_exits 0 env/bin/actionlint maintainers.yml many-machines.yml "$root"/.github/workflows/*.yml
edit maintainers.yml wrong.yml 's/if: failure()/if: failed()/'
command_exits 1 env/bin/actionlint wrong.yml
prints 'undefined function "failed"'

# The workspace, as the earlier steps leave it. tests/install/release.sh runs the step that installs raftsim.
mkdir -p usr/bin
cp "$raftsim" usr/bin/raftsim
command_exits 0 "$root/tools/install_data.py" --relocatable "$work/usr/share/raftsim"
PATH=$work/usr/bin:$PATH
cp -R "$(cd "$root/adapters/etcd-raft" && go mod download go.etcd.io/raft/v3 && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" library
chmod -R u+w library
(cd library && command_exits 0 sh -ec "$(sed -n '/^mkdir .raftsim/,/^cp /p' "$root/docs/maintainers.md")")
sed -n '/name: Run the campaign/,/- uses:/{//!p}' maintainers.yml | sed 1d >step.sh
ADAPTER=$(sed -n 's/^ *ADAPTER: //p' maintainers.yml)
export ADAPTER SEEDS=1..50
command_exits 0 sh -e step.sh
prints " passed, 0 failed"

# The library votes twice in a term.
edit library/raft.go raft.go 's/canVote := /&m.GetType() == pb.MsgVote || /'
mv raft.go library
command_exits 1 sh -e step.sh
prints "to accept it, add this line"
finish

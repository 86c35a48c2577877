#!/bin/sh
# docs_workflows.sh RAFTSIM - actionlint accepts the GitHub workflows of the project, the guide and the server template. The guide's job fails a
# change that adds a bug to a new Go project or to etcd's raft, and passes a harmless change of that library.
# tests/install/release.sh runs its installation.
# suite: full
# shellcheck source=tests/docs/lib.sh
. "$(dirname "$0")/lib.sh"
require go micromamba shellcheck

command_exits 0 micromamba create --quiet --yes --prefix "$work/env" --override-channels --channel conda-forge actionlint=1.7.12
block jobs: >raftsim.yml
command_exits 0 env/bin/actionlint raftsim.yml "$root"/.github/workflows/*.yml "$root/sdk/server/workflow.yml"
edit raftsim.yml wrong.yml 's/if: always()/if: failed()/'
command_exits 1 env/bin/actionlint wrong.yml
prints 'undefined function "failed"'

# The runner, as the earlier steps leave it. setup-go forbids the download of another toolchain.
mkdir -p usr/bin
cp "$raftsim" usr/bin/raftsim
command_exits 0 "$root/tools/meson/install_data.py" "$work/usr/share/raftsim"
PATH=$work/usr/bin:$PATH
export GOTOOLCHAIN=local

use_block jobs:
judges_project go
has out "  leader-completeness/"
cd "$work" || exit 1

use_block 'adapters build'
cp -R "$(cd "$root/adapters/etcd-raft" && go mod download go.etcd.io/raft/v3 && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" library
chmod -R u+w library
cd library || exit 1
pull_request 0 sed -i 's/r.electionElapsed >= r.randomizedElectionTimeout/r.electionElapsed > r.randomizedElectionTimeout/' raft.go
prints " 0 new, " " passed, 0 failed"
# The library votes twice in a term.
pull_request 1 sed -i 's/canVote := /&m.GetType() == pb.MsgVote || /' raft.go
prints "violation " " new, "
finish

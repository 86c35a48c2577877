#!/bin/sh
# docs_workflows.sh RAFTSIM - actionlint accepts the GitHub workflows of the project and of the guide. The guide's job passes a
# harmless change of a new Go project and of etcd's raft, and fails one that adds a bug.
# tests/install/release.sh runs its installation.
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
edit raftsim.yml wrong.yml 's/if: always()/if: failed()/'
command_exits 1 env/bin/actionlint wrong.yml
prints 'undefined function "failed"'

# The runner, as the earlier steps leave it. setup-go forbids the download of another toolchain.
mkdir -p usr/bin
cp "$raftsim" usr/bin/raftsim
command_exits 0 "$root/tools/install_data.py" "$work/usr/share/raftsim"
PATH=$work/usr/bin:$PATH
export GOTOOLCHAIN=local GITHUB_RUN_NUMBER=2 SEED_COUNT=50
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org

# pull_request CODE JOB FILE SCRIPT - commits that edit of the file, and runs the job.
pull_request() {
    [ -d .git ] || { git init --quiet && git add . && git commit --quiet --message base; }
    edit "$3" ../edited "$4"
    cat ../edited >"$3"
    git commit --quiet --message change "$3"
    command_exits "$1" env RUNNER_TEMP="$(mktemp -d -p "$work")" sh -e "$2"
}

sed -n '/name: Run the campaign/,/- uses:/{//!p}' raftsim.yml | sed 1d >project.sh
command_exits 0 raftsim new-node go project
cd project || exit 1
pull_request 1 ../project.sh node.go 's/ && isUpToDate/ \&\& (isUpToDate || true)/'
prints "violation leader-completeness" " 1 new, "
# The next change does not add that bug.
pull_request 0 ../project.sh node.go 's/(isUpToDate || true)/(true || isUpToDate)/'
prints "seeds 100..149" " 0 new, 0 undecided, 0 fixed, " "  leader-completeness/"
cd ..

{ block 'adapters build' && grep -v 'build() {' project.sh; } >library.sh
cp -R "$(cd "$root/adapters/etcd-raft" && go mod download go.etcd.io/raft/v3 && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" library
chmod -R u+w library
cd library || exit 1
pull_request 0 ../library.sh raft.go 's/r.electionElapsed >= r.randomizedElectionTimeout/r.electionElapsed > r.randomizedElectionTimeout/'
prints " 0 new, " " passed, 0 failed"
# The library votes twice in a term.
pull_request 1 ../library.sh raft.go 's/canVote := /&m.GetType() == pb.MsgVote || /'
prints "violation " " new, "
finish

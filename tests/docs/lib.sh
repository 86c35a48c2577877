# lib.sh - runs the job for pull requests that the guide shows. It adds to tests/lib.sh.
# shellcheck shell=sh
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# block PATTERN - prints the guide's fenced block that matches the pattern.
block() {
    awk -v pattern="$1" '/^```/ { if (is_open && block ~ pattern) printf "%s", block; is_open = !is_open; block = ""; next }
        { block = block $0 "\n" }' "$root/docs/guide/5-campaigns.md"
}

# use_block PATTERN - takes the job's variables from that block.
use_block() {
    BUILD=$(block "$1" | sed -n 's/^ *BUILD: //p') NODE_FILE=$(block "$1" | sed -n 's/^ *NODE_FILE: //p')
}

# use_table LANGUAGE - takes them from the tutorial's table.
use_table() {
    _row=$(grep "^| \`$1\`" "$root/docs/guide/2-tutorial.md" | tr -d '`')
    BUILD=$(echo "$_row" | cut -d '|' -f 4 | xargs) NODE_FILE=$(echo "$_row" | cut -d '|' -f 5 | xargs)
}

# pull_request CODE COMMAND... - commits what the command changes, and runs the job.
pull_request() {
    _job_code=$1
    shift
    [ -d .git ] || { git init --quiet && git add . && git commit --quiet --message base; }
    "$@"
    git commit --quiet --all --message change || fail "$* changes nothing"
    command_exits "$_job_code" env BUILD="$BUILD" NODE_FILE="$NODE_FILE" RUNNER_TEMP="$(mktemp -d -p "$work")" sh -e "$work/job.sh"
}

# judges_project LANGUAGE - in a new project, the job fails the change nodes/LANGUAGE_stale_vote.patch.
# That project becomes the current directory.
judges_project() {
    exits 0 new-node "$1" "$work/$1"
    cd "$work/$1" || exit 1
    pull_request 1 apply_patch "$1_stale_vote"
    prints "violation leader-completeness" " 1 new, "
}

block jobs: | sed -n '/name: Run the campaign/,/- uses:/{//!p}' | sed 1d >"$work/job.sh"
PATH=${raftsim%/*}:$PATH
export GITHUB_RUN_NUMBER=2 SEED_COUNT=50
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org

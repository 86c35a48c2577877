# lib.sh - describes and runs the programs that test the mode for executables.
# shellcheck shell=sh
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
[ "$(uname -m)" = x86_64 ] || skip 'executables need x86-64'
programs=$root/tests/executables/programs
printf '%s\n' 'cluster 1' 'run 3s' >wait.scn

# program OUTPUT ARGUMENT... - compiles a program.
program() { ${CC:-cc} -w -pthread -o "$@" || { fail "$1 does not build"; exit 1; }; }

# describe COMMAND [LINE]... - writes the description test.server, whose client never answers.
describe() {
    printf '%s\n' "server = $1" 'client = ./probe wait' 'election-timeout = 1s' >test.server
    shift
    printf '%s\n' "$@" >>test.server
}

# simulate SCENARIO - replays a scenario, which passes, and writes what the programs print to the file `simulated`.
simulate() {
    exits 0 replay "$1" --node test.server --trace --format json
    query '.[].log[]?' >simulated
}

program probe "$programs/probe.c"

# template NAME [FILE SCRIPT...] - creates the project of `new-node server` in the directory NAME, and edits one of its files.
# It has no decoder, whose rules would find a bug before the clients do. The topic `messages` tests those.
template() {
    exits 0 new-node server "$1"
    sed -i '/^messages =/d' "$1/sample.server"
    [ $# -gt 1 ] || return 0
    edited=$1/$2
    shift 2
    edit "$edited" edited "$@" && mv edited "$edited"
}

# member_server NAME BUG [OPERATION]... - writes members/NAME.server, for the template with programs/members.patch.
member_server() {
    if [ ! -d members ]; then
        template members
        patch --quiet --strip=1 --directory=members --input="$programs/members.patch" || fail 'members.patch does not apply'
    fi
    _file=members/$1.server
    _server="server = BUG=$2 python3 -S /project/server.py 64"
    shift 2
    printf '%s\n' "$_server n{id} {others :n#}" 'client = REVISIONS=1 python3 -S /project/client.py' 'election-timeout = 500ms' \
        'allows = early-faults copied-client' 'own-operations = count' "operations = local-get leader $*" >"$_file"
    case $* in *join*) printf '%s\n' '[join]' "$_server n{id}x {others :n#}" >>"$_file" ;; esac
}

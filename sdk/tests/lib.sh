# lib.sh - the acceptance test of a template, shared by sdk/*/tests/run.sh and lint.sh. Both are called as `SCRIPT RAFTSIM`.
# It adds to tests/lib.sh, and puts the program on the PATH. Before it calls the functions below, a script defines
#
#   node=PATH           the argument of --node, relative to the project
#   source=PATH         the file of the project that the patches of sdk/LANGUAGE/tests/nodes change
#   build=COMMAND       builds the node; empty if there is nothing to build
#   runner=COMMAND      runs the project's own test
#
# Variables: $language, $sdk (sdk/LANGUAGE in the checkout).
# shellcheck shell=sh disable=SC2034,SC2154
sdk=$(dirname "$(dirname "$(realpath "$0")")")
language=${sdk##*/}
[ $# -eq 1 ] || { echo "usage: [FULL=1] $0 RAFTSIM" >&2 && exit 2; }
# shellcheck source=tests/lib.sh
. "$sdk/../../tests/lib.sh"
# shellcheck source=sdk/tests/fake_host.sh
. "$root/sdk/tests/fake_host.sh"
PATH=${raftsim%/*}:$PATH
unset RAFTSIM RAFTSIM_SEEDS

# succeeds COMMAND... - ends the test, with the command's output, if the command fails.
succeeds() {
    "$@" >out 2>err </dev/null && return
    fail "$*: exit $?"
    tail -n 60 out err >&2
    exit 1
}

# generate [DIRECTORY] - creates a project in $work, and changes to it.
generate() {
    cd "$work" || exit 1
    succeeds "$raftsim" new-node "$language" "${1:-project}"
    cd "${1:-project}" || exit 1
}

# builds - the project builds without a warning.
builds() {
    succeeds sh -c "$build"
    ! grep -i warning out err >&2 || fail "$build: prints a warning"
}

# passes_seeds COUNT [OPTION]... - a campaign has no finding.
passes_seeds() {
    _count=$1
    shift
    exits 0 run --node "$node" --seeds "1..$_count" -j 1 --no-shrink "$@"
}

# takes_proposal - the template compiles with the declaration that check-node proposes in place of its own, and passes its seeds.
takes_proposal() {
    exits 0 check-node "$node" --propose --seeds 1..10
    sed '1,/^This declaration/d; /const EXTENSIONS/,$d' out >"$work/capabilities"
    sed -n '/const EXTENSIONS/,$p' out >"$work/extensions"
    case $language in
    c) _marks='/^    \.capabilities = /,/,$/c @capabilities' ;;
    cpp) _marks='/ d\.capabilities = /,/;$/c @capabilities' ;;
    go) _marks='s/Capabilities: capabilities/\n@capabilities\n/' ;;
    java) _marks='/Declaration\.level(2)/,/;$/c Declaration declared = Declaration.level(2)\n@capabilities\n;' ;;
    python) _marks='s/capabilities=\[.*\]/\n@capabilities\n/' ;;
    rust) _marks='s/capabilities: &\[[A-Za-z:]*\],/\n@capabilities\n/; /const EXTENSIONS/,/;$/c @extensions' ;;
    esac
    cp "$source" "$work/correct"
    edit "$work/correct" "$work/marked" "$_marks"
    sed -e "/^@capabilities/r $work/capabilities" -e "/^@extensions/r $work/extensions" -e '/^@[ce]/d' "$work/marked" >"$source"
    builds
    passes_seeds 10
    cat "$work/correct" >"$source"
}

# survives_file_errors COUNT - the record log repairs a failed sync and reports a failed read, and the node passes a campaign in which
# many calls fail.
survives_file_errors() {
    expect 0 '2 passed' replay --node "$node" "$root/sdk/tests/failed-sync.scn" "$root/sdk/tests/failed-read.scn"
    passes_seeds "$1" --profile crashy --set file-errors=on --coverage
    matches out '^  write fails  *[1-9]'
    matches out '^  disk full  *[1-9]'
}

# survives_no_ops COUNT - the node still takes commands after that many elections without one. The host offers a snapshot only after
# it has applied commands, so a node with a bounded log must compact by itself.
survives_no_ops() {
    {
        echo 'cluster 1'
        for _term in $(seq "$1"); do printf '%s\n' 'run until leader n1 within 1s' 'run 50ms' 'crash n1' 'restart n1'; done
        printf '%s\n' 'run until leader n1 within 1s' 'run 1s' 'propose n1 "x=1"' 'run until acknowledged "x=1" within 1s'
    } >"$work/no-ops.scn"
    expect 0 '1 passed' replay --node "$node" "$work/no-ops.scn"
}

# passes_scenarios - the node passes each scenario of the library that applies to it.
passes_scenarios() { exits 0 replay --node "$node" "$root/scenarios"; }

# detects BUG... - with each bug injected, the project's test fails within a minute, and shows raftsim's finding. Nothing else
# rebuilds the node, so this also shows that the test does. The finding is not shrunk; keeps_finding covers that.
detects() {
    without_shrinking
    cp "$source" "$work/correct"
    for _bug; do
        apply_patch "$_bug"
        RAFTSIM=$work/without-shrinking timeout 600 sh -c "$runner" >out 2>err </dev/null
        case $? in
        0) fail "$runner: passes with $_bug.patch" ;;
        124) fail "$runner: does not end with $_bug.patch" ;;
        *) grep -qE '[0-9] passed, [1-9][0-9]* failed.* s\)' out err ||
            { fail "$runner: fails without raftsim's last line with $_bug.patch"; tail -n 30 out err >&2; } ;;
        esac
        cat "$work/correct" >"$source"
    done
}

# keeps_finding BUG - the kept finding of that bug fails the project's test, until the bug is fixed.
keeps_finding() {
    cp "$source" "$work/correct"
    apply_patch "$1"
    builds
    rm -rf "$work/found"
    exits 1 run --node "$node" --out "$work/found" --check "$(all_checks)"
    exits 0 keep "$work"/found/*.scn -o scenarios/kept.scn
    if RAFTSIM_SEEDS=1..1 sh -c "$runner" >out 2>err </dev/null; then fail "$runner: passes with the kept finding of $1.patch"; fi
    prints 'FAIL  scenarios/kept.scn'
    cat "$work/correct" >"$source"
    succeeds env RAFTSIM_SEEDS=1..1 sh -c "$runner"
    rm scenarios/kept.scn
}

# checks_reports - with reports.patch, the template reports all that a node can, starts at a high index, takes the optional
# events, and passes. One build serves all of that, because builds take most of the time. The variable VARIANT changes it:
#
#   next         an acknowledgement sets the next index to the match index
#   timer        a message of the leader does not reset the election timer
#   option       the node reads an option that it has not declared
#   recovering   the node reports that it recovers, without which a loss of committed entries is a finding
checks_reports() {
    cp "$source" "$work/correct"
    apply_patch reports
    builds
    export VARIANT=none
    if is_full; then passes_seeds 40; else passes_seeds 5; fi
    expect 0 'has lost n3' replay --node "$node" "$root/sdk/tests/events.scn" --trace
    prints 4503599627370497
    expect 1 'suspect committed-durability' replay --node "$node" "$root/sdk/tests/lost-entries.scn" --check all,committed-durability
    expect 0 'options 7 4294967295' replay --node "$node" "$root/sdk/tests/options.scn" --trace
    VARIANT=option
    expect 1 'the option other is not declared' replay --node "$node" "$root/sdk/tests/options.scn"
    VARIANT=recovering
    expect 0 '1 passed' replay --node "$node" "$root/sdk/tests/lost-entries.scn"
    VARIANT=next
    expect 1 next-above-match/next-too-low run --node "$node" --seeds 1..500 -j 1 --no-shrink --check all,next-above-match
    VARIANT=timer
    expect 1 contact/election-timer-not-reset run --node "$node" --seeds 1..500 -j 1 --no-shrink --check all,contact
    cat "$work/correct" >"$source"
}

# is_confined - with real_world.patch, the node tries to write, rename and delete a real file, and to send a datagram. Nothing changes,
# and the node passes. If it dies of the error, the finding names the ways out. A temporary file is allowed.
is_confined() {
    require python3
    cp "$source" "$work/correct"
    apply_patch real_world
    builds
    echo untouched >precious
    set -- python3 "$root/tests/support/listener.py" "$raftsim" run --node "$node" --seed 1 --steps 50 --nodes 3
    for _call in open rename unlink sendto; do command_exits 0 env ATTEMPT=$_call "$@"; done
    command_exits 1 env ATTEMPT=fatal "$@" --no-shrink
    prints "raftsim lets it change no real file"
    command_exits 0 env -u TMPDIR JDK_JAVA_OPTIONS=-Xss2m ATTEMPT=temporary "$@"
    equal "$(cat precious)" untouched 'the real file'
    rm -rf precious raftsim-out
    cat "$work/correct" >"$source"
}

# obeys_environment - the project's test uses RAFTSIM, RAFTSIM_SEEDS and known.txt, and refuses a bare number of seeds. If a command fails,
# the test fails with its output. It still runs the seeds after a failed scenario.
obeys_environment() {
    # shellcheck disable=SC2016 # The recorder expands them.
    printf '#!/bin/sh\necho "$*" >>"%s"\ncase ${FAILING:-} in *"$1"*) echo "the $1 has failed" && exit 1 ;; esac\n' "$work/calls" \
        >"$work/recorder"
    chmod +x "$work/recorder"
    : >known.txt
    succeeds env RAFTSIM="$work/recorder" RAFTSIM_SEEDS=71..73 sh -c "$runner"
    matches "$work/calls" '^replay .*scenarios'
    matches "$work/calls" '^replay .*--known[ =].*known\.txt'
    matches "$work/calls" '^run .*--seeds[ =]71\.\.73'
    matches "$work/calls" '^run .*--known[ =].*known\.txt'
    matches "$work/calls" '^check-node .*--known[ =].*known\.txt'
    rm known.txt
    fails_with RAFTSIM_SEEDS=5000 'write 1..5000'
    fails_with FAILING=replay 'the replay has failed'
    fails_with FAILING=replay,run 'the replay has failed' 'the run has failed'
    equal "$(cat out err | grep -c 'the run has failed')" 1 "the copies of raftsim's output"
    fails_with FAILING=check-node 'the check-node has failed'
    matches "$work/calls" '^run .*--seeds[ =]1\.\.[1-9][0-9]'
}

# fails_with NAME=VALUE TEXT... - with that variable and the recorder, the project's test fails and prints each text.
fails_with() {
    if env CI=true RAFTSIM="$work/recorder" "$1" sh -c "$runner" >out 2>err </dev/null; then fail "$runner: passes with $1"; fi
    shift
    prints "$@"
}

# accept_template - generates the project, runs the acceptance test, and stays in the project, whose source is correct.
# With FULL=1, the README runs the project's test with all its seeds.
accept_template() {
    generate project
    builds
    succeeds env RAFTSIM_SEEDS=1..5 sh -c "$runner"
    passes_seeds 3 --check-determinism
    passes_cookbook "$node"
    case $language in c | cpp) survives_no_ops 520 ;; esac # Their templates have a bounded log.
    obeys_environment
    if is_full; then
        passes_seeds 100
        survives_file_errors 40
        passes_scenarios
        detects vote commit
        keeps_finding sync
        takes_proposal
        check_pages "$sdk/template/README.md"
    else
        survives_file_errors 12
        export CFLAGS='-Wall -Wextra' CXXFLAGS='-Wall -Wextra' # The other builds hardly run, so they are not optimised.
        detects sync
    fi
    is_confined
    checks_reports
}

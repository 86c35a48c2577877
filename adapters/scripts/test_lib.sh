# test_lib.sh - sourced by each NAME/test.sh, whose arguments it reads: RAFTSIM NODE. The test runs in an empty directory,
# and stops at its first failure.
#
#   $raftsim, $node   absolute paths      $here   the adapter's directory      $name   its name      $is_full   true or false
# shellcheck shell=sh disable=SC2034
set -eu
here=$(dirname "$(realpath "$0")")
name=${here##*/}
[ $# -eq 2 ] || { echo "usage: [FULL=1] $0 RAFTSIM NODE" >&2 && exit 2; }
if [ -n "${FULL:-}" ]; then is_full=true; else is_full=false; fi
raftsim=$(realpath "$1") node=$(realpath -s "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
cd "$work"

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

# expect CODE TEXT ARGUMENT... - raftsim exits with the code and prints the text. Its output stays in the file `out`.
expect() {
    _expected=$1 _text=$2 _code=0
    shift 2
    "$raftsim" "$@" >out 2>&1 || _code=$?
    if [ $_code -ne "$_expected" ] || ! grep -m 1 -F -e "$_text" out; then
        tail -n 60 out
        fail "raftsim $*: expected exit $_expected and '$_text', got exit $_code"
    fi
}

# reproduces NODE SCENARIO... - each scenario reproduces its finding.
reproduces() { "$here/../scripts/findings.sh" "$raftsim" "$@"; }

# known_bugs CONCLUSIVE [ID...] - that many scenarios of known bugs give a verdict, and those with these ids show their bug, as a
# violation or as a suspect.
known_bugs() {
    _conclusive=$1
    shift
    "$raftsim" check-node --known-bugs "$node" >out 2>&1 && _status=0 || _status=$?
    _counts=$(grep -m 1 "known bugs: .*, $((_conclusive - $#)) not reproduced" out) || { tail -n 60 out; fail "other known bugs are reproduced"; }
    echo "$_counts"
    if grep -qE '(^ +|: )(violation|aborted) ' out; then _expected=1; else _expected=$((3 * ($# > 0))); fi
    [ "$_status" -eq "$_expected" ] || fail "check-node --known-bugs: exit $_status, not $_expected"
for _id; do grep -q "reproduce: .*/$_id-" out || fail "the known bug $_id is not reproduced"; done
}

# build_version VERSION - builds the adapter for another release, and prints the path of that node.
build_version() { _path=$("$here/../scripts/build.sh" "$name@$1") && echo "$work/$_path"; }

# older_findings_reproduce - the scenarios of each directory findings/VERSION reproduce on that version.
older_findings_reproduce() {
    for _directory in "$here"/findings/*/; do
        [ -d "$_directory" ] || continue
        _other=$(build_version "$(basename "$_directory")")
        reproduces "$_other" "$_directory"*.scn
    done
}

# campaign_passes SEEDS [NODE KNOWN] - the default campaign passes with the known findings, and none of them is stale.
campaign_passes() {
    expect 0 ' passed, 0 failed' run --node "${2:-$node}" --known "${3:-$here/known.txt}" --seeds 1..1 --no-shrink \
        --warnings-as-errors
    expect 0 ' passed, 0 failed' run --node "${2:-$node}" --known "${3:-$here/known.txt}" --seeds "$1" --no-shrink
}

# patch_adapter PATCH DIRECTORY - applies the adapter's tests/PATCH.patch to the copy of the adapter in that directory.
patch_adapter() {
    patch --quiet --force --fuzz=1 --no-backup-if-mismatch --strip=1 --input="$here/tests/$1.patch" --directory="$2" ||
        fail "tests/$1.patch does not apply"
}

# injected_bug_is_found SEEDS PATCH SIGNATURE [CHECKS] - with that patch, the campaign of campaign_passes fails with the signature.
# By default it names the signature's check, so that an early warning fails without a search for its harm.
injected_bug_is_found() {
    rm -rf injected && mkdir -p injected/adapters
    cp -R "$here/../scripts" injected/adapters
    tar -C "$here/.." -c --mode=u+w --exclude=target "$name" | tar -C injected/adapters -x
    ln -s "$here/../../include" "$here/../../sdk" injected
    patch_adapter "$2" "injected/adapters/$name"
    _other=$(cd injected && adapters/scripts/build.sh "$name")
    # The bug may also change what the scenarios of the entries show, which would make them stale. The conditions stay.
    sed -E 's/^([^|]*\|[^|]*\|)[^|]*/\1 /' "$here/known.txt" >injected/known.txt
    expect 1 "$3" run --node "injected/$_other" --known injected/known.txt --seeds "$1" --no-shrink --check "${4:-all,${3%%/*}}"
}

# reproduces_alone COUNT - reproduce/Reproduce.java shows that many bugs with only the library, each in a line "NAME: TEXT".
reproduces_alone() {
    cp "$here/reproduce/pom.xml" .
    _quick=-XX:TieredStopAtLevel=1 # The second compiler costs more than it saves in so short a run.
    MAVEN_OPTS="$_quick ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --strict-checksums validate dependency:copy-dependencies
    javac -J$_quick -cp 'target/dependency/*' -d target "$here/reproduce/Reproduce.java"
    ! java $_quick -cp 'target:target/dependency/*' Reproduce >out 2>&1 || fail "Reproduce.java reproduces nothing"
    [ "$(grep -cE '^[a-z]+[A-Z][A-Za-z]*: ' out)" -eq "$1" ] || fail "Reproduce.java: $(cat out)"
}

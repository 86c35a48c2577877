#!/bin/sh
# assemble.sh DIR EDITION [PATCH]... - creates a course directory whose solution is the sample Raft of sdk/go/template in
# wrapper/wrapper.go. Each PATCH, such as `stale`, names a file in nodes/, which is applied before the rewrites for the edition.
# A patch whose base is another patch must follow that one.
# EDITION is 2016, 2018, a year from 2020 to 2026, or one of the courses cos418 and cs350.
#
# The course's own files are only markers by which the edition is detected. They do not compile, so the driver must replace them.
set -eu
tests=$(dirname "$(realpath "$0")")
src=$1/src edition=$2
shift 2
# The other courses have the interface of an old edition, in a module.
course=$edition
case $course in
cos418) edition=2016 ;;
cs350) edition=2020 ;;
esac
case $edition in
201? | 202[0-4]) package=$src/raft go=1.15 ;;
*) package=$src/raft1 go=1.22 ;;
esac

mkdir -p "$package" "$src/raftsim" "$src/labrpc"
printf 'module 6.5840\n\ngo %s\n' $go >"$src/go.mod"
cp "$tests/wrapper/host.go" "$src/raftsim"
cp "$tests/wrapper/wrapper.go" "$tests/../../go/template/node.go" "$tests/../../go/template/message.go" "$package"
for name in delivers-no-ops "$@"; do
    patch --quiet --force --fuzz=1 --no-backup-if-mismatch --input="$tests/nodes/$name.patch" --directory="$package" ||
        { echo "$name.patch does not apply" >&2 && exit 1; }
done
mv "$package/wrapper.go" "$package/raft.go"
sed -i 's/^package main/package raft/; s|"raftsim"|"6.5840/raftsim"|; /^func init/,/^func main/d' "$package/node.go" "$package/message.go"

echo 'not Go' >"$src/labrpc/labrpc.go"
case $edition in
201? | 202[0-4])
    echo "func TestInitialElection$((edition < 2024 ? 2 : 3))A(" >"$package/test_test.go"
    echo 'not Go' | tee "$package/config.go" >"$package/persister.go"
    sed -i '/6.5840\/raftapi/d; /6.5840\/tester1/d; s/raftapi\.Raft/*Raft/; s/raftapi\.//g; s/tester\.//g' "$package/raft.go"
    sed -n '/^type ApplyMsg/,$ { s/ any$/ interface{}/; p; }' "$tests/../course/raftapi/raftapi.go" >>"$package/raft.go"
    ;;
2025)
    mkdir -p "$src/tester1"
    echo 'func (*Persister) Copy(' >"$src/tester1/persister.go"
    echo 'not Go' | tee "$package/server.go" >"$package/test.go"
    ;;
2026) # Its raftapi has a field of the student's own.
    mkdir -p "$src/tester1" "$src/raftapi"
    echo 'func (*Persister) Checkpoint(' >"$src/tester1/persister.go"
    echo 'not Go' | tee "$package/server.go" "$package/proxy.go" >"$package/test.go"
    sed 's/CommandIndex,/& CommandTerm,/' "$tests/../course/raftapi/raftapi.go" >"$src/raftapi/raftapi.go"
    sed -i 's/CommandValid: true,/& CommandTerm: int(rf.node().termAt(index)),/' "$package/raft.go"
    ;;
esac

if [ "$edition" -le 2022 ]; then
    echo 'func (*config) applierSnap() { rf.CondInstallSnapshot(' >"$package/config.go"
    [ "$edition" = 2021 ] || echo 'func (*config) ingestSnap(' >>"$package/config.go"
    sed -i 's/6\.5840/6.824/; s/persister.Save(/persister.SaveStateAndSnapshot(/' "$src/go.mod" "$package"/*.go
fi

# The sample keeps its code for snapshots, as a solution does for the key-value lab.
if [ "$edition" -le 2020 ]; then
    echo 'func (cfg *config) start1(i int) {' >"$package/config.go"
    sed -i 's/persister.SaveStateAndSnapshot(state.Bytes(), .*/persister.SaveRaftState(state.Bytes())/; s/len(state) > 0/state != nil/
        s/, SnapshotValid  *bool/ bool/; s/SnapshotValid: true, SnapshotIndex/CommandIndex/; s/, SnapshotTerm, SnapshotIndex int/ int/' "$package/raft.go"
    [ "$edition" != 2016 ] || sed -i 's/CommandValid bool/UseSnapshot bool/; s/CommandValid: true, //; s/CommandIndex/Index/
        s/Snapshot: snapshot/UseSnapshot: true, &/; s|"6.824/labgob"|"encoding/gob"|; s/labgob\./gob./
        s/^func (rf \*Raft) Snapshot(.*/func (rf *Raft) Compact(index int, snapshot []byte) {\n\trf.persister.SaveSnapshot(snapshot)/' "$package/raft.go"
    case $course in
    201?) prefix='' && rm "$src/go.mod" ;;
    2020) prefix=../ && rm "$src/go.mod" ;;
    cos418) prefix=src/ && sed -i 's/6\.824/src/' "$src/go.mod" ;;
    cs350) prefix=cs350/ && sed -i 's/6\.824/cs350/' "$src/go.mod" ;;
    esac
    sed -i "s|\"6\.824/|\"$prefix|" "$package"/*.go
fi

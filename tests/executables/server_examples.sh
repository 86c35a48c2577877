#!/bin/sh
# server_examples.sh RAFTSIM - each example of examples/executables runs its real server, which serves requests and repeats exactly.
# ovsdb compacts, has its recorded bugs, and loses a write also outside raftsim.
# NATS has its recorded bugs. Nomad loses its id only if it writes that file itself.
# suite: full
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 dqlite-demo etcd ovsdb-tool java mvn micromamba strace
cp -R "$root/examples/executables" .
python3 -c 'import google.protobuf' 2>/dev/null || PATH=/usr/bin:$PATH # Debian installs it for its own Python.

printf '%s\n' 'cluster 3' 'run 2s' 'put n1 k1 v1' 'expect result n1 k1 ok within 1s' 'crash n1' 'restart n1' 'run 2s' 'get n1 k1' \
    'expect result n1 k1 v1 within 1s' >crash.scn
for name in etcd ovsdb; do expect 0 '1 passed' replay crash.scn --node executables/$name.server; done
expect 0 '1 passed' replay "$programs/etcd_late_snapshot.scn" --node executables/etcd.server
printf '%s\n' 'cluster 3' 'run 2s' 'put n1 k1 v1' 'run 1s' 'call n1 compact' 'run 1s' >compact.scn
expect 0 'compact succeeds' replay compact.scn --node executables/ovsdb.server --trace
expect 0 '4 passed' replay "$root/adapters/ovsdb/findings" --node executables/ovsdb.server
command_exits 1 "$root/adapters/ovsdb/reproduce/lost_write.py"
prints 'the acknowledged write is lost'

# Later versions have fixed these bugs.
if /usr/sbin/nats-server --version | grep -qF v2.9.10; then
    expect 0 '2 passed' replay "$root/adapters/nats/findings" --node executables/nats.server
    cp -R "$root/adapters/nats/findings" . # The other entries name these scenarios.
    for signature in election-safety/leads-without-votes promise-durable/accepts-unsent-entry; do
        grep -vF $signature "$root/adapters/nats/known.txt" >others.txt
        expect 1 "explain $signature" run --node executables/nats.server --known others.txt --nodes 3 --seeds 1..100 --no-shrink \
            --check "${signature%/*}"
    done
fi

command_exits 0 mvn --quiet -f executables/kafka.pom.xml validate dependency:copy-dependencies -DoutputDirectory=kafka-jars
command_exits 0 micromamba create --quiet --yes --prefix "$work/conda" --override-channels --channel conda-forge \
    nomad=1.11.3 mongodb=8.3.7 pymongo=4.18.2 msgpack-python=1.1 protobuf=6
PATH=$work/conda/bin:$PATH
printf '%s\n' 'cluster 3' 'set option unsynced-node-id 1' 'run 8s' 'put n1 k1 v1' 'run 1s' 'local-get n2 k1' 'local-get n3 k1' 'run 1s' \
    'crash n1' 'restart n1' 'run 1s' >node_id.scn
expect 1 'setting up server node ID failed' replay node_id.scn --node executables/nomad.server
sed -i '/^set option/d' node_id.scn
expect 0 '1 passed' replay node_id.scn --node executables/nomad.server
for example in executables/*.server; do
    expect 0 '1 passed' run --node "$example" --nodes 3 --seed 1 --profile calm --steps 300 --check-determinism
done
finish

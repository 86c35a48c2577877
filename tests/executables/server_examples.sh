#!/bin/sh
# server_examples.sh RAFTSIM - each example of examples/executables runs its real server, which serves requests and repeats exactly.
# suite: full
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 etcd ovsdb-tool java mvn micromamba
cp -R "$root/examples/executables" .

printf '%s\n' 'cluster 3' 'run 2s' 'put n1 k1 v1' 'expect result n1 k1 ok within 1s' 'crash n1' 'restart n1' 'run 2s' 'get n1 k1' \
    'expect result n1 k1 v1 within 1s' >crash.scn
for name in etcd ovsdb; do expect 0 '1 passed' replay crash.scn --node executables/$name.server; done

command_exits 0 mvn --quiet -f executables/kafka.pom.xml dependency:copy-dependencies -DoutputDirectory=kafka-jars
command_exits 0 micromamba create --quiet --yes --prefix "$work/conda" --override-channels --channel conda-forge \
    nomad=1.11.3 mongodb=8.3.7 pymongo=4.18.2
PATH=$work/conda/bin:$PATH
for example in executables/*.server; do
    expect 0 '1 passed' run --node "$example" --nodes 3 --seed 1 --profile calm --steps 300 --check-determinism
done
finish

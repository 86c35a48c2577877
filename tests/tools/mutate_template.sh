#!/bin/sh
# mutate_template.sh RAFTSIM - the generator of mechanical mutants is reproducible, and changes only the logic of the Rust template.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3
tool=$root/tools/benchmarks/mutate_template.py

for list in 1 1.again 2; do
    command_exits 0 "$tool" --list --seed "${list%.again}"
    cut -c 5- out >"$list"
done
cmp -s 1 1.again || fail "a seed gives two orders"
! cmp -s 1 2 || fail "two seeds give one order"
equal "$(sort 1 | cksum)" "$(sort -u 2 | cksum)" "the distinct candidates of another seed"
equal "$(head -n 150 1 | cut -d ' ' -f 1 | sort | uniq -c | xargs)" "50 drop 50 flip 50 off-by-one" "the kinds of the first candidates"
matches 1 '^flip commit_up_to:[0-9]+ while self.commit < index \{ => while self.commit >= index \{$'
matches 1 '^off-by-one commit_up_to:[0-9]+ while self.commit < index \{ => while self.commit <= index \{$'
matches 1 '^off-by-one commit_up_to:[0-9]+ self.commit \+= 1; => self.commit \+= 2;$'
matches 1 '^drop commit_up_to:[0-9]+ self.commit \+= 1;$'
lacks 1 ' status:'
lacks 1 ' entry:'
lacks 1 '//'

command_exits 2 "$tool" --only 100000
command_exits 2 "$tool" --count 0
finish

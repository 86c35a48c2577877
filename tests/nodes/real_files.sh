#!/bin/sh
# real_files.sh RAFTSIM - a campaign warns if a library or a program has a real file open for writing, and about no other file.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq python3
warnings='records("warning") | map(select(.kind == "real-file").text)'

# warns NODE FILE, is_silent NODE - the campaign has an inherited file open, and writes files of its own.
campaign() {
    "$raftsim" run --node "$1" --seeds 1..4 --steps 50 -j 2 --warnings-as-errors --check-determinism --junit junit.xml --format json \
        >out 2>err 7>inherited || fail "the campaign of $1 fails"
}
warns() { campaign "$1" && holds "$warnings | length == 1 and (.[0] | contains(\"/$2 open for writing\"))"; }
is_silent() { campaign "$1" && holds "$warnings == []"; }

# ---- a library ----

edit "$root/sdk/c/template/node.c" node.c '1i #include <stdio.h>' \
    's/^    (void)id;/    static FILE *file; if (file == NULL) file = fopen(getenv("FILE"), getenv("MODE"));/'
library node.c node.so -O0 -I"$root/sdk/c/include"
export FILE=state MODE=w
warns ./node.so state
MODE=r
is_silent ./node.so
MODE=a
for FILE in /dev/null /dev/stderr counters.profraw; do is_silent ./node.so; done

# ---- a program that a script has started ----

edit "$root/sdk/python/template/node.py" node.py 's/^import raftsim$/&; import os; file = open(os.environ["FILE"], "a")/'
printf '%s\n' '#!/bin/sh' "PYTHONDONTWRITEBYTECODE=1 PYTHONPATH='$root/sdk/python' python3 node.py 2>>program.log" 'exit' >program
chmod +x program
FILE=state
warns ./program state
FILE=program.log
is_silent ./program
finish

#!/bin/sh
# fmt.sh RAFTSIM - `fmt` prints, checks and rewrites the canonical form of scenarios.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

mkdir tidy
printf 'mode manual\ntimeout n1\n' >tidy/good.scn
printf '\n\nmode   manual\n\n\nheal#end\n' >untidy.scn
exits 0 fmt untidy.scn
printf 'mode manual\n\nheal  # end\n' | diff - out || fail "the canonical form"
expect 1 "untidy.scn" fmt --check untidy.scn tidy
equal "$(wc -l <out)" 1 "the files that --check lists"

cp untidy.scn "$(printf 'red\033[31m.scn')"
exits 1 fmt --check red*.scn
lacks out "$(printf '\033')"

chmod 600 untidy.scn
expect 0 "untidy.scn" fmt -w untidy.scn tidy
exits 0 fmt --check untidy.scn tidy
equal "$(stat -c %a untidy.scn)" 600 "the permissions after fmt -w"

printf 'mode   manual\n' >target.scn
ln -s target.scn link.scn
expect 0 "link.scn" fmt -w link.scn
[ -L link.scn ] || fail "fmt -w replaces the link"
exits 0 fmt --check target.scn

# A file with former names opens, and -w renames them. The command line knows only the present ones.
cat >old.scn <<'END'
set dice 7
set beyond-promise on
faults loss 1% damage 10%
crash n1
damage n1 vote                 # damage
calm core {n2 n3} handover n2  # calm
END
cat >new.scn <<'END'
set node-seed 7
set excess-corruption on
faults loss 1% corrupt 10%
crash n1
corrupt n1 vote                      # damage
liveness quorum {n2 n3} transfer n2  # calm
END
exits 0 fmt --check new.scn
expect 1 "old.scn" fmt --check old.scn
expect 0 "old.scn" fmt -w old.scn
diff new.scn old.scn || fail "the current names"
expect_json 0 'records("summary")[0].set == {"node-seed": 7, "excess-corruption": 0}' \
    run --seed 1 --set node-seed=7 --set excess-corruption=off
rejects "dice" run --seed 1 --set dice=7

printf 'timout n1\n' >wrong.scn
expect 2 "wrong.scn:1:1:" fmt -w wrong.scn
expect 2 "--write and --check cannot be combined" fmt -w --check untidy.scn
expect 2 "needs a file" fmt
finish

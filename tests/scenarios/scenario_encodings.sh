#!/bin/sh
# scenario_encodings.sh RAFTSIM - a scenario plays in the forms in which editors save text, or a message names the cause.
# also: sanitizers
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq iconv

# save FORMAT FILE
# shellcheck disable=SC2059 # The format holds the octal escapes.
save() { printf "$1" >"$2"; }
text='title "Café"\nmode manual\ntimeout n1\nsettle\nexpect leader n1\n'
with_line_ends() { awk -v ORS="$1" 1 plain.scn; }

save "$text" plain.scn
save "\357\273\277$text" mark.scn
with_line_ends '\r\n' >windows.scn
{ printf '\357\273\277'; with_line_ends '\r\n'; } >notepad.scn
with_line_ends '\r' >mac.scn
with_line_ends '\r\r\n' >twice.scn
with_line_ends '\t \n' >blanks.scn
save '\t\ttimeout\tn1\t\nsettle\nexpect\t leader  n1' tabs-and-no-end.scn
# A kept test may have copied such bytes from a node's message.
save 'title "Caf\351"\nnode raft\nheal\nexpect no violation\n' stored.scn
for file in UPPER.SCN plain.txt plain; do cp plain.scn $file; done
for file in *.scn UPPER.SCN plain.txt plain; do expect 0 "pass  $file: " replay "$file"; done
expect_json 0 'summary.files == 10' replay .
exits 0 fmt -w mark.scn mac.scn notepad.scn UPPER.SCN
for file in mark.scn mac.scn notepad.scn; do cmp "$file" plain.scn || fail "fmt -w $file"; done

# Files that can be read only once.
"$raftsim" replay /dev/stdin <plain >out || fail "replay of a redirected file"
has out "pass  /dev/stdin: "
with_line_ends '\n' | "$raftsim" replay /dev/stdin >out || fail "replay of a pipe"
has out "pass  /dev/stdin: "
with_line_ends '\n' | "$raftsim" fmt --check /dev/stdin || fail "fmt --check of a pipe"
mkfifo pipe.scn
start cp plain pipe.scn
expect 0 "pass  pipe.scn: " replay pipe.scn
ends_with 0

# Any other file gets the same message, whatever its kind.
for encoding in ISO-8859-1 UTF-16 UTF-16LE UTF-16BE UTF-32; do
    iconv -f UTF-8 -t $encoding plain | tee other.scn >other.server
    for command in 'replay other.scn' 'fmt other.scn' 'run --node other.server' 'run --known other.scn' \
        'run --continue other.scn' 'merge other.scn'; do
        # shellcheck disable=SC2086 # The command has several words.
        expect 2 "line 1 is not text in UTF-8; save the file in that encoding" $command
    done
done

# wrong FORMAT MESSAGE
wrong() {
    save "$1" wrong.txt
    expect 2 "wrong.txt:$2" replay wrong.txt
}
wrong 'timeout\302\240n1\n' "1:8: the character U+00A0 is not valid here"
wrong 'heal\342\200\213\n' "1:5: the character U+200B"
wrong 'propose n1 \342\200\234x=1\342\200\235\n' '1:12: the character U+201C'
wrong 'cut n1 \342\200\223 n2\n' "1:8: the character U+2013"
wrong 'cluster 3\342\200\2467\n' "1:10: the character U+2026"
wrong 'heal\r\npropose n1 \223x=1\224\n' ' line 2 is not text in UTF-8'
wrong 'heal\nheal\000\nexpect no violation\n' " line 2 is not text in UTF-8"
wrong 'heal\nheal\001\n' "2:5: a control character"
wrong 'mode manual\rheal\rtimout n1\r' "3:1: 'timout'"
prints "did you mean 'timeout'?"
: >empty.scn
expect 2 "empty.scn: the file is empty" replay empty.scn

# A byte order mark and characters of several bytes do not move the caret.
wrong '\357\273\277title "\303\244\303\266" x\n' '1:14: '
equal "$(sed -n 3p err)" "               ^" "the caret"
finish

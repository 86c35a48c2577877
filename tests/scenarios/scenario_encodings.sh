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
save 'title "Caf\351"\nheal\n' latin-1.scn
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

for encoding in UTF-16 UTF-16LE UTF-16BE UTF-32; do
    iconv -f UTF-8 -t $encoding plain >wide.scn
    expect 2 "wide.scn: the file is text in UTF-16; save it as UTF-8" replay wide.scn
done

# wrong FORMAT MESSAGE
wrong() {
    save "$1" wrong.txt
    expect 2 "wrong.txt:$2" replay wrong.txt
}
wrong 'timeout\302\240n1\n' "1:8: a non-ASCII space"
wrong 'timeout\240n1\n' "1:8: a non-ASCII space"
wrong 'heal\342\200\213\n' "1:5: a non-ASCII space"
wrong 'propose n1 \342\200\234x=1\342\200\235\n' '1:12: a typographic quotation mark; expected "'
wrong 'propose n1 \223x=1\224\n' '1:12: a typographic quotation mark; expected "'
wrong 'cut n1 \342\200\223 n2\n' "1:8: a typographic dash; expected - or --"
wrong 'deliver n1 \342\206\222 n2\n' "1:12: a typographic arrow; expected ->"
wrong 'cluster 3\342\200\2467\n' "1:10: a typographic ellipsis; expected .."
wrong 'heal\nheal\000\n' "2:5: a control character"
wrong '\000\000\000\000' "1:1: a control character"
wrong 'mode manual\rheal\rtimout n1\r' "3:1: 'timout'"
prints "did you mean 'timeout'?"
: >empty.scn
expect 2 "empty.scn: the file is empty" replay empty.scn

# A byte order mark and characters of several bytes do not move the caret.
wrong '\357\273\277title "\303\244\303\266" x\n' '1:14: '
equal "$(sed -n 3p err)" "               ^" "the caret"
finish

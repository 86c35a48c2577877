#!/bin/sh
# docs_links.sh RAFTSIM - every relative link in the Markdown pages leads to a file and to a heading, and the check notices a broken one.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

links() { command_exits "$1" python3 -B "$root/tests/docs/links.py" ${2:+"$2"}; }

links 0
cat out

mkdir directory
cat >directory/README.md <<'END'
# The `--set` option, again
## Twice
## Twice
```
# Only a comment
```
END
cat >good.md <<'END'
# Top
[a](#top) [b](directory/README.md#the---set-option-again) [c](directory#twice-1) [d](https://example.org/none) `[e](code)`
```
[f](in-a-block)
```
END
links 0 good.md
prints "3 links"

printf '%s\n' '[a](good.md)' '[a](none.md)' '![a](none.png)' '[a](#none)' '[a](directory/README.md#only-a-comment)' \
    '[a](directory#twice-2)' '[a]: none.md' '<img src="none.png">' >bad.md
links 1 bad.md
prints "bad.md:2: none.md: no such file" "bad.md:4: #none: no such heading" "8 links, 7 broken"
finish

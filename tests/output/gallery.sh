#!/bin/sh
# gallery.sh RAFTSIM - `report` turns a directory of scenarios into pages whose links all resolve.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# scenario FILE TITLE
scenario() {
    mkdir -p "$(dirname "$1")"
    printf 'title "%s"\ncluster 3\nmode manual\n\ntimeout n1\nsettle\nexpect leader n1\n' "$2" >"$1"
}
scenario "source/late/a.scn" "The last one"
scenario "source/late/a-safe.scn" "Its variant"
scenario "source/early/b & c#1.scn" "The second one"
scenario "source/early/z.scn" "The first one <of all>"
scenario "source/index.scn" "In no group"
printf '%s\n' '. What it is all about.' 'early They come first.' 'early/z.scn' >source/gallery.txt

expect 0 'site/index.html: 5 ' report source/ -o site
has site/index.html 'They come first.'
equal "$(grep -c '320 120.*class="leads" d="M' site/index.html)" 5 "the pictures with a leader"
equal "$(sed -n 's/.*<strong>\(.*\)<\/strong>.*/\1/p' site/index.html | tr '\n' ';')" \
    'The first one &#60;of all&#62;;The second one;In no group;The last one;Its variant;' "the order of the titles"

find site -name '*.html' | while read -r page; do
    sed -n '/<script/q; s/.*href="\([^"#:]*\)".*/\1/p' "$page" | sed 's/%20/ /g; s/%26/\&/g; s/%23/#/g' | while read -r link; do
        [ -f "$(dirname "$page")/$link" ] || fail "$page links to $link"
    done
done
has site/early/z.html 'rel="next" href="../early/b%20%26%20c%231.html"'

expect 2 'needs --output' report source
expect 2 'supports only --format html' report source -o site --format mermaid
: >file
expect 5 'Not a directory' report source -o file/site
finish

#!/bin/sh
# docs_site.sh RAFTSIM - the site has every page and the generated reference, its links resolve, and it needs no network.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require mkdocs jq node

links() { command_exits "$1" python3 -B "$root/tests/docs/site_links.py" "$2"; }

command_exits 0 "$root/tools/site/site.py" "$raftsim" site
links 0 site
cat out

PYTHONPATH=$root/tests/docs python3 -B -c 'from markdown import ROOT, all_pages
for page in all_pages(ROOT): print(page.relative_to(ROOT))' >pages
has pages docs/guide/1-install.md
sed 's/README\.md$/index.md/; s/md$/html/' pages | while read -r page; do
    [ "$page" = index.html ] || has site/index.html "href=\"$page\""
done
has site/source/include/raftsim/host.h.html "HOST_VERSION"
has site/adapters/tables/bugs.html "reproduce/stale_commit.go.html"
for text in --keep-going election-timeout HOST_FRESH_IDS scenario_text too-few-copies "Usual causes in an adapter"; do
    jq -e --arg text "$text" 'any(.docs[]; (.location | startswith("docs/generated/")) and (.title + .text | contains($text)))' \
        site/search/search_index.json >/dev/null || fail "the search does not find '$text' in the generated reference"
done

# finds QUERY TITLE - one of the first five results has that title, which names its page.
finds() {
    { cat site/search.js && echo 'for (const s of search(require("./site/search/search_index.json").docs, process.env.QUERY)) console.log(s.title);'; } |
        QUERY=$1 node - | head -n 5 >titles
    has titles "$2"
}
finds --base "Campaigns and CI: Comparing with a base"
finds "--keep-going shard" "Campaigns and CI: Many machines"
finds hosted:P07 "Known findings"

# MkDocs would delete the files of another directory.
mkdir other
echo '<a href="none.html">[a](b)</a> <a href="#none"></a> <script src="https://example.org/a.js"></script>' >other/index.html
command_exits 1 "$root/tools/site/site.py" "$raftsim" other
prints "other is neither empty nor an earlier site"
links 1 other
prints "none.html: no such file" "#none: no such heading" "a.js: needs a network" "unrendered Markdown: ](b)"
finish

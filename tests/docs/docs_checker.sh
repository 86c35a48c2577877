#!/bin/sh
# docs_checker.sh RAFTSIM - docs.sh fails for a page that shows a wrong exit status or wrong output, and --rewrite updates the output.
# shellcheck disable=SC2016 # The pages contain "$" and backquotes.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

page() { printf '%s\n' 'Some text.' '```console' "$@" '```' 'More text.'; }
check() {
    code=$1
    shift
    command_exits "$code" "$root/tests/docs/docs.sh" "$raftsim" "$@"
}
# passes LINE... and fails REASON LINE... - the lines are the block of a page.
passes() {
    page "$@" >page.md
    check 0 page.md
}
fails() {
    reason=$1
    shift
    page "$@" >page.md
    check 1 page.md
    prints "$reason"
}

passes '$ true' '$ false' '[exit status 1]' '$ echo error >&2' 'error' '$ seq 5' '1' '...' '4' '...' '$ seq 2 |' '  tail -n 1' '2' \
    '$ mkdir a && cd a' '$ basename "$PWD"' 'a' '$ echo "done in 1.5 s"' 'done in 20.1 s' '$ printf "a\nb\na\nc\n"' '...' 'a' 'c'
passes '$ echo "9487 of 20000 seeds, 315/s, 33 s left" >&2; echo done' 'done'

fails "page.md:3: false: exit status 1" '$ false'
fails "exit status 127" '$ no-such-command' '...'
fails "exit status 0" '$ true' '[exit status 1]'
fails "exit status 1" '$ false | cat'
fails "exit status 2" '$ raftsim run --no-such-option' '...'
# A page for users has no checkout.
fails "exit status 127" '$ build/raftsim --version' '...'
fails "exit status 1" '$ xdg-open none.html'
fails "the shell exited" '$ exit 0' '$ true'
fails "differs" '$ echo unexpected'
fails "differs" '$ echo unexpected >&2'
fails "differs" '$ true' 'missing'
fails "differs" '$ seq 3' '1' '2'
fails "differs" '$ seq 3' '2' '3'
fails "differs" '$ seq 3' '...' '3' '...' '1' '...'
fails "differs" '$ echo "1.5 s of virtual time"' '2.5 s of virtual time'
fails "does not start with a command" 'false'

# No command escapes the test by its form, and scenarios must pass.
for text in '```\n$ false\n```' '- item\n  ```sh\n  $ false\n  ```' '    $ true' 'No commands.' '```scn a.scn\nexpect leader n1\n```' \
    '```scn a.scn\nmode   manual\n```'; do
    printf '%b\n' "$text" >page.md
    check 1 page.md
done
check 1 none.md

# rewrites OUTPUT OLD NEW - for a command that prints OUTPUT, the shown lines OLD become NEW. All are formats for printf.
rewrites() {
    page "\$ printf '$1'" "$(printf '%b' "$2")" '$ echo last' 'last' >page.md
    page "\$ printf '$1'" "$(printf '%b' "$3")" '$ echo last' 'last' >expected.md
    check 0 --rewrite page.md
    diff expected.md page.md || fail "rewriting '$2'"
    check 0 page.md
}
rewrites 'new\nlines\n' 'old' 'new\nlines'
rewrites 'a\n7 runs passed\nin 1.0 s\nb\n' '...\n5 runs passed\nin 9.9 s\n...' '...\n7 runs passed\nin 9.9 s\n...'
rewrites 'a\nthe shrunk scenario is x.scn\nnew line\nrun it again\nb\n' '...\nthe short story is x.scn\nplay it again\n...' \
    '...\nthe shrunk scenario is x.scn\nnew line\nrun it again\n...'
rewrites 'first\na\nb\n0 failed\n' 'old head\n...\nevery check held' 'first\n...\n0 failed'
rewrites 'a\nb\n' '...\nremoved line\n...' 'a\nb'
rewrites 'error at step 5\n2\n3\n4\nthe error\n' 'an error\n...' 'error at step 5\n...'

# A wrong exit status is never written into the page.
page '$ no-such-command' 'output' >page.md
cp page.md before.md
check 1 --rewrite page.md
cmp before.md page.md || fail "--rewrite accepts a failing command"
finish

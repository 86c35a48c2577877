#!/bin/sh
# docs_words.sh RAFTSIM - every Markdown page stays within its budget of words, and the check notices each way to exceed the total.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

python3 -B "$root/tests/docs/words.py" || fail "the manual does not fit its budgets"

# words CODE TEXT BUDGET... - with these lines as the budgets of the tree below, the check exits with the code and prints the text.
words() {
    code=$1 text=$2
    shift 2
    printf '%s\n' "$@" >tree/tests/docs/budgets.txt
    command_exits "$code" python3 -B "$root/tests/docs/words.py" tree
    prints "$text"
}
mkdir -p tree/tests/docs tree/released
echo 'not counted' | tee tree/CHANGELOG.md >tree/released/old.md
echo 'one two' >tree/page.md
printf '%s\n' 'one two' '| three |four|five|' '|---|--:|---|' '```' '| eight |' '```' >tree/README.md

words 0 "2 pages, 12 words" "10 README.md" "2 page.md"
words 1 "README.md: 10 words, but its budget is 9" "9 README.md" "2 page.md"
words 1 "page.md: 2 words, but no budget" "10 README.md"
words 1 "gone.md: has a budget, but does not exist" "10 README.md" "2 page.md" "1 gone.md"
words 0 "budgets of 50000" "700 README.md" "49300 page.md"
words 1 "add up to more than 50000" "700 README.md" "49301 page.md"
words 1 "README.md is above 700" "701 README.md" "2 page.md"
words 1 "budgets.txt:3: expected" "10 README.md" "2 page.md" "3 page.md"
finish

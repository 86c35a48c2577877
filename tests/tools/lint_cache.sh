#!/bin/sh
# lint_cache.sh RAFTSIM - a linter runs again exactly if its command or one of its inputs has changed, or if it has not passed.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
export LINT_CACHE="$work/my cache"

# This linter says that it runs, and rejects the word "bad".
printf '#!/bin/sh\necho runs\n! grep -qs bad file.c used.h\n' >linter && chmod +x linter
echo '#include "used.h"' >file.c
touch used.h unused.h

# lint CODE OUTPUT SUBJECT [FLAG]
lint() {
    command_exits "$1" "$root/tools/ci/lint_c_file.sh" ./linter --checks= file.c "${4:--O1}"
    equal "$(cat out)" "$2" "$3"
}
lint 0 runs "the first time"
touch file.c && echo '// A comment.' >unused.h
lint 0 '' "the same contents"
lint 0 runs "another flag" -O2
echo '// bad' >used.h
lint 1 runs "a changed header"
lint 1 runs "a failure"
: >used.h
lint 0 '' "the earlier contents"
for LINT_CACHE in '' "$work/file.c/not a directory"; do
    lint 0 runs "the cache '$LINT_CACHE'"
    lint 0 runs "the cache '$LINT_CACHE' again"
done
LINT_CACHE=$work/cache
rm used.h
lint 0 runs "unknown inputs"
lint 0 runs "unknown inputs again"
finish

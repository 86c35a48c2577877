#!/bin/sh
# file_cases.sh RAFTSIM - the files and mappings of a node or a state machine with threads behave as on Linux, also in crashes.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/file_cases/cases.sh
. "$root/tests/threads/file_cases/cases.sh"

${CC:-cc} -w -DAS_PROGRAM "$nodes/file_cases.c" -o program
library "$nodes/file_cases.c" node.so -O0
check_files program ./node.so
check_system_calls program ./node.so
compare_with_file ./node.so failed_disk_syncs

library "$nodes/mapped_store.c" store.so
for undone in 0 1 2 3; do
    printf '%s\n' 'cluster 1' 'mode manual' 'timeout n1' settle 'propose n1 "a x 9000"' 'propose n1 "b y 9000"' settle 'crash n1' \
        "interrupt n1 store kill undo $undone" 'restart n1' 'timeout n1' settle >kill.scn
    exits 0 replay kill.scn --machine ./store.so
done
finish

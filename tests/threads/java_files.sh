#!/bin/sh
# java_files.sh RAFTSIM - the files and mappings of a Java node with threads behave as on Linux, also in crashes.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/file_cases/cases.sh
. "$root/tests/threads/file_cases/cases.sh"
use_java_threads
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac -sourcepath "$root/sdk/java/src/main/java" "$nodes/FileCases.java"
arguments="-XX:TieredStopAtLevel=1 -Dpage=$(getconf PAGESIZE) -cp '$work/target/classes' FileCases"
printf '#!/bin/sh\nexec "%s" %s\n' "$threads_sdk/java.sh" "$arguments" >node.sh
printf '#!/bin/sh\nexec "%s" %s plain\n' "$jdk/bin/java" "$arguments" >program
chmod +x node.sh program
check_files program ./node.sh
finish

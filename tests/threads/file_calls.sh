#!/bin/sh
# file_calls.sh RAFTSIM - the C library's file calls give a node with threads the same results as the real kernel, also through their
# 64-bit and fortified aliases.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"

${CC:-cc} -c -fPIC -w -O0 "$nodes/posix_files.c" -o plain.o
behaves_as_on_linux plain "${CC:-cc}" plain.o -pthread
${CC:-cc} -c -fPIC -w -O1 -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 -D_FILE_OFFSET_BITS=64 "$nodes/posix_files.c" -o fortified.o
behaves_as_on_linux fortified "${CC:-cc}" fortified.o -pthread
finish

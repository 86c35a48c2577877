#!/bin/sh
# lint_c_file.sh CLANG_TIDY CHECKS FILE FLAG... - checks a file that is compiled with these flags, unless neither it nor any of its
# headers has changed since it passed.
set -eu
tidy=$1 checks=$2 file=$3
shift 3
cc -M "$@" "$file" 2>/dev/null | tr -s ' \134' '\n' | sed 1d |
    "$(dirname "$0")/cached.sh" "$tidy" --quiet "$checks" "$file" -- "$@" -Xclang -analyzer-config -Xclang mode=shallow

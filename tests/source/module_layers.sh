#!/bin/sh
# module_layers.sh ROOT MODULE - calls inside a module go down: each file includes its own header and headers
# of the layers below its own, and a header declares only functions that its own file defines. The file
# MODULE/layers has one layer a line, from the bottom to the top; files of one line do not see each other. A name may have a *.
# The files of a line that begins with NAME: share the header NAME.h, and must not call each other either.
# shellcheck disable=SC2035 # awk compares the bare names
set -eu
cd "$1"
folder=$2
folders=$(grep "^$folder\>" sim/layers)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# flatten - copies the sources into one directory, because the layers of a module span its directories.
# shellcheck disable=SC2086 # The directories are words.
flatten() {
    rm -rf "$work/copy"
    mkdir "$work/copy"
    find $folders -name tests -prune -o '(' -name layers -o -name '*.[ch]' ')' -exec cp -t "$work/copy" {} +
}

# Prints the faults of the files in the folder $1, one a line. A single awk reads all files, headers
# first: the test starts few processes.
judge() {
    (cd "$1" && awk '
        FILENAME == "layers" {
            shared = sub(/:$/, "", $1) ? $1 : ""
            for (i = 1; i <= NF; i++) {
                for (j = 2; j < ARGC; j++) {
                    noun = substr(ARGV[j], 1, length(ARGV[j]) - 2)
                    pattern = $i
                    sub(/\*/, ".*", pattern)
                    if (noun !~ "^" pattern "$" || (noun in layer && noun != $i)) continue
                    layer[noun] = FNR
                    header[noun] = shared != "" ? shared : noun
                }
            }
            next
        }
        FNR == 1 {
            noun = FILENAME
            sub(/\.[ch]$/, "", noun)
            if (!(noun in layer)) print FILENAME ": in no layer"
        }
        /^#include "/ {
            split($2, quoted, "\"")
            other = quoted[2]
            gsub(/.*\/|\.h$/, "", other)
            if (other in layer && other != header[noun] && layer[other] >= layer[noun])
                print FILENAME ": includes " other ".h, which is not below it"
        }
        /^extern .*\(/ && FILENAME ~ /\.c$/ { print FILENAME ": declares a function of another file" }
        header[noun] != noun && !/^ *\/?\*/ {
            for (rest = $0; match(rest, /[a-z_0-9]+\(/); rest = substr(rest, RSTART + RLENGTH))
                called[noun, substr(rest, RSTART, RLENGTH - 1)] = 1
        }
        { sub(/^\[\[[a-z]+\]\] /, ""); sub(/^__attribute__\(\([a-z]+\)\) /, "") }
        # A line that begins a function: a type, the name, a parenthesis.
        /^[a-z][a-z_0-9 *]*[ *][a-z_][a-z_0-9]*\(/ && !/^static/ {
            name = $0
            sub(/\(.*/, "", name)
            sub(/.*[ *]/, "", name)
            if (FILENAME ~ /\.h$/) declared[name] = noun
            else defined[name] = noun
        }
        END {
            for (name in declared)
                if (header[defined[name]] != declared[name])
                    print declared[name] ".h: declares " name ", which is defined elsewhere"
            for (call in called) {
                split(call, part, SUBSEP)
                owner = defined[part[2]]
                if (owner != part[1] && header[owner] == header[part[1]])
                    print part[1] ".c: calls " part[2] ", which is not below it"
            }
        }' layers *.h *.c)
}

flatten
found=$(judge "$work/copy")
[ -z "$found" ] || { echo "FAILED:"; echo "$found"; exit 1; }

# The test can fail: each of these edits of a copy is found.
breaks() { # FILE LINE EXPECTED
    flatten
    echo "$2" >>"$work/copy/$1"
    judge "$work/copy" | grep -q "$3" || { echo "FAILED: not found: $3"; exit 1; }
}
bottom=$(head -1 "$folder/layers" | cut -d' ' -f1) top=$(tail -1 "$folder/layers" | cut -d' ' -f1)
side=$(grep -v : "$folder/layers" | grep -v '\*' | grep ' ' | tail -1)
left=$(echo "$side" | cut -d' ' -f1) right=$(echo "$side" | cut -d' ' -f2)
breaks "$bottom.h" "#include \"$top.h\"" "$bottom.h: includes $top.h"
breaks "$left.c" "#include \"$right.h\"" "$left.c: includes $right.h"
breaks "$left.h" '[[nodiscard]] bool nowhere(void);' "$left.h: declares nowhere"
breaks "$left.c" 'extern void elsewhere(void);' "$left.c: declares a function"
caller=$(sed -n 's/^[a-z_]*: \([a-z_]*\) .*/\1/p' "$folder/layers") callee=$(sed -n 's/^[a-z_]*: .* //p' "$folder/layers")
if [ -n "$caller" ]; then
    name=$(sed -n 's/^void \([a-z_]*\)(.*/\1/p' "$work/copy/$callee.c" | head -1)
    breaks "$caller.c" "    $name(k, o);" "$caller.c: calls $name"
fi
breaks a_new_file.c '' 'a_new_file.c: in no layer'
echo "no call goes up in $folder"

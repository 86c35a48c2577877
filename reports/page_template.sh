#!/bin/sh
# page_template.sh OUTPUT PAGE FILE... - the page with its styles (*.css) and scripts (*.js) in place of the lines that
# name them, as an array of C, which has the name of OUTPUT.
set -eu
output=$1 page=$2 styles='' scripts=''
name=$(basename "$output" .c)
shift 2
for file; do
    case $file in
    *.css) styles="$styles $file" ;;
    *) scripts="$scripts $file" ;;
    esac
done
{
    printf '%s\n' '/* Made by page_template.sh. */' '#include "reports/page_template.h"' '' "const char ${name}[] = {"
    # shellcheck disable=SC2086 # the files are words
    {
        sed '/@style@/,$d' "$page"
        cat $styles
        sed '1,/@style@/d; /@script@/,$d' "$page"
        [ -z "$scripts" ] || cat $scripts
        sed '1,/@script@/d' "$page"
    } | od -An -v -t o1 | sed "s/[0-7][0-7]*/'\\\\&',/g"
    echo '0};'
} >"$output"

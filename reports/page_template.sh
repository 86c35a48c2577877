#!/bin/sh
# page_template.sh PAGE FILE... - prints the page with its styles (*.css) and scripts (*.js) in place of the lines that name them.
set -eu
page=$1
shift
sed '/@style@/,$d' "$page"
for file; do case $file in *.css) cat "$file" ;; esac; done
sed '1,/@style@/d; /@script@/,$d' "$page"
for file; do case $file in *.css) ;; *) cat "$file" ;; esac; done
sed '1,/@script@/d' "$page"

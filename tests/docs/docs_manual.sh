#!/bin/sh
# docs_manual.sh RAFTSIM - the commands in all Markdown pages that no other test covers exit and print as the page shows.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require patch

check_pages manual
finish

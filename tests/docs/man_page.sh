#!/bin/sh
# man_page.sh RAFTSIM - the man page that the build has generated next to the program formats without warnings, and has the options.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require groff
manual=$(dirname "$raftsim")/sim/app/manual/raftsim.1

! grep -E '@[A-Za-z_]+@' "$manual" || fail "the manual has a placeholder"
command_exits 0 groff -man -ww -Tutf8 -P-cbou -rLL=100n "$manual"
is_empty err
prints 'raftsim run [OPTION]' '--profile NAME' '-j, --jobs N' 'EXIT STATUS' 'raftsim replay scenarios -j 2'
prints "$("$raftsim" --version | cut -d ' ' -f 1,2)"
finish

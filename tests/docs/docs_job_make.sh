#!/bin/sh
# docs_job_make.sh RAFTSIM - the guide's job for pull requests works with Make, which prints its commands.
# suite: all
# shellcheck source=tests/docs/lib.sh
. "$(dirname "$0")/lib.sh"
require git make

use_table c
judges_project c

# The next change does not add that bug, so it passes.
pull_request 0 apply_patch c_stale_vote_reordered
prints "seeds 100..149" " 0 new, 0 undecided, 0 fixed, "
finish

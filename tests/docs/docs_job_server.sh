#!/bin/sh
# docs_job_server.sh RAFTSIM - the test command and the workflow of the server template fail for a bug, and pass a harmless change.
# suite: full
# shellcheck source=tests/docs/lib.sh
. "$(dirname "$0")/lib.sh"
require git python3

exits 0 new-node server mine
cd mine || exit 1
sed -n '/name: Run the campaign/,/- uses:/{//!p}' .github/workflows/raftsim.yml | sed 1d >"$work/job.sh"
BUILD=true NODE_FILE=sample.server
export TIME=10s

pull_request 0 sed -i 's/HEARTBEAT_S = 0.5, 0.1/HEARTBEAT_S = 0.5, 0.11/' server.py
prints " 0 new, " " passed, 0 failed"
pull_request 1 sed -i 's/\[-self.majority\]/[-1]/' server.py
prints "violation commit-quorum" " 1 new, "
command_exits 1 ./raftsim-test sample.server --nodes 3 --time 10s --no-shrink --check commit-quorum
finish

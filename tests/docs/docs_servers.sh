#!/bin/sh
# docs_servers.sh RAFTSIM - the commands in the guide to servers exit and print as the page shows.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require patch

check_pages servers
finish

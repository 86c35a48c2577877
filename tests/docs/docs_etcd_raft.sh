#!/bin/sh
# docs_etcd_raft.sh RAFTSIM - the commands in the README of the adapter for etcd's raft exit and print as shown.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go

check_pages "$root/adapters/etcd-raft/README.md"
finish

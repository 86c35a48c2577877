#!/bin/sh
# symbols.sh HEADER... - prints the header with which the code of all mutants is compiled. It appends the placeholder
# MUTANTID to each global symbol of the core. The pragma, unlike a macro, leaves the names in assertion messages unchanged.
set -eu
cat <<'END'
extern const char mutant_name_MUTANTID[];
#define NODE_RAFT node_mutant_MUTANTID
#define NODE_RAFT_NAME mutant_name_MUTANTID
#define NODE_RAFT_RULES NODE_IS_MUTANT
#define raftsim_host host_mutant_MUTANTID
#define raft_files_format raft_files_format_MUTANTID
END
sed -nE '/^static/d; s/^([a-z][a-z0-9_ ]*[ *]+)?(raft_[a-z0-9_]+)\(.*/#pragma redefine_extname \2 \2_MUTANTID/p' "$@"

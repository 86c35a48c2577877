#!/bin/sh
# table.sh OUTPUT PATCH... - writes the table of mutants from the heads of their patches.
set -eu
output=$1
shift
rows=''
for patch; do
    is_stepped=true is_hosted=true
    while read -r key value && [ "$key" != --- ]; do
        case $key in
        id:) id=$value ;;
        title:) title=$value ;;
        checks:) checks=$value ;;
        node.h-only:) is_hosted=false ;;
        host.h-only:) is_stepped=false ;;
        esac
    done <"$patch"
    # The hash covers only the part of a patch that is applied, since its head changes no run.
    hash=$(sed -n '/^---/,$p' "$patch" | sha256sum)
    stepped=nullptr hosted=nullptr
    if $is_stepped; then stepped="\"mutant:$id\""; fi
    if $is_hosted; then hosted="\"hosted:$id\""; fi
    rows="$rows
    {\"$id\", \"$title\", \"$checks\", $stepped, $hosted, \"${hash%"${hash#????????}"}\"},"
done
cat >"$output" <<END
#include "node/catalog/mutant.h"

const struct mutant mutant_table[] = {$rows
    {"raft", "the built-in Raft core", "", "raft", "hosted:raft", ""},
};
const size_t mutant_count = $#;
END

#!/bin/sh
# list.sh BUILT - the implementation of `raftsim adapters`. It prints the title, the state and the next command of each adapter.
# It looks for a node in build/adapters below the current directory, and then in the directory BUILT.
set -eu
export LC_ALL=C # The order of the names must not depend on the locale.
adapters=$(realpath "$(dirname "$(realpath "$0")")/..")
# shellcheck source=adapters/scripts/layout.sh
. "$adapters/scripts/layout.sh"

for name in $(adapter_names "$adapters"); do
    printf '%-14s %s\n' "$name" "$(sed -n '1s/^[# ]*//p' "$adapters/$name/README.md" 2>/dev/null)"
    for node in "build/adapters/$name.so" "$1/$name.so" "build/adapters/$name" "$1/$name"; do
        [ -r "$node" ] || continue
        printf '  built; next: raftsim run --node %s\n' "$node"
        continue 2
    done
    packages=$(missing_packages "$adapters/$name")
    echo "  not built${packages:+; missing: $packages}"
    words=$name
    [ -z "$(prefix_variable "$adapters/$name")" ] || words="$name --path PREFIX"
    if [ -x "$adapters/../dev" ]; then echo "  next: ./dev adapter $words"; else echo "  next: raftsim adapters build $words"; fi
done

#!/bin/sh
# server_space.sh RAFTSIM - with space-model=linux, an executable's disk counts blocks. Without it, the disk counts sizes.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
program space "$programs/space.c"

play() {
    printf '%s\n' 'cluster 1' 'set file-errors on' "$2" 'set election-timeout 1s..2s' 'run 1s' 'disk n1 full' 'run 2s' >case.scn
    describe "./space $1" && simulate case.scn
}

while IFS='|' read -r name blocks sizes; do
    play "$name" 'set space-model linux' && has simulated "results: $blocks."
    play "$name" '' && has simulated "results: $sizes."
done <<'END'
holes|2 2 1048576 7 1056768 ENXIO|524288 0 0 2147483648 2147483648 2097152
mapped|4096|0
grow|0 0 4095 ENOSPC ENOSPC|16777216 ENOSPC ENOSPC ENOSPC ENOSPC
reserve|2 12288 0 4096 4096|3 12288 0 12288 ENOSPC
release|ENOSPC 2 8192|ENOSPC 16777216 ENOSPC
END
finish

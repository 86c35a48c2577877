#!/bin/sh
# benchmark.sh - measures the fuzzer on the mutants; tools/benchmark_fuzzer.py does that for any wrong node. Run it in the root of the
# checkout. It needs jq.
#
#   benchmark.sh means FILE...
#       prints the geometric means of the median times in the JSON of `raftsim detect --method mixed,fuzz`
#   benchmark.sh trials SECONDS ROUND MUTANT...
#       gives guided and unguided fuzzing SECONDS of CPU time for each mutant, with the checks that a client could make. After each
#       finding a new trial starts from an empty corpus. Each ROUND has other seeds. It needs the targets of `./dev fuzz`.
#   benchmark.sh table FILE...
#       sums up the lines that `trials` has printed
set -eu

# A mutant that more than half of the trials missed counts with the time of its longest trial. The second row leaves out the mutants
# for which libFuzzer's start-up is most of the time.
means() {
    jq -rs 'def median: .cpu_seconds_median // (.tries | map(.cpu_seconds) | max);
        def mean: map(median | log) | add / length | exp;
        def cell: "\(mean * 10000 | round / 10) ms, \(map(.found) | add) of \(map(.of) | add) trials";
        def row(name): "| \(name) | \(length) | \(map(.mixed) | cell) | \(map(.fuzz) | cell) "
            + "| \((map(.fuzz) | mean) / (map(.mixed) | mean) * 10 | round / 10) |";
        map(select(.type == "detection" and .seen_by == "any" and .node != "raft")) | group_by(.node) | map(INDEX(.method))
        | "| mutants | count | campaign | fuzzer | ratio |", "|---|---:|---|---|---:|", row("all"),
          (map(select(.mixed | median >= 0.02)) | select(length > 0) | row("those that take the campaign 20 ms or more"))' "$@"
}

# library MUTANT - builds the mutant as a user's instrumented library, because the built-in copies have no counters.
library() {
    dir=build-fuzz/benchmark/$1
    [ ! -e "$dir/node.so" ] || [ -n "$(find build-fuzz/fuzz/fuzz_cluster -newer "$dir/node.so")" ] || return 0
    rm -rf "$dir"
    mkdir -p "$dir"
    cp --parents raft/*.c sim/node/node_raft.c "$dir"
    rm "$dir/raft/example.c"
    cat fuzz/mutants/"$1"-*.patch | patch --quiet --strip=1 --directory="$dir"
    sed -i 's/ NODE_HAS_FORMAT |//; s/ | NODE_HAS_FORMAT//' "$dir/sim/node/node_raft.c" # Only built-in nodes may declare it.
    "${CLANG:-clang-19}" -O2 -fsanitize-coverage=inline-8bit-counters,pc-table -shared -fPIC -Wl,-Bsymbolic -fno-semantic-interposition \
        -Iraft -Iinclude -Isim/node -Isim/base -DNODE_RAFT=raftsim_node "-DNODE_RAFT_NAME=\"$1\"" -DRAFT_SECTOR=512 \
        -DRAFT_SEGMENT_MAX=65536 "$dir"/raft/*.c "$dir/sim/node/node_raft.c" sim/node/raft_bytes.c sim/node/node_bytes.c \
        sim/node/disk.c sim/base/text.c -o "$dir/node.so"
}

# trial SECONDS NUMBER MUTANT METHOD - prints the mutant, the method, the number, the outcome, the CPU time and the runs. A crash of the
# node ends a trial without a detection.
trial() {
    checks=$(sed -n 's/^CHECK([A-Z_]*, \("[a-z-]*"\), "[^"]*", CLIENT,.*/--check=\1/p' sim/base/violation_table.h | tr -d '"')
    # shellcheck disable=SC2086 # The checks are words.
    { UBSAN_OPTIONS=symbolize=0 prlimit --cpu="$1" build-fuzz/fuzz/fuzz_cluster -len_control=0 -entropic=0 -print_funcs=0 -seed="$2" \
        -exact_artifact_path=build-fuzz/benchmark/input "--node=build-fuzz/benchmark/$3/node.so" $checks "--$4" || true; } 2>&1 |
        awk -v head="$3 $4 $2" -v checks="$checks" '
            $1 == "raftsim-totals" { runs = $2 + $3; seconds = $5 }
            /deadly signal/ && outcome == "" { outcome = "crashed" }
            $1 ~ /^[a-z-]+:$/ && index(checks, "=" substr($1, 1, length($1) - 1)) { outcome = "detected" }
            { last = $0 }
            END {
                if (runs == "") { print last >"/dev/stderr"; exit 1 }
                print head, outcome == "" ? "missed" : outcome, seconds, runs
            }'
}

trials() {
    budget=$1 round=$2
    shift 2
    for mutant; do
        library "$mutant"
        for method in guided unguided; do
            number=$((round * 10000)) left=$((budget * 1000))
            while [ "$left" -ge 500 ]; do
                number=$((number + 1))
                line=$(trial $(((left + 500) / 1000)) $number "$mutant" $method)
                echo "$line"
                left=$(echo "$line" | awk -v left="$left" '{ printf "%d", left - $5 * 1000 }')
            done
        done
    done
}

table() {
    awk '
        function add(key) { trials[key, $2]++; found[key, $2] += $4 == "detected"; seconds[key, $2] += $5 }
        function cells(key, method) {
            return sprintf(" %d of %d | %.0f | %s |", found[key, method], trials[key, method], seconds[key, method],
                found[key, method] ? sprintf("%.1f", seconds[key, method] / found[key, method]) : "-")
        }
        !($1 in seen) { seen[$1]; order[++count] = $1 }
        { add($1); add("all") }
        END {
            print "| mutant | guided: detected | CPU s | s per detection | unguided: detected | CPU s | s per detection |"
            print "|---|---:|---:|---:|---:|---:|---:|"
            order[++count] = "all"
            for (i = 1; i <= count; i++) print "| " order[i] " |" cells(order[i], "guided") cells(order[i], "unguided")
        }' "$@"
}

case ${1:-} in
means | trials | table) "$@" ;;
*) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" >&2 && exit 2 ;;
esac

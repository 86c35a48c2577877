#!/bin/sh
# benchmark_shrinking.sh RAFTSIM - the runner of the shrinking benchmark, on a node that aborts.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 jq

mkdir -p built/adapters
build_node aborts_at_proposal dies.so
mv dies.so built/adapters
search 100 true --node built/adapters/dies.so
signature=$(query finding.signature)

# rows ROW... - writes the data file, with commas for tabs.
rows() { printf '%s\n' "# A comment." "" "$@" | tr , '\t' >findings.tsv; }
# benchmark CODE ARGUMENT...
benchmark() {
    code=$1
    shift
    command_exits "$code" "$root/tools/benchmarks/benchmark_shrinking.py" --raftsim "$raftsim" --data findings.tsv --built built "$@"
}

rows "dies,$signature" "missing,$signature"
benchmark 0 dies
matches out '^\| dies \| '"$seed"' \| .aborted/SIGABRT/.* \| [0-9,]+ \| [1-9] \| [0-9]+\.[0-9] \| [0-9]+\.[0-9] \| no \|$'
prints "At most 40 statements: 1 of 1. Cut short: 0."

# ---- errors, which leave no summary ----

rows "dies,vote-once/vote-changed" "missing,$signature"
benchmark 1 --seeds 2
prints "dies, vote-once/vote-changed: no seed up to 2 gives it" "missing, $signature: the node does not build"
lacks out "At most"
benchmark 2 other
prints "has no findings of 'other'"
rows "dies,first,$signature"
benchmark 2
prints "findings.tsv:3: expected a node and a signature"

# ---- a stand-in for raftsim, whose results are known ----

cat >stand-in <<'SCRIPT'
#!/bin/sh
# The seed is the length of the shrunk scenario, and 42 gives none. Only the replay of the node `flaky` passes.
if [ "$1" = replay ]; then
    case $4 in *flaky) echo '{"type":"scenario"}' ;; *) echo '{"type":"scenario","signature":"a/b"}' ;; esac
    exit 1
fi
if [ "$4" = --seeds ]; then
    for seed in 40 41 42; do [ "$seed" -lt "${5%..*}" ] || echo "{\"type\":\"finding\",\"signature\":\"a/b\",\"seed\":$seed}"; done
    exit 1
fi
scenario() { printf 'title "#"\ncluster 3\nmode manual\n\n# A comment.\n' && yes 'settle  # A comment.' | head -n "$1"; }
scenario 1500 >"$7"
mkdir "$9" && : >"$9/a.run"
file=null again=null
[ "$5" -eq 42 ] || { scenario "$5" >"$9/a.scn" && file=\"$9/a.scn\"; }
[ "$5" -le 40 ] || again='"raftsim shrink"'
echo "{\"type\":\"finding\",\"signature\":\"a/b\",\"scenario\":$file,\"shrink_again\":$again}"
exit 1
SCRIPT
chmod +x stand-in
touch built/adapters/known built/adapters/flaky
rows known,a/b known,a/b known,a/b flaky,a/b
benchmark 0 --raftsim stand-in known
prints "| 1,500 | 40 |" "| 1,500 | - | - | - | yes |" "At most 40 statements: 1 of 3. Cut short: 2. Medians: 41.0 statements"
benchmark 1 --raftsim stand-in flaky
prints "the shrunk scenario gives no finding instead of a/b"

# ---- the real list names nodes that exist ----

grep -v '^#' "$root/tools/benchmarks/shrinking_findings.tsv" | cut -f 1 | while read -r node; do
    case $node in lab/*) file=sdk/lab/tests/nodes/${node#lab/}.patch ;; *) file=adapters/${node%@*}/build.sh ;; esac
    [ -f "$root/$file" ] || fail "the benchmark needs $file"
done

finish

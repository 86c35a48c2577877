#!/bin/sh
# engine.sh GOLDEN RAFTSIM [ENGINE_WASM] - nothing that decides a run depends on the machine: the digests of the named seeds
# (tests/digests/digests.sh) are the same in WebAssembly, in Node.js and in Chromium. And the page's view of a run
# (session.js) is tested. Exit code 77: skipped.
set -eu
golden=$1 raftsim=$2 wasm=${3:-}
tests=$(dirname "$0")
play=$tests/..
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

skip() { echo "skipped: $*"; exit 77; }

in_node() {
    cat "$play/engine.js" "$tests/compare_digests.js" - >"$work/run.js" <<'END'
const { readFileSync } = require('fs');
const wrong = compareDigests(readFileSync(process.argv[2]), readFileSync(process.argv[3], 'utf8'));
console.log(wrong);
process.exitCode = wrong === '' ? 0 : 1;
END
    node "$work/run.js" "$wasm" "$golden"
    cat "$play/engine.js" "$play/session.js" "$tests/session_test.js" >"$work/session.js"
    node "$work/session.js" "$wasm"
}

# page_engine SCENARIO WASM - extracts the engine of the page for that scenario.
page_engine() {
    "$raftsim" report --play "$1" -o "$1.html" >/dev/null
    sed -n 's/.*id="engine">\([^<]*\)<.*/\1/p' "$1.html" | base64 -d | gunzip >"$2"
}

# A page has the mutants of its scenario, and names any other as missing. Each runs as it does in the program.
mutants_of_pages() {
    printf 'node mutant:C01\nrun 1s\n' >"$work/one.scn"
    page_engine "$work/one.scn" "$work/page.wasm"
    size=$(wc -c <"$work/page.wasm")
    [ "$size" -le $((8 << 20)) ] || { echo "the engine exceeds the 8 MiB that Chromium compiles synchronously"; exit 1; }
    mutants=$("$raftsim" list mutants | grep -o '^mutant:[^ ]*')
    { echo "$mutants" | sed 's/^/# /' && echo 'run 1s'; } >"$work/all.scn"
    page_engine "$work/all.scn" "$work/all.wasm"
    for mutant in $mutants; do
        "$raftsim" run --seed 1 --profile calm --nodes 3..3 --node "$mutant" --no-shrink --out "$work" --format json |
            sed -n "s/.*\"type\":\"summary\".*\"steps\":\([0-9]*\).*\"digest\":\"\([0-9a-f]*\)\".*/1 calm 3..3 $mutant \1 \2/p"
    done >"$work/mutants.golden"
    cat "$play/engine.js" "$tests/compare_digests.js" - >"$work/mutants.js" <<'END'
const assert = require('assert'), { readFileSync } = require('fs');
assert.throws(() => new Engine(readFileSync(process.argv[2])).digest('1 swarm 3..3 mutant:C05'), /this page lacks mutant:C05/);
assert.strictEqual(compareDigests(readFileSync(process.argv[3]), readFileSync(process.argv[4], 'utf8')), '');
END
    node "$work/mutants.js" "$work/page.wasm" "$work/all.wasm" "$work/mutants.golden"
}

in_chromium() {
    {
        echo '<!doctype html><title>digests</title><pre id="result">nothing ran</pre><script>'
        cat "$play/engine.js" "$tests/compare_digests.js"
        printf 'const packed = "%s";\n' "$(base64 -w 0 "$work/page.wasm")"
        # shellcheck disable=SC2016 # JavaScript
        printf 'const golden = `%s`;\n' "$(cat "$golden")"
        cat <<'END'
const bytes = Uint8Array.from(atob(packed), letter => letter.charCodeAt(0));
document.getElementById('result').textContent = 'differences: [' + compareDigests(bytes, golden) + ']';
</script>
END
    } >"$work/page.html"
    "$chromium" --headless --no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking \
        --disable-component-update --disable-sync --user-data-dir="$work/profile" --dump-dom "file://$work/page.html" \
        >"$work/dom" 2>"$work/errors" || { cat "$work/errors"; return 1; }
    grep -q 'differences: \[\]' "$work/dom" || { sed '/<\/pre>/q' "$work/dom"; return 1; }
}

[ -n "$wasm" ] || skip "this build has no engine"
command -v node >/dev/null || skip "node is missing"
chromium=$(command -v chromium || command -v chromium-browser || command -v google-chrome) || skip "chromium is missing"
mutants_of_pages
in_node
in_chromium
echo "the same digests in Node.js and Chromium"

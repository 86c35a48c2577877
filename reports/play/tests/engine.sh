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

# A page has the mutant of its scenario, and names any other as missing.
cut_for_page() {
    printf 'node mutant:C01\nrun 1s\n' >"$work/one.scn"
    "$raftsim" report --play "$work/one.scn" -o "$work/one.html" >/dev/null
    sed -n 's/.*id="engine">\([^<]*\)<.*/\1/p' "$work/one.html" | base64 -d | gunzip >"$work/page.wasm"
    size=$(wc -c <"$work/page.wasm")
    [ "$size" -le $((8 << 20)) ] || { echo "the engine exceeds the 8 MiB that Chromium compiles synchronously"; exit 1; }
    [ "$size" -lt "$(wc -c <"$wasm")" ] || { echo "the page has all mutants"; exit 1; }
    cat "$play/engine.js" - >"$work/cut.js" <<'END'
const assert = require('assert'), engine = new Engine(require('fs').readFileSync(process.argv[2]));
const digest = name => engine.digest(`1 swarm 3..3 ${name}`);
assert.strictEqual(digest('mutant:C01'), new Engine(require('fs').readFileSync(process.argv[3])).digest('1 swarm 3..3 mutant:C01'));
assert.throws(() => digest('mutant:C05'), /this page lacks mutant:C05/);
END
    node "$work/cut.js" "$work/page.wasm" "$wasm"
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
cut_for_page
in_node
in_chromium
echo "the same digests in Node.js and Chromium"

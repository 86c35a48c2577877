#!/bin/sh
# formats.sh RAFTSIM FORMAT - what `raftsim report` writes for a failing run is read by a program that is not ours:
# protoc for perfetto, mermaid-cli for mermaid. Without that program the test is skipped.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
here=$root/reports/tests

# A failing run of each kind, and its shrunk scenario.
runs() {
    for mutant in C01 P01 R01; do
        exits 1 run --node "mutant:$mutant" --nodes 3 --seeds 101..2000 --out "$mutant"
    done
}

# An unknown field is shown by its number.
perfetto() {
    require protoc
    runs
    for run in "$work"/*/*.run "$work"/*/*.scn; do
        exits 0 report "$run" --format perfetto -o "$work/trace"
        protoc --proto_path="$here" --decode=Trace "$here/perfetto.proto" <"$work/trace" >"$work/text" ||
            fail "$run: protoc does not decode the trace"
        ! grep -E '^ *[0-9]+[:{ ]' "$work/text" || fail "$run: unknown fields"
        grep -q 'name: "term 1"' "$work/text" || fail "$run: no term"
    done
}

mermaid() {
    PATH=$here/browser/node_modules/.bin:$PATH
    require mmdc chromium
    browser=$(command -v chromium)
    runs
    echo "{\"executablePath\": \"$browser\", \"args\": [\"--no-sandbox\", \"--disable-gpu\"]}" >"$work/browser.json"
    for run in "$work"/*/*.scn; do
        exits 0 report "$run" --format mermaid -o "$work/run.mmd"
        mmdc --quiet --puppeteerConfigFile "$work/browser.json" --input "$work/run.mmd" --output "$work/run.svg" ||
            fail "$run: mermaid-cli does not read the diagram"
        grep -q 'candidate of term' "$work/run.svg" || fail "$run: the picture has no notes"
        ! grep -q 'Syntax error' "$work/run.svg" || fail "$run: syntax error"
    done
}

case $2 in
perfetto) perfetto ;;
mermaid) mermaid ;;
*) fail "unknown format $2" ;;
esac
finish

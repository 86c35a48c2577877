#!/bin/sh
# lint.sh CLANG_TIDY BUILD [--deep] - runs the linter of each language, from the root of the project; ./dev lint installs them.
# BUILD is a configured build with tests. --deep adds clang's static analyzer, which takes longer than all other checks of C.
# It also adds the tests in C, and the adapters that Go or Rust can check only after compiling a large library.
# .ci/unlinted names the files that are left out, most of them tests and scripts that do not pass it yet.
#
# A linter that has passed runs again only if its tools or the contents of its inputs change (cached.sh). --deep checks everything,
# so the nightly run notices an input that is not listed here.
# shellcheck disable=SC2016,SC2086,SC2317 # inner shells expand their variables; lists are words; the loop at the end calls the functions
set -u
tidy=$1 build=$2 no_analyzer='--checks=-clang-analyzer-*'
cached=$PWD/tools/ci/cached.sh lint_c_file=$PWD/tools/ci/lint_c_file.sh
if [ "${3:-}" = --deep ]; then
    analyzer=--checks= LINT_CACHE='' deep_only='^$'
else
    analyzer=$no_analyzer cache=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/lint
    deep_only='/tests/.*\.c$|^adapters/(dragonboat|etcd-server)/go\.mod|^adapters/.*/Cargo\.toml'
    find "$cache" -mindepth 1 -mtime +30 -delete 2>/dev/null
    LINT_CACHE=$cache/$({
        for tool in "$tidy" shellcheck ruff mypy node cargo-clippy javac; do "$tool" --version; done
        go version
        find .clang-tidy adapters examples fuzz raft reports sdk sim tests -name .clang-tidy | sort | xargs cat
    } 2>&1 | sha256sum | cut -c 1-16)
fi
export LINT_CACHE
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
outside="adapters examples" # The code that users build themselves. Each SDK has its own script, for all but its shell scripts.

# sources PATTERN DIRECTORY... - the files with such names, except the fixtures of earlier releases.
sources() {
    pattern=$1
    shift
    find "$@" '(' -name node_modules -o -name released -o -name target ')' -prune -o -name "$pattern" -print | sort |
        grep -vxFf .ci/unlinted
}

# inputs PATH... - all files at these paths, without the output of builds.
inputs() {
    find "$@" '(' -name node_modules -o -name target -o -name build -o -name __pycache__ -o -name '.*_cache' ')' -prune -o -type f -print
}

# clang_tidy - standard input has a line "CHECKS FILE FLAG..." for each file. The counts of suppressed warnings would bury the findings.
clang_tidy() {
    status=0 errors=$(mktemp -p "$work")
    xargs -r -P "$(nproc)" -L 1 "$lint_c_file" "$tidy" 2>"$errors" || status=1
    grep -vE 'warnings? generated' "$errors"
    return $status
}

# Of the commands that compile a file, one is enough: that with marks, which sees the most code. Each assertion of a test doubles
# the analyzer's paths, and the sanitizers run the one that is taken.
#
# The files of a module are checked as the unit that the build compiles. Only --deep checks each alone, because the analyzer ignores
# included files. That also shows whether each file includes what it uses.
lint_c() {
    (cd "$build" && find . -name '*-unity*.c' -exec grep -H '^#include' {} +) >"$work/units"
    sources '*.c' raft reports sim fuzz examples/server tests/checks/porcupine tests/support | grep -vE "$deep_only" |
        jq --raw-input --raw-output --slurpfile database "$build/compile_commands.json" --arg root "$PWD" --arg analyzer "$analyzer" \
            --arg no_analyzer "$no_analyzer" --rawfile units "$work/units" '("../" + .) as $file | ($root + $file[2:]) as $path
            | [$units | split("\n")[] | select(endswith("<\($path)>")) | split(":")[0][2:]] as $unit
            | [$database[0][] | select(.file | IN($file, $path, $unit[]))] | max_by(.command | contains("RAFT_MARKS"))
            // error("the build lacks \($file)")
            | (.command | sub("^.*? -I"; "-I") | sub(" -MD .*"; "") | split($root) | join("..")) as $flags
            | if $analyzer == $no_analyzer and (.file | IN($unit[])) then "\($no_analyzer),-bugprone-suspicious-include \(.file) \($flags)"
              else "\(if $file | contains("/tests/") then $no_analyzer else $analyzer end) \($file) \($flags)" end' >"$work/commands" &&
        sort -u "$work/commands" | (cd "$build" && clang_tidy)
}

# These files are compiled as a user compiles them.
lint_outside() {
    omitted=examples/server
    if grep -qs RAFT_VERSION_MAJOR /usr/include/raft.h; then
        echo "adapters/libraft is not checked: it does not compile with this version of libraft (.ci/skips)"
        omitted="$omitted|adapters/libraft"
    fi
    for file in $(sources '*.c' $outside | grep -vE "^($omitted)/"); do
        echo "$analyzer $file -Iinclude -Isdk/c/include -I${file%/*}"
    done | clang_tidy
}

# The adapter compiles only with NuRaft's headers. The checks that are off are those of the C++ SDK.
lint_nuraft() {
    [ -n "${NURAFT_PREFIX:-}" ] || { echo "adapters/nuraft is not checked: NURAFT_PREFIX is not set (.ci/skips)"; return 0; }
    checks=-misc-const-correctness,-misc-non-private-member-variables-in-classes,-performance-enum-size,-cert-err58-cpp
    files=$(sources '*.cpp' adapters/nuraft)
    inputs adapters/nuraft include sdk/c/include sdk/cpp/include "$NURAFT_PREFIX/include" |
        "$cached" "$tidy" --quiet --header-filter=adapters/nuraft/ "--checks=$checks,-clang-analyzer-*" $files -- \
            -std=c++23 -Iinclude -Isdk/c/include -Isdk/cpp/include -isystem "$NURAFT_PREFIX/include"
}

lint_javascript() {
    files=$(sources '*.js' reports tools/site/theme $outside)
    { inputs reports/tests/lint $files && inputs reports | grep '\.js$'; } | "$cached" reports/tests/lint/run.sh $files
}

# A script depends on itself, and on every file that any script sources.
lint_shell() {
    { sources '*.sh' .clusterfuzzlite fuzz raft reports sdk sim tests tools $outside && printf '%s\n' dev .ci/run; } >"$work/scripts"
    xargs sed -n 's/^ *# shellcheck source=\([^ ]*\).*/\1/p' <"$work/scripts" | sort -u >"$work/sourced"
    xargs -n 1 -P "$(nproc)" sh -c '{ cat "$1" && echo "$2"; } | "$0" shellcheck -x "$2"' "$cached" "$work/sourced" <"$work/scripts"
}

# Tests need no types.
lint_python() {
    typed=$(sources '*.py' tools sdk/coverage sdk/server $outside) tests=$(sources '*.py' tests)
    ruff check --quiet --no-cache $typed $tests &&
        inputs $typed sdk/python | MYPYPATH=sdk/python:sdk/server/python:sdk/server/decoders MYPY_CACHE_DIR=$work/mypy "$cached" mypy --strict $typed
}

lint_go() {
    unformatted=$(sources '*.go' tests/checks/porcupine $outside | xargs gofmt -l) || return 1
    [ -z "$unformatted" ] || { echo "gofmt would change: $unformatted"; return 1; }
    for module in $(sources go.mod tests/checks/porcupine $outside | grep -vE "$deep_only"); do
        inputs "${module%/*}" sdk/go/raftsim | "$cached" go -C "${module%/*}" vet ./... || return 1
    done
}

lint_rust() {
    for manifest in $(sources Cargo.toml tests/threads $outside); do
        cargo fmt --check --manifest-path "$manifest" || return 1
        if echo "$manifest" | grep -qE "$deep_only"; then continue; fi
        inputs "${manifest%/*}" sdk/rust | CARGO_TARGET_DIR=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/cargo \
            "$cached" cargo clippy --quiet --locked --all-targets --manifest-path "$manifest" -- -D warnings || return 1
    done
    [ -n "$LINT_CACHE" ] || CARGO_TARGET_DIR=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/cargo cargo clippy --quiet --locked --all-targets \
        --manifest-path adapters/openraft/Cargo.toml --no-default-features --features v0-9 -- -D warnings
}

# sdk_inputs DIRECTORY - the files that the script of that SDK reads.
sdk_inputs() {
    inputs "$1" sdk/tests tests/lib.sh include sim/app/cli/commands/command_new_node.c
    case $1 in
    sdk/c | sdk/cpp) inputs sdk/c/include sim/base/common/*.h sim/node/files/*.h ;;
    sdk/java) sources '*.java' adapters ;;
    sdk/lab) inputs sdk/go/raftsim ;;
    esac
}

lint_sdk() {
    ninja -C "$build" --quiet raftsim || return 1
    code=0
    for script in $(sources lint.sh sdk); do
        sdk_inputs "${script%/tests/*}" | CLANG_TIDY=$tidy "$cached" "$script" "$build/raftsim" >"$work/log" 2>&1 ||
            { echo "$script:"; cat "$work/log"; code=1; }
    done
    return $code
}

# Most linters use one processor or wait for downloads, so they run beside clang-tidy.
lint_c >"$work/c.log" 2>&1 &
failed=
for language in outside nuraft javascript shell python go rust sdk; do
    "lint_$language" || failed="$failed $language"
done
wait $! || failed="$failed c"
cat "$work/c.log"
[ -z "$failed" ] || { echo "lint failed:$failed"; exit 1; }

#!/bin/sh
# lint.sh CLANG_TIDY BUILD [--deep] - runs the linter of each language, from the root of the project; ./dev lint installs them.
# BUILD is a configured build with tests. --deep adds clang's static analyzer, which takes longer than all other checks of C.
# .ci/unlinted names the files that are left out, most of them tests and scripts that are older than this check.
# shellcheck disable=SC2086,SC2317 # lists of directories are words; the loop at the end calls the functions
set -u
tidy=$1 build=$2 no_analyzer='--checks=-clang-analyzer-*'
analyzer=$no_analyzer
[ "${3:-}" != --deep ] || analyzer=--checks=
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
outside="adapters examples" # The code that users build themselves. Each SDK has its own script, for all but its shell scripts.

# sources PATTERN DIRECTORY... - the files with such names, except the fixtures of earlier releases.
sources() {
    pattern=$1
    shift
    find "$@" '(' -name node_modules -o -name released -o -name target ')' -prune -o -name "$pattern" -print | grep -vxFf .ci/unlinted
}

# clang_tidy ARGUMENT... - checks the files that standard input names. Its counts of suppressed warnings would bury the findings.
clang_tidy() {
    status=0 errors=$(mktemp -p "$work")
    xargs -r -P "$(nproc)" -I FILE "$tidy" FILE --quiet --extra-arg=-Xclang --extra-arg=-analyzer-config --extra-arg=-Xclang \
        --extra-arg=mode=shallow "$@" 2>"$errors" || status=1
    grep -vE 'warnings? generated' "$errors"
    return $status
}

# clang-tidy checks a file once for each command that compiles it. One is enough: that with marks, which sees the most code.
lint_c() {
    jq 'group_by(.file) | map(max_by(.command | [contains("RAFT_MARKS"), (contains("mutant_symbols") | not)]))' \
        "$build/compile_commands.json" >"$work/compile_commands.json" &&
        sources '*.c' raft reports sim threads fuzz examples/server >"$work/files" || return 1
    code=0
    grep -v /tests/ "$work/files" | clang_tidy -p "$work" "$analyzer" || code=1
    # Each assertion of a test doubles the analyzer's paths, and the sanitizers run the one that is taken.
    grep /tests/ "$work/files" | clang_tidy -p "$work" "$no_analyzer" || code=1
    return $code
}

# These files are compiled as a user compiles them.
lint_outside() {
    code=0
    for directory in $(sources '*.c' $outside | xargs dirname | grep -v '^examples/server' | sort -u); do
        if [ "$directory" = adapters/libraft ] && grep -q RAFT_VERSION_MAJOR /usr/include/raft.h; then
            echo "$directory is not checked: it does not compile with this version of libraft (.ci/skips)"
            continue
        fi
        sources '*.c' "$directory" | clang_tidy "$analyzer" -- -Iinclude -Isdk/c/include "-I$directory" || code=1
    done
    return $code
}

# The adapter compiles only with NuRaft's headers. The checks that are off are those of the C++ SDK.
lint_nuraft() {
    [ -n "${NURAFT_PREFIX:-}" ] || { echo "adapters/nuraft is not checked: NURAFT_PREFIX is not set (.ci/skips)"; return 0; }
    checks=-misc-const-correctness,-misc-non-private-member-variables-in-classes,-performance-enum-size,-cert-err58-cpp
    sources '*.cpp' adapters/nuraft | clang_tidy --header-filter=adapters/nuraft/ "--checks=$checks,-clang-analyzer-*" -- \
        -std=c++17 -Iinclude -Isdk/c/include -Isdk/cpp/include -isystem "$NURAFT_PREFIX/include"
}

lint_javascript() { sources '*.js' reports tools/site/theme $outside | xargs reports/tests/lint/run.sh; }

lint_shell() {
    { sources '*.sh' .clusterfuzzlite fuzz raft reports sdk sim tests tools $outside && echo dev .ci/run; } |
        xargs -n 16 -P "$(nproc)" shellcheck -x
}

# PEP 8 asks for the space in a slice that E203 rejects. Tests need no types.
lint_python() {
    sources '*.py' tests tools $outside | xargs flake8 --max-line-length 140 --extend-ignore E203 &&
        sources '*.py' tools $outside | MYPYPATH=sdk/python xargs mypy --strict --cache-dir "$work/mypy"
}

lint_go() {
    unformatted=$(sources '*.go' $outside | xargs gofmt -l) || return 1
    [ -z "$unformatted" ] || { echo "gofmt would change: $unformatted"; return 1; }
    for module in $(sources go.mod $outside); do (cd "$(dirname "$module")" && go vet ./...) || return 1; done
}

lint_rust() {
    for manifest in $(sources Cargo.toml tests/threads $outside); do
        cargo fmt --check --manifest-path "$manifest" &&
            CARGO_TARGET_DIR=${XDG_CACHE_HOME:-$HOME/.cache}/raftsim/cargo \
                cargo clippy --quiet --locked --all-targets --manifest-path "$manifest" -- -D warnings || return 1
    done
}

lint_sdk() {
    ninja -C "$build" --quiet raftsim || return 1
    code=0
    for script in $(sources lint.sh sdk); do
        CLANG_TIDY=$tidy "$script" "$build/raftsim" >"$work/log" 2>&1 || { echo "$script:"; cat "$work/log"; code=1; }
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

# select_go.sh - sourced by the scripts that build Go nodes: `raftsim lab` and `raftsim adapters build`.
# shellcheck shell=sh

# go_program PACKAGE FILE - builds a program. Go's cache keeps the programs of `go run`, whereas `go build` links them each time.
go_program() { GO111MODULE=on GOWORK=off GOFLAGS='' go run -trimpath -buildvcs=false -exec cp "$1" "$2"; }

# select_go ROOT BUILDNODE - compiles buildnode from ROOT/sdk/go into the file BUILDNODE, and exports the GOTOOLCHAIN with which later
# go commands use a Go that it supports. If there is none, it says what to do and returns 3.
select_go() {
    if ! (cd "$1/sdk/go/raftsim" && go_program ./cmd/buildnode "$2"); then
        _found=$(cd / && go env GOVERSION)
        case $_found in go1.1[0-9] | go1.1[0-9].* | go1.2[0-6]*)
            echo "raftsim: cannot compile buildnode with $_found; it needs Go 1.27, from https://go.dev/dl/" >&2
            return 3
            ;;
        esac
        echo "raftsim: cannot compile buildnode with $_found" >&2
        return 1
    fi
    _toolchain=$(cd / && "$2" -toolchain) || return
    export GOTOOLCHAIN="$_toolchain"
}

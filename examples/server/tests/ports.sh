# shellcheck shell=bash
# ports.sh - UDP ports for the tests of the example server, which source this file.
#
# An unbound port need not be free: its server may have been killed, and another test's clients may still be sending to it. So a test
# locks a block of ports. Its servers and clients inherit the lock, which ends with the last of them.

is_bound() { grep -q "^ *[0-9]*: [0-9A-F]*:$(printf %04X "$1") " /proc/net/udp; }

# reserve_ports COUNT - sets `ports` to at most 16 ports, below those that Linux gives to clients.
reserve_ports() {
    local first port lock
    for ((first = 20000; first < 30000; first += 16)); do
        # Ports belong to the whole machine, so the path does not depend on TMPDIR. The file of another user cannot be opened.
        { exec {lock}>>"/tmp/raftsim-ports-$first.lock"; } 2>/dev/null || continue
        ports=()
        if flock --nonblock "$lock"; then
            for ((port = first; port < first + $1; port++)); do is_bound $port || ports+=("$port"); done
        fi
        [ ${#ports[@]} -lt "$1" ] || return 0
        exec {lock}>&-
    done
    echo "cannot reserve $1 ports from 20000 to 29999" >&2
    exit 1
}

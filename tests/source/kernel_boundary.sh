#!/bin/sh
# kernel_boundary.sh ROOT LIBRARY - the objects of the simulated kernel reach its two users only through `kernel_hooks`, and the table
# of system calls is sorted. LIBRARY is the runtime of threaded.h in a build directory.
set -eu
export LC_ALL=C
root=$1 build=$(dirname "$(dirname "$2")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# symbols NM_OPTION TEST... - prints the global symbols of the objects that pass these tests of `find`.
symbols() {
    option=$1
    shift
    find "$build" -name '*.o' "$@" -exec nm --extern-only --portability "$option" {} + | awk 'NF > 1 { print $1 }' | sort -u
}
symbols --undefined-only -name '.._kernel_*' >"$work/needed"
symbols --defined-only ! -name '.._kernel_*' ! -name '*_runtime.c.o' >"$work/of_users"

# Each user has a C library, which provides the heap and reports a failed assertion.
crossing=$(comm -12 "$work/needed" "$work/of_users" | grep -vxE '(m|c|re)alloc|reallocarray|free|getauxval|__assert_fail|__stack_chk_fail')
[ "$crossing" = kernel_hooks ] || { printf 'FAILED: the kernel uses these symbols of its users:\n%s\n' "$crossing"; exit 1; }

sed -n 's/^\(ANY\|X86\)(\([a-z0-9_]*\),.*/\2/p' "$root/sim/linux/system_call_table.h" >"$work/names"
[ "$(wc -l <"$work/names")" -gt 100 ] || { echo "FAILED: the table of system calls is not found"; exit 1; }
sort --check --unique "$work/names"
echo "the kernel has one boundary and one table"

#!/bin/sh
# threads_aarch64.sh RAFTSIM - builds the program for AArch64, and tests its runtime under qemu-user. Without the runtime, as on other
# processors, the program refuses a node with threads in one line.
# suite: full
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"
require aarch64-linux-gnu-gcc aarch64-linux-gnu-g++ qemu-aarch64 meson ninja
native_cc=${CC:-cc}
export CC=aarch64-linux-gnu-gcc

# Debian's cross toolchain has no zlib and no json-c. These runs compress and parse nothing, so those functions are weak, and stay undefined.
mkdir packages
cp /usr/include/zlib.h /usr/include/zconf.h /usr/include/xxhash.h packages
grep -oE '\<(gz[a-z]|deflate|inflate)[A-Za-z0-9_]*' /usr/include/zlib.h | sort -u | sed 's/^/#pragma weak /' >>packages/zlib.h
printf '%s\n' 'Name: zlib' 'Description: zlib' 'Version: 1' >packages/zlib.pc
cp -R /usr/include/json-c packages
grep -ohE '\<json_(object|tokener|global)_[a-z0-9_]*\(' /usr/include/json-c/*.h | tr -d '(' | sort -u | sed 's/^/#pragma weak /' >>packages/json-c/json.h
printf '%s\n' 'Name: json-c' 'Description: json-c' 'Version: 1' >packages/json-c.pc
cat >cross.ini <<END
[binaries]
c = '$CC'
ar = 'aarch64-linux-gnu-ar'
pkgconfig = 'pkg-config'
[properties]
pkg_config_libdir = '$work/packages'
[built-in options]
c_args = ['-I$work/packages']
[host_machine]
system = 'linux'
cpu_family = 'aarch64'
cpu = 'aarch64'
endian = 'little'
END

build() {
    ninja -C build --quiet raftsim || { fail "the program does not build"; exit 1; }
}
meson setup build "$root" --cross-file cross.ini --werror -Dtests=false -Dmutants=false -Dengine=disabled -Ddebug=false \
    -Doptimization=1 >meson.log || { cat meson.log; exit 1; }
build
raftsim=$work/raftsim
printf '%s\n' '#!/bin/sh' "exec qemu-aarch64 -L /usr/aarch64-linux-gnu '$work/build/raftsim' \"\$@\"" >raftsim
chmod +x raftsim

exercised posix.so $CC -O2 "$nodes/posix_exercise.c"
passes_deterministically ./posix.so 1
exercised cpp.so aarch64-linux-gnu-g++ -std=c++23 -O2 "$nodes/cpp_exercise.cpp"
passes_deterministically ./cpp.so 1
exercised failing.so $CC -O0 "$nodes/failing_exercise.c"
check_failures ./failing.so

# The program that the node is compared with is native, because qemu maps files differently from the kernel.
library "$nodes/posix_files.c" files.so "$nodes/printing_node.c"
$native_cc -w -DAS_PROGRAM "$nodes/posix_files.c" "$nodes/printing_node.c" -pthread -o files
prints_the_same files
library "$nodes/event_calls.c" events.so "$nodes/printing_node.c"
$native_cc -w -DAS_PROGRAM "$nodes/event_calls.c" "$nodes/printing_node.c" -pthread -o events
prints_the_same events
for script in durable_files real_system; do "$root/tests/threads/$script.sh" "$raftsim" || fail "$script.sh fails"; done

rejects "executables need raftsim for Linux on x86-64" run --node "$root/examples/executables/etcd.server"

sed -i 's/HAS_THREADED_RUNTIME=1/HAS_THREADED_RUNTIME=0/' build/build.ninja
build
rejects "needs glibc on x86-64 or AArch64" run --node ./posix.so
finish

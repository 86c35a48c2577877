/* inline_calls.c - makes system calls without the C library, on x86-64. REAL is the absolute path of a
 * file that the test has made, which is also open as descriptor 9. If the variable ATTEMPT names a
 * place, such as a constructor, the attempts on that file are made there. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <linux/futex.h>
#include <locale.h>
#include <pthread.h>
#include <regex.h>
#include <setjmp.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long enter(long number, long a, long b, long c, long d, long e, long f) {
    register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
    __asm__ volatile("syscall"
                     : "+a"(number)
                     : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                     : "rcx", "r11", "memory");
    return number;
}
#define PADDED(n, a, b, c, d, e, f, ...)                                                           \
    enter(n, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define CALL(name, ...) PADDED(SYS_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)

static bool is_attempt(const char *name) { return strcmp(getenv("ATTEMPT"), name) == 0; }

/* ---- the ways to reach a file ---- */

#define FAILS(call)                                                                                \
    if ((call) >= 0) printf("%s finds the real file\n", #call), abort()

static void use_path(const char *path) {
    char buffer[512];
    FAILS(CALL(open, path, O_RDONLY));
    FAILS(CALL(openat, AT_FDCWD, path, O_RDWR | O_TRUNC));
    FAILS(CALL(openat2, AT_FDCWD, path, (long[3]){0}, 3 * sizeof(long)));
    FAILS(CALL(stat, path, buffer));
    FAILS(CALL(statx, AT_FDCWD, path, 0, STATX_BASIC_STATS, buffer));
    FAILS(CALL(access, path, R_OK));
    FAILS(CALL(readlink, path, buffer, sizeof buffer));
    FAILS(CALL(truncate, path, 0));
    FAILS(CALL(chmod, path, 0));
    FAILS(CALL(utimensat, AT_FDCWD, path, NULL));
    FAILS(CALL(link, path, "link"));
    FAILS(CALL(rename, path, "moved"));
    FAILS(CALL(renameat, AT_FDCWD, path, AT_FDCWD, "moved"));
    FAILS(CALL(unlink, path));
    FAILS(CALL(unlinkat, AT_FDCWD, path));
    FAILS(open(path, O_RDWR | O_TRUNC));
    FAILS(syscall(SYS_unlinkat, AT_FDCWD, path, 0));
}

/* A coroutine library switches stacks in this way. */
static long unlink_on_own_stack(const char *path) {
    static _Alignas(16) char stack[1 << 16];
    long number = SYS_unlink;
    __asm__ volatile("xchg %%rsp, %1; syscall; xchg %%rsp, %1"
                     : "+a"(number)
                     : "r"(stack + sizeof stack), "D"(path)
                     : "rcx", "r11", "memory");
    return number;
}

static void use_real_file(void) {
    char byte;
    use_path(getenv("REAL"));
    use_path("real");
    use_path("/proc/self/fd/9");
    FAILS(unlink_on_own_stack(getenv("REAL")));
    FAILS(CALL(read, 9, &byte, 1));
    FAILS(CALL(pwrite64, 9, "x", 1));
    FAILS(CALL(ftruncate, 9, 0));
    FAILS(CALL(dup, 9));
    FAILS(CALL(mmap, NULL, 1, PROT_READ | PROT_WRITE, MAP_SHARED, 9));
}

/* ---- calls that precede the attempts ---- */

static int compare(const void *a, const void *b) { return *(const int *)a - *(const int *)b; }

static void sort(void) { qsort((int[1000]){0}, 1000, sizeof(int), compare); }

static void jump(void) {
    sigjmp_buf place;
    if (sigsetjmp(place, 1) == 0) siglongjmp(place, 1);
}

static void match(void) {
    regex_t pattern;
    regcomp(&pattern, "[[:alpha:]]+", REG_EXTENDED);
    regexec(&pattern, "text", 0, NULL, 0);
    fnmatch("*", setlocale(LC_ALL, ""), 0);
}

/* The test names its file in TZ, which the C library opens for this format. */
static void format_time(void) { strftime((char[32]){0}, 32, "%s", &(struct tm){.tm_mday = 1}); }

static void mask_signals(void) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
    signal(SIGSYS, SIG_IGN);
    CALL(rt_sigprocmask, SIG_BLOCK, &all, NULL, 8);
    CALL(rt_sigaction, SIGSYS, (long[4]){(long)SIG_IGN}, NULL, 8);
}

static void allocate(void) { free(memset(malloc(4 << 20), 1, 4 << 20)); }

/* The following ones need a thread. */

static void print(void) { fputs("", stderr), fflush(NULL); }

static void doze(void) { CALL(nanosleep, &(struct timespec){.tv_nsec = 1000000}); }

static void *attempt_in_thread(void *unused) {
    use_real_file();
    return unused;
}

static void join(void) {
    pthread_t thread;
    pthread_create(&thread, NULL, attempt_in_thread, NULL);
    pthread_join(thread, NULL);
}

/* This takes longer than a tick of raftsim's CPU timer. */
static void compute(void) {
    for (volatile long i = 0; i < 100000000; i++) continue;
}

static void attempt_after_each(size_t count) {
    static void (*const calls[])(void) = {sort,     jump,  match, format_time, mask_signals,
                                          allocate, print, doze,  join,        compute};
    use_real_file();
    for (size_t i = 0; i < count; i++) {
        calls[i]();
        use_real_file();
    }
}
enum { CALLS_WITHOUT_THREAD = 6, ALL_CALLS = 10 };

/* ---- places ---- */

__attribute__((constructor)) static void construct(void) {
    if (is_attempt("constructor")) attempt_after_each(CALLS_WITHOUT_THREAD);
}

__attribute__((destructor)) static void destruct(void) {
    if (is_attempt("destructor")) attempt_after_each(CALLS_WITHOUT_THREAD);
}

/* The dynamic linker calls this before any constructor, and before it has bound all imports. */
static void (*resolve(void))(void) {
    CALL(unlink, "resolved");
    return sort;
}
static void indirect(void) __attribute__((ifunc("resolve")));

/* ---- calls that are served ---- */

#define SHOW(call) printf("%s = %ld\n", #call, (long)(call))

static int word;

static void *wake_later(void *unused) {
    doze();
    word = 1;
    CALL(futex, &word, FUTEX_WAKE_PRIVATE, 1);
    return unused;
}

static void wait_inline(void) {
    struct timespec before, after;
    pthread_t thread;
    volatile double source = 1.5;
    const double kept = source * 3; /* It stays in a vector register. */
    CALL(clock_gettime, CLOCK_MONOTONIC, &before);
    pthread_create(&thread, NULL, wake_later, NULL);
    while (word == 0) CALL(futex, &word, FUTEX_WAIT_PRIVATE, 0);
    CALL(clock_gettime, CLOCK_MONOTONIC, &after);
    pthread_join(thread, NULL);
    SHOW((after.tv_sec - before.tv_sec) * 1000000000 + after.tv_nsec - before.tv_nsec >= 1000000);
    SHOW(kept == 4.5);
}

static void use_own_files(void) {
    char text[16] = "";
    struct stat status;
    errno = EDOM;
    SHOW(CALL(mkdir, "data", 0755));
    SHOW(CALL(mkdir, "data", 0755));
    const long file = CALL(openat, AT_FDCWD, "data/new", O_RDWR | O_CREAT, 0644);
    SHOW(CALL(pwrite64, file, "inline", 6, 2));
    SHOW(CALL(fsync, file));
    SHOW(CALL(renameat, AT_FDCWD, "data/new", AT_FDCWD, "data/log"));
    SHOW(CALL(stat, "data/new", &status));
    SHOW(CALL(fstat, file, &status) + status.st_size);
    SHOW(errno == EDOM);
    SHOW(pread(open("data/log", O_RDONLY), text, sizeof text, 2));
    puts(text);
    SHOW(CALL(close, file));
    SHOW(CALL(close, file));
}

void exercise(void) {
    if (is_attempt("thread")) attempt_after_each(ALL_CALLS);
    if (is_attempt("served")) indirect(), use_own_files(), wait_inline();
    if (is_attempt("vdso")) SHOW(getauxval(AT_SYSINFO_EHDR));
    if (is_attempt("prctl")) CALL(prctl, PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_OFF);
    if (is_attempt("mknodat")) CALL(mknodat, AT_FDCWD, "moved", S_IFREG);
    if (is_attempt("int")) __asm__ volatile("int $0x80" : : "a"(20 /* getpid */));
}

/* crash.c - intercepts each way in which a process can crash: the C library's function behind
 * assert(), fatal signals, exit() and the sanitizers' reports. */
#include "crash.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/simulated_libc.h"
#include "base/common/text.h"
#include "crash_stack.h"
#include "threaded_library.h"

static struct crash *kept;

struct crash *crash_keep(struct crash *crash) {
    struct crash *before = kept;
    kept = crash;
    limit_keep(crash != nullptr ? crash->limit : nullptr);
    return before;
}

static void flatten(char *text) {
    for (; *text != 0; text++)
        if ((unsigned char)*text < ' ') *text = ' ';
}

/* ---- assertions ---- */

/* Replaces each decimal or hexadecimal number by N, and each list in braces by {}. */
static void add_without_values(struct text *t, const char *message) {
    for (const char *at = message; *at != 0;) {
        if (isdigit((unsigned char)*at)) {
            bool is_hex = at[0] == '0' && at[1] == 'x';
            at += strspn(at, is_hex ? "0123456789abcdefABCDEFx" : "0123456789");
            text_add(t, "N");
        } else {
            text_add(t, "%c", *at);
            at += *at == '{' ? strcspn(at, "}") : 1;
        }
    }
}

/* The line of the first location such as "src/log.rs:12" in the message; 0: there is none. */
static uint64_t line_in(const char *message) {
    for (const char *dot = strchr(message, '.'); dot != nullptr; dot = strchr(dot + 1, '.')) {
        size_t length = strspn(dot + 1, "abcdefghijklmnopqrstuvwxyz");
        if (length > 0 && dot[length + 1] == ':' && isdigit((unsigned char)dot[length + 2]))
            return strtoull(dot + length + 2, nullptr, 10);
    }
    return 0;
}

/* For C, gcc passes "name" and clang "void *name(int)". A site must not depend on the compiler. */
static void add_function(struct text *site, const char *function) {
    constexpr int FUNCTION_MAX =
        100; /* The name of a C++ template must not displace the expression. */
    const char *end = function + strcspn(function, "("), *begin = end;
    while (begin > function && strchr(" *&", begin[-1]) == nullptr) begin--;
    if (begin == end) { /* As in "(anonymous namespace)::name()". */
        begin = function;
        end = function + strlen(function);
    }
    text_add(site, "%.*s: ", end - begin < FUNCTION_MAX ? (int)(end - begin) : FUNCTION_MAX, begin);
}

/* A library in another language reports a panic or an exception as an assertion without a function,
 * or in the function "panic". The expression is then a message, which contains run-time values. */
static void record_assertion(struct crash *crash, const char *expression, const char *file,
                             unsigned line, const char *function) {
    struct text text = text_begin(crash->assertion, sizeof crash->assertion);
    struct text site = text_begin(crash->site, sizeof crash->site);
    if (function == nullptr) text_add(&text, "%s", expression);
    else text_add(&text, "%s:%u: %s: assertion '%s' failed", file, line, function, expression);
    if (function != nullptr) add_function(&site, function);
    if (function == nullptr || strcmp(function, "panic") == 0)
        add_without_values(&site, expression);
    else text_add(&site, "%s", expression);
    crash->position = function != nullptr ? line : line_in(expression);
    flatten(crash->assertion);
    flatten(crash->site);
}

#ifdef __GLIBC__
#define LINE_TYPE unsigned int
#else
#define LINE_TYPE int
#endif

/* glibc and musl declare this name in assert.h. */
[[noreturn]] void __assert_fail(const char *expression, const char *file, LINE_TYPE line,
                                const char *function) {
    struct crash own;
    record_assertion(kept != nullptr ? kept : &own, expression, file, (unsigned)line, function);
    if (kept == nullptr) fprintf(stderr, "%s\n", own.assertion);
    abort();
}

/* ---- signals and exits ---- */

void crash_record(const void *context) {
    static thread_local sigjmp_buf resume;
    static thread_local volatile sig_atomic_t is_recording;
    if (is_recording) siglongjmp(resume, 1);
    if (simulated_libc_current != nullptr) limit_note(limit_of_error(errno));
    if (kept == nullptr || kept->site[0] != 0) return; /* A failed assertion raises SIGABRT. */
    is_recording = true;
    if (sigsetjmp(resume, 0) == 0) crash_stack_locate(context, kept);
    is_recording = false;
    flatten(kept->site);
}

static void record_signal(int signal_number, siginfo_t *info, void *context) {
    threaded_library_offer_signal(signal_number, info, context);
    crash_record(context);
    signal(signal_number, SIG_DFL);
    raise(signal_number);
}

static void record_exit(void) { crash_record(nullptr); }

/* ---- sanitizers ---- */

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): they have chosen the names. */
extern void __sanitizer_set_death_callback(void (*callback)(void)) __attribute__((weak));
const char *__ubsan_default_options(void);
void __sanitizer_report_error_summary(const char *summary);

static char ubsan_options[PATH_MAX + 80] = "halt_on_error=1:print_summary=1:report_error_type=1";

void crash_add_ubsan_option(const char *option) {
    const size_t length = strlen(ubsan_options);
    snprintf(ubsan_options + length, sizeof ubsan_options - length, ":%s", option);
}

/* A sanitizer reads the environment with which its process was started, so setenv() would come too late. The user's
 * options follow these. */
const char *__ubsan_default_options(void) { return ubsan_options; }

/* This ends each report. UBSan would continue, or exit without a trace of the site, which a fuzzer would not notice. */
void __sanitizer_report_error_summary(const char *summary) {
    fprintf(stderr, "%s\n", summary);
    const char *own = strstr(summary, "UndefinedBehaviorSanitizer: ");
    if (own == nullptr) return;
    const char *function = strstr(own, " in "); /* Its name is often empty. */
    const int length = (int)(function != nullptr ? (size_t)(function - own) : strlen(own));
    if (kept != nullptr) snprintf(kept->assertion, sizeof kept->assertion, "%.*s", length, own);
    abort();
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

/* ---- all of them ---- */

void crash_catch(void) {
    static const int signals[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP};
    static char memory[1 << 16]; /* The handler needs its own stack after a stack overflow. */
    struct sigaction action = {.sa_sigaction = record_signal,
                               .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER};
    sigaltstack(&(stack_t){.ss_sp = memory, .ss_size = sizeof memory}, nullptr);
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++)
        sigaction(signals[i], &action, nullptr);
    atexit(record_exit);
    if (__sanitizer_set_death_callback != nullptr) __sanitizer_set_death_callback(record_exit);
}

const char *crash_signal_name(int signal_number) {
    static const struct {
        int number;
        const char *name;
    } names[] = {
        {SIGABRT, "SIGABRT"}, {SIGALRM, "SIGALRM"}, {SIGBUS, "SIGBUS"},   {SIGFPE, "SIGFPE"},
        {SIGHUP, "SIGHUP"},   {SIGILL, "SIGILL"},   {SIGINT, "SIGINT"},   {SIGKILL, "SIGKILL"},
        {SIGPIPE, "SIGPIPE"}, {SIGQUIT, "SIGQUIT"}, {SIGSEGV, "SIGSEGV"}, {SIGSYS, "SIGSYS"},
        {SIGTERM, "SIGTERM"}, {SIGTRAP, "SIGTRAP"}, {SIGUSR1, "SIGUSR1"}, {SIGUSR2, "SIGUSR2"},
        {SIGXCPU, "SIGXCPU"}, {SIGXFSZ, "SIGXFSZ"},
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (names[i].number == signal_number) return names[i].name;
    static char other[24];
    snprintf(other, sizeof other, "signal %d", signal_number);
    return other;
}

/* ignored_signals.c - a node gets no signals, so its handlers and masks are ignored. They must not reach
 * the kernel, where they would replace those with which raftsim reports crashes. */
#include "linux/kernel/call_result.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

REPLACES int sigaction(int number, const struct sigaction *action, struct sigaction *previous) {
    (void)number, (void)action;
    if (previous != nullptr) *previous = (struct sigaction){.sa_handler = SIG_DFL};
    return 0;
}

REPLACES sighandler_t signal(int number, sighandler_t handler) {
    (void)number, (void)handler;
    return SIG_DFL;
}
REPLACES_ALSO(signal, __sysv_signal);

REPLACES int sigprocmask(int how, const sigset_t *mask, sigset_t *previous) {
    (void)how, (void)mask;
    return previous != nullptr ? sigemptyset(previous) : 0;
}
REPLACES_ALSO(sigprocmask, pthread_sigmask);

REPLACES int sigaltstack(const stack_t *stack, stack_t *previous) {
    (void)stack;
    if (previous != nullptr) *previous = (stack_t){.ss_flags = SS_DISABLE};
    return 0;
}

REPLACES int raise(int number) {
    if (number == SIGABRT) abort();
    if (number != 0) kernel_unsupported("raise", "a node gets no signals");
    return 0;
}

/* The signal 0 asks whether a process exists, such as the one that has left a lock file. */
REPLACES int kill(pid_t process, int number) {
    if (number != 0 && number != SIGABRT) kernel_unsupported("kill", "a node sends no signals");
    return process == getpid() ? raise(number) : int_result(-ESRCH);
}

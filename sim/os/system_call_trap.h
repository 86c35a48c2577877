/* system_call_trap.h - turns system calls into SIGSYS while a library with threads runs, so that
 * code which bypasses the C library cannot reach the real system either. It uses Linux's syscall user
 * dispatch, which needs x86-64 and Linux 5.11; elsewhere nothing is trapped. */
#ifndef SYSTEM_CALL_TRAP_H
#define SYSTEM_CALL_TRAP_H

#include <signal.h>

/* While this is 1, the kernel traps all system calls, except those of the program's own C library,
 * through which signal handlers return. */
extern volatile char system_call_trap_is_on;

/* Prepares the calling thread; a child process must call it again. If `handler` returns, the system
 * call is executed, and the trap stays on. */
void system_call_trap_install(void (*handler)(int number, siginfo_t *, void *context));

#endif

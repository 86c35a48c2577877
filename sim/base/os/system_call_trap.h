/* system_call_trap.h - turns system calls into SIGSYS while a library with threads runs, so that
 * code which bypasses the C library cannot reach the real system either. It uses Linux's syscall user
 * dispatch, which needs x86-64 and Linux 5.11; elsewhere nothing is trapped. */
#ifndef SYSTEM_CALL_TRAP_H
#define SYSTEM_CALL_TRAP_H

#include <signal.h>

/* While this is 1, the kernel traps all system calls, except those of the program's own C library,
 * through which signal handlers return. */
extern volatile char system_call_trap_is_on;

/* Prepares the calling thread; a child process must call it again. The kernel executes only the
 * calls of the program and its own libraries. Any other goes to `handler`, on the stack of its caller,
 * and fails with ENOSYS unless the handler stores another result in the context. */
void system_call_trap_install(void (*handler)(int number, siginfo_t *, void *context));

/* Turns the trap on before a library is loaded, because the resolvers of its indirect functions run
 * before any constructor. Under a debugger, which would stop at each call of the dynamic linker, the
 * runtime turns it on at the first constructor instead. */
void system_call_trap_begin_loading(void);

#endif

#include "system_call_trap.h"

#if defined(__linux__) && defined(__x86_64__)
#include <sys/prctl.h>
#endif

volatile char system_call_trap_is_on;

#ifdef PR_SET_SYSCALL_USER_DISPATCH

#include <errno.h>
#include <link.h>
#include <stdio.h>
#include <string.h>
#include <ucontext.h>
#include <unistd.h>

static void (*on_trap)(int number, siginfo_t *, void *context);

static int contains(struct dl_phdr_info *object, size_t size, void *address) {
    (void)size;
    for (const ElfW(Phdr) *s = object->dlpi_phdr; s < object->dlpi_phdr + object->dlpi_phnum; s++)
        if (s->p_type == PT_LOAD &&
            (uintptr_t)address - object->dlpi_addr - s->p_vaddr < s->p_memsz)
            return 1;
    return 0;
}

/* The program's namespace includes the dynamic linker, and no library with threads. */
static bool is_in_program(void *address) { return dl_iterate_phdr(contains, address) != 0; }

/* The program's C library is exempt, so it can make the call while the trap stays on. */
static void execute(int call, greg_t *registers) {
    const int saved_errno = errno;
    const long result = syscall(call, registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
                                registers[REG_R10], registers[REG_R8], registers[REG_R9]);
    registers[REG_RAX] = result == -1 ? -errno : result;
    errno = saved_errno;
}

static void on_signal(int number, siginfo_t *info, void *context) {
    constexpr int CODE_USER_DISPATCH = 2;
    if (info->si_code != CODE_USER_DISPATCH) {
        signal(number, SIG_DFL);
        raise(number);
    }
    greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
    registers[REG_RAX] = -ENOSYS;
    if (is_in_program(info->si_call_addr)) execute(info->si_syscall, registers);
    else on_trap(number, info, context);
}

static int exempt_libc(struct dl_phdr_info *object, size_t size, void *unused) {
    (void)size, (void)unused;
    const char *slash = strrchr(object->dlpi_name, '/');
    if (slash == nullptr || strncmp(slash, "/libc.so.", strlen("/libc.so.")) != 0) return 0;
    for (size_t i = 0; i < object->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &object->dlpi_phdr[i];
        if (segment->p_type == PT_LOAD && (segment->p_flags & PF_X))
            prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON,
                  object->dlpi_addr + segment->p_vaddr, segment->p_memsz, &system_call_trap_is_on);
    }
    return 1;
}

void system_call_trap_install(void (*handler)(int number, siginfo_t *, void *context)) {
    const struct sigaction action = {.sa_sigaction = on_signal,
                                     .sa_flags = SA_SIGINFO | SA_NODEFER};
    on_trap = handler;
    sigaction(SIGSYS, &action, nullptr);
    dl_iterate_phdr(exempt_libc, nullptr);
}

static bool has_debugger(void) {
    static const char field[] = "TracerPid:\t";
    FILE *status = fopen("/proc/self/status", "re");
    if (status == nullptr) return false;
    bool is_traced = false;
    for (char line[128]; fgets(line, sizeof line, status) != nullptr;)
        if (strncmp(line, field, strlen(field)) == 0) is_traced = line[strlen(field)] != '0';
    fclose(status);
    return is_traced;
}

void system_call_trap_begin_loading(void) { system_call_trap_is_on = (char)!has_debugger(); }

#else

void system_call_trap_install(void (*handler)(int number, siginfo_t *, void *context)) {
    (void)handler;
}

void system_call_trap_begin_loading(void) {}

#endif

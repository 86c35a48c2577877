/* interrupt.c - the handler of SIGINT and SIGTERM, and of a time limit. */
#include "interrupt.h"

#include <unistd.h>

volatile sig_atomic_t interrupt_signal;

static void record_interrupt(int signal_number) {
    if (signal_number != SIGALRM || interrupt_signal == 0) interrupt_signal = signal_number;
}

void interrupt_catch(void) {
    interrupt_signal = 0;
    signal(SIGINT, record_interrupt);
    signal(SIGTERM, record_interrupt);
}

/* The signal may reach a thread of a loaded Go library, whose runtime requires SA_ONSTACK. */
void interrupt_after(unsigned seconds) {
    struct sigaction action = {.sa_handler = record_interrupt, .sa_flags = SA_RESTART | SA_ONSTACK};
    sigaction(SIGALRM, &action, nullptr);
    alarm(seconds);
}

bool interrupt_is_external(void) { return interrupt_signal != 0 && interrupt_signal != SIGALRM; }

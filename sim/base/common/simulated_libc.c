/* simulated_libc.c - the variable of simulated_libc.h. */
#include "simulated_libc.h"

thread_local struct simulated_libc *simulated_libc_current;

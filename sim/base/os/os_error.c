/* os_error.c - records and prints a failed system call. */
#include "os_error.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "interrupt.h"

struct os_error os_error;

const char *os_error_cause(const struct os_error *error) {
    if (error->number == OS_ERROR_DESCRIPTION) return "check the description and its programs";
    if (error->number != OS_ERROR_INTERNAL) return strerror(error->number);
    return "internal error of raftsim's SDK, not a finding; please report it";
}

bool os_fail(const char *format, ...) {
    os_error.number = errno;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(os_error.operation, sizeof os_error.operation, format, arguments);
    va_end(arguments);
    return false;
}

bool os_fail_allocation(void) {
    errno = ENOMEM;
    return os_fail("malloc");
}

void os_error_print(const char *purpose_format, ...) {
    if (interrupt_signal != 0) return;
    fputs("raftsim: cannot ", stderr);
    va_list arguments;
    va_start(arguments, purpose_format);
    vfprintf(stderr, purpose_format, arguments);
    va_end(arguments);
    fprintf(stderr, ": %s: %s\n", os_error.operation, os_error_cause(&os_error));
}

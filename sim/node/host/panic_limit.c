/* panic_limit.c - the kinds of panic that are limits of a runtime. */
#include "panic_limit.h"

#include <stdio.h>
#include <string.h>

const char *panic_limit_reason(const char *kind) {
    static const struct {
        const char *kind, *reason;
    } limits[] = {
        {"too many threads", "a node with more threads than the simulator can run"},
        {"too many goroutines", "a node with more goroutines than the simulator can run"},
        {"heap limit", "a heap that is larger than the simulator can hold"},
    };
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++)
        if (strcmp(kind, limits[i].kind) == 0) return limits[i].reason;
    static char reason[400];
    if (strncmp(kind, PANIC_NOT_SIMULATED, strlen(PANIC_NOT_SIMULATED)) != 0) return nullptr;
    snprintf(reason, sizeof reason, "%s", kind + strlen(PANIC_NOT_SIMULATED));
    return reason;
}

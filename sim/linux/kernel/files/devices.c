#include "devices.h"
#include "linux/kernel/random_bytes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_LENGTH_MAX = 1000 /* A longer line of output becomes several. */ };

static char *line;
static size_t line_length;

bool device_find(const struct path *path, enum description_kind *out) {
    static const struct {
        char path[12];
        enum description_kind kind;
    } devices[] = {{"dev/null", DESCRIPTION_NULL},     {"dev/zero", DESCRIPTION_ZERO},
                   {"dev/random", DESCRIPTION_RANDOM}, {"dev/urandom", DESCRIPTION_RANDOM},
                   {"dev/stdout", DESCRIPTION_LOG},    {"dev/stderr", DESCRIPTION_LOG}};
    for (size_t i = 0; i < sizeof devices / sizeof devices[0]; i++) {
        if (strcmp(path->text, devices[i].path) != 0) continue;
        *out = devices[i].kind;
        return true;
    }
    return false;
}

long device_read(enum description_kind kind, void *bytes, size_t size) {
    if (kind == DESCRIPTION_ZERO) memset(bytes, 0, size);
    else if (kind == DESCRIPTION_RANDOM) random_bytes(bytes, size);
    else return 0;
    return (long)size;
}

static void end_line(void) {
    line[line_length] = '\0';
    line_length = 0;
    kernel_host->log(kernel_host, line);
}

/* The buffer is allocated without tracing, too, so that a trace does not change later addresses. */
static long write_log(const char *text, size_t size) {
    if (line == nullptr) line = malloc(LINE_LENGTH_MAX + 1);
    if (line == nullptr) return -ENOMEM;
    if (!kernel_is_tracing) return (long)size;
    for (size_t i = 0; i < size; i++) {
        if (text[i] == '\n' || line_length == LINE_LENGTH_MAX) end_line();
        if (text[i] != '\n' && text[i] != '\0') line[line_length++] = text[i];
    }
    return (long)size;
}

long device_write(enum description_kind kind, const void *bytes, size_t size) {
    return kind == DESCRIPTION_LOG && kernel_host != nullptr ? write_log(bytes, size) : (long)size;
}

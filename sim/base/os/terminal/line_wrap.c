/* line_wrap.c - fills each row with as many words as fit. */
#include "line_wrap.h"

#include <errno.h>
#include <limits.h>
#include <stdint.h>
#include <string.h>
#include <sys/ioctl.h>

#include "base/common/text.h"

size_t line_wrap_width(FILE *out) {
    struct winsize size = {0};
    const int earlier = errno; /* It may be the cause of a failed write, which main() prints. */
    const bool is_known = ioctl(fileno(out), TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    errno = earlier;
    return is_known ? size.ws_col : SIZE_MAX;
}

/* Returns the end of the line if it has no command. */
static const char *find_command(const char *line) {
    char program[PATH_MAX];
    struct text t = text_begin(program, sizeof program);
    text_add_quoted(&t, program_invocation_name);
    text_add(&t, " ");
    for (const char *at = line; (at = strstr(at, ": ")) != nullptr;) {
        at += strspn(at, ": ");
        if (strncmp(at, program, t.length) == 0) return at;
    }
    return line + strlen(line);
}

/* The continuation bytes of UTF-8 take no room. */
static size_t columns_of(const char *word, size_t size) {
    size_t columns = 0;
    for (size_t i = 0; i < size; i++) columns += ((unsigned char)word[i] & 0xc0) != 0x80;
    return columns;
}

void line_wrap_print(FILE *out, const char *line, size_t indent, size_t width) {
    const char *command = find_command(line), *comment = strstr(line, "  # ");
    size_t column = 0;
    for (const char *at = line; *at != 0;) {
        const size_t gap = strspn(at, " ");
        const char *word = at + gap, *mark = comment != nullptr && at > comment ? "# " : "";
        const size_t size = word == command ? strlen(word) : strcspn(word, " ");
        const size_t columns = columns_of(word, size), margin = indent + strlen(mark);
        /* A word that is too long for any row gains nothing from a new one. */
        const bool breaks = size > 0 && column + gap + columns > width && margin + columns <= width;
        if (breaks) fprintf(out, "\n%*s%s", (int)indent, "", mark);
        else fwrite(at, 1, gap, out);
        fwrite(word, 1, size, out);
        column = (breaks ? margin : column + gap) + columns;
        at = word + size;
    }
    fputc('\n', out);
}

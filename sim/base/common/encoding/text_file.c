/* text_file.c - reads a file to its end, because a pipe has no size. */
#include "text_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/shortage.h"

char *text_file_read_bytes(const char *path, size_t size_max, size_t *size, struct text *problem) {
    constexpr int KIB = 1024;
    constexpr int MIB = KIB * KIB;
    FILE *in = fopen(path, "re");
    char *bytes = nullptr;
    int error = in == nullptr ? errno : 0;
    *size = 0;
    for (size_t capacity = 4 * (size_t)KIB; error == 0 && !feof(in); capacity *= 2) {
        if (capacity > size_max) capacity = size_max + 1;
        bytes = shortage_realloc(bytes, capacity + 1, "read a file");
        *size += fread(bytes + *size, 1, capacity - *size, in);
        bytes[*size] = 0;
        error = ferror(in) ? errno : *size > size_max ? EFBIG : 0;
    }
    if (in != nullptr) fclose(in);
    if (error == 0) return bytes;
    free(bytes);
    if (error != EFBIG) text_add(problem, "%s", strerror(error));
    else if (size_max >= MIB) text_add(problem, "the file is larger than %zu MiB", size_max / MIB);
    else text_add(problem, "the file is larger than %zu KiB", size_max / KIB);
    errno = error;
    return nullptr;
}

bool text_file_is_utf8(const char *text, size_t size, struct text *problem) {
    for (struct text_lines l = text_lines_begin(text, size); text_lines_next(&l);) {
        const char *at = l.line, *end = l.line + l.length;
        while (at < end && *at != 0 && text_utf8_length(at) > 0) at += text_utf8_length(at);
        if (at == end) continue;
        text_add(problem, "line %u is not text in UTF-8; save the file in that encoding", l.number);
        return false;
    }
    return true;
}

char *text_file_read(const char *path, size_t size_max, size_t *size, struct text *problem) {
    char *text = text_file_read_bytes(path, size_max, size, problem);
    if (text == nullptr || text_file_is_utf8(text, *size, problem)) return text;
    free(text);
    errno = EILSEQ;
    return nullptr;
}

struct text_lines text_lines_begin(const char *text, size_t size) {
    const char *first = text + text_byte_order_mark(text, size);
    return (struct text_lines){.line = first, .next = first, .end = text + size};
}

bool text_lines_next(struct text_lines *l) {
    const char *at = l->next;
    if (at == l->end) return false;
    while (at < l->end && *at != '\n' && *at != '\r') at++;
    l->line = l->next;
    l->length = (size_t)(at - l->line);
    l->number++;
    l->next = at + (at < l->end) + (l->end - at > 1 && at[0] == '\r' && at[1] == '\n');
    return true;
}

bool text_is_typographic(const char *at) {
    return strncmp(at, "\xc2\xa0", 2) == 0 || (strncmp(at, "\xe2\x80", 2) == 0 && at[2] != 0);
}

char *text_trim(char *text) {
    static const char blanks[] = " \t";
    if (text == nullptr) return nullptr;
    text += strspn(text, blanks);
    for (size_t end = strlen(text); end > 0 && strchr(blanks, text[end - 1]) != nullptr;)
        text[--end] = 0;
    return text;
}

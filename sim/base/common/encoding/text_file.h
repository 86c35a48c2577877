/* text_file.h - the one reader of users' text files: UTF-8, with or without a byte order mark, and
 * with lines that end in LF, CRLF or CR. It guesses no other encoding. */
#ifndef TEXT_FILE_H
#define TEXT_FILE_H

#include "base/common/text.h"

/* Returns the bytes of the file and a final 0, which the caller frees. If it is unreadable, has more
 * than `size_max` bytes or is not such text, this returns nullptr, and adds the cause to `problem`. errno
 * is then that of the system, EFBIG or EILSEQ. */
char *text_file_read(const char *path, size_t size_max, size_t *size, struct text *problem);

/* The two halves of text_file_read(), for files that may hold other bytes. The second looks at the
 * bytes up to `size`, which a 0 must follow. */
char *text_file_read_bytes(const char *path, size_t size_max, size_t *size, struct text *problem);
bool text_file_is_utf8(const char *text, size_t size, struct text *problem);

/*     for (struct text_lines l = text_lines_begin(text, size); text_lines_next(&l);) ... */
struct text_lines {
    const char *line; /* The first one begins after the byte order mark. */
    size_t length;    /* Without its end. The caller may overwrite the line and its end. */
    uint32_t number;  /* From 1. */
    const char *next, *end;
};

struct text_lines text_lines_begin(const char *text, size_t size);
/* Returns false, and keeps the last line, at the end of the text. */
bool text_lines_next(struct text_lines *lines);

/* Removes the spaces and tabs around the text, in place. nullptr stays nullptr. */
char *text_trim(char *text);

/* True at a no-break space, or at a blank, dash or quote of U+2000 to U+203F, as word processors write them. */
bool text_is_typographic(const char *at);

#endif

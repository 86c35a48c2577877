/* progress_line.h - a line on stderr with the progress of long work. It is redrawn on a terminal;
 * anywhere else a new line is printed every 30 seconds. */
#ifndef PROGRESS_LINE_H
#define PROGRESS_LINE_H

struct progress_line {
    bool is_terminal, has_line;
    double due; /* The time of the next line. */
};

void progress_line_begin(struct progress_line *p);
/* True if it is time for the next line, which the caller shows. */
bool progress_line_is_due(struct progress_line *p);
__attribute__((format(printf, 2, 3))) void progress_line_show(struct progress_line *p,
                                                              const char *format, ...);
/* Erases the line from the terminal, before other output. */
void progress_line_clear(struct progress_line *p);

#endif

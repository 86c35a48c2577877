/* backtrace_places.h - finds the source lines of the frames of a crash, or of a panic in C or C++. */
#ifndef BACKTRACE_PLACES_H
#define BACKTRACE_PLACES_H

#define BACKTRACE_INLINED "  inlined into "

/* Returns a copy, which the caller frees. A line such as "libnode.so(+0x1a2b)" or "libnode.so(step+0x2b)"
 * gains its function, if that library is loaded. If addr2line knows them, it also gains its source line,
 * and a line that begins with BACKTRACE_INLINED for each function around an inlined call. */
char *backtrace_with_places(const char *backtrace);

#endif

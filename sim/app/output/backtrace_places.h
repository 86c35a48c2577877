/* backtrace_places.h - finds the source lines of the frames that the SDKs for C and C++ report. */
#ifndef BACKTRACE_PLACES_H
#define BACKTRACE_PLACES_H

/* Returns a copy, which the caller frees. A line such as "libnode.so(+0x1a2b)" is followed by its function
 * and source line, if that library is loaded, and addr2line is installed and knows them. */
char *backtrace_with_places(const char *backtrace);

#endif

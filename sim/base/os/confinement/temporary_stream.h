/* temporary_stream.h - defines the replacement of tmpfile() for confined code, because that of glibc ignores TMPDIR. One
 * file of raftsim includes this, and so does preload.c. */
#include <stdio.h>
#include <sys/mman.h>

/* The header of glibc may rename one function to the other. */
FILE *temporary_stream(void) __asm__("tmpfile");
FILE *temporary_stream_64(void) __asm__("tmpfile64");

__attribute__((used)) FILE *temporary_stream(void) {
    const int file = memfd_create("tmpfile", 0);
    return file >= 0 ? fdopen(file, "w+") : nullptr;
}

__attribute__((used)) FILE *temporary_stream_64(void) { return temporary_stream(); }

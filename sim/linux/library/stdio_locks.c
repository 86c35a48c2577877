/* stdio_locks.c - flockfile(), and the functions of stdio that must wait for it.
 *
 * All simulated threads are one owner to glibc's own locks. That does no harm within a call, because
 * no stream blocks, but a thread can be suspended between flockfile() and funlockfile(). So a stream
 * gets a mutex at its first flockfile(). A logger may lock a stream only in a traced run, so these
 * mutexes are quiet. */
#include "linux/kernel/call_result.h"

#include <dlfcn.h>
#include <pthread.h>
#include <stdlib.h>

/* <stdio.h> is not included, because it gives the functions other types, and renames some. */
typedef struct stream FILE;
extern FILE *stdout, *stderr;

static struct stream_lock {
    struct stream_lock *next;
    const FILE *stream;
    pthread_mutex_t mutex;
} *locks;

/* The link to the stream's lock, or the end of the list. */
static struct stream_lock **search(const FILE *stream) {
    struct stream_lock **link = &locks;
    while (*link != nullptr && (*link)->stream != stream) link = &(*link)->next;
    return link;
}

static int call_quietly(int (*function)(pthread_mutex_t *), const FILE *stream) {
    struct stream_lock **link = search(stream);
    threaded_quiet_begin();
    if (*link == nullptr) {
        *link = malloc(sizeof **link);
        **link = (struct stream_lock){nullptr, stream, PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP};
    }
    const int result = function(&(*link)->mutex);
    threaded_quiet_end();
    return result;
}

REPLACES_UNDECLARED(void, flockfile, (FILE * stream)) { call_quietly(pthread_mutex_lock, stream); }

REPLACES_UNDECLARED(int, ftrylockfile, (FILE * stream)) {
    return call_quietly(pthread_mutex_trylock, stream);
}

REPLACES_UNDECLARED(void, funlockfile, (FILE * stream)) {
    call_quietly(pthread_mutex_unlock, stream);
}

/* ---- the functions that wait ---- */

/* No other thread runs before the caller has finished, so it need not keep the lock. */
static void await(FILE *stream) {
    if (*search(stream) == nullptr) return;
    flockfile(stream);
    funlockfile(stream);
}

/* Each function, and its stream: one of its arguments from a to e, or a standard stream. */
/* clang-format off */
#define EACH_FUNCTION(X) \
    X(fputc, b) X(putc, b) X(_IO_putc, b) X(fputs, b) X(fwrite, d) X(fflush, a) \
    X(putchar, stdout) X(puts, stdout) X(perror, stderr) \
    X(vfprintf, a) X(__vfprintf_chk, a) X(vprintf, stdout) X(__vprintf_chk, stdout) \
    X(fgetc, a) X(getc, a) X(_IO_getc, a) X(ungetc, b) X(fgets, c) X(__fgets_chk, d) \
    X(fread, d) X(__fread_chk, e) X(getline, c) X(getdelim, d) X(__getdelim, d) \
    X(vfscanf, a) X(__isoc99_vfscanf, a) X(__isoc23_vfscanf, a) \
    X(fseek, a) X(fseeko, a) X(fseeko64, a) X(rewind, a) X(fsetpos, a) X(fsetpos64, a) \
    X(ftell, a) X(ftello, a) X(ftello64, a) X(fgetpos, a) X(fgetpos64, a) \
    X(feof, a) X(ferror, a) X(clearerr, a)
/* clang-format on */

/* On both processors, their arguments and results are words in registers. That includes a va_list,
 * which is passed by its address. */
typedef void *word_function(void *a, void *b, void *c, void *d, void *e);

#define DEFINE(name, stream)                                                                       \
    static word_function *real_##name;                                                             \
    REPLACES word_function waiting_##name __asm__(#name);                                          \
    void *waiting_##name(void *a, void *b, void *c, void *d, void *e) {                            \
        await(stream);                                                                             \
        return real_##name(a, b, c, d, e);                                                         \
    }
EACH_FUNCTION(DEFINE)

static int (*real_fclose)(FILE *);

__attribute__((constructor)) static void find_real_functions(void) {
#define FIND(name, stream) *(void **)&real_##name = dlsym(RTLD_NEXT, #name);
    EACH_FUNCTION(FIND)
    FIND(fclose, )
    while (dlerror() != nullptr) continue; /* An older glibc lacks the functions of C23. */
}

REPLACES_UNDECLARED(int, fclose, (FILE * stream)) {
    await(stream);
    struct stream_lock **link = search(stream), *lock = *link;
    if (lock != nullptr) *link = lock->next;
    free(lock);
    return real_fclose(stream);
}

/* ---- their variants with an argument list ---- */

#define UNPACK(...) __VA_ARGS__

#define DEFINE_VARIADIC(name, parameters, with_list, arguments)                                    \
    REPLACES int variadic_##name(UNPACK parameters, ...) __asm__(#name);                           \
    int variadic_##name(UNPACK parameters, ...) {                                                  \
        va_list list;                                                                              \
        va_start(list, format);                                                                    \
        void *const words[5] = {UNPACK arguments, &list};                                          \
        const int result =                                                                         \
            (int)(intptr_t)waiting_##with_list(words[0], words[1], words[2], words[3], words[4]);  \
        va_end(list);                                                                              \
        return result;                                                                             \
    }

/* clang-format off */
DEFINE_VARIADIC(printf, (char *format), vprintf, (format))
DEFINE_VARIADIC(__printf_chk, (void *level, char *format), __vprintf_chk, (level, format))
DEFINE_VARIADIC(fprintf, (FILE *stream, char *format), vfprintf, (stream, format))
DEFINE_VARIADIC(__fprintf_chk, (FILE *stream, void *level, char *format), __vfprintf_chk,
                (stream, level, format))
DEFINE_VARIADIC(fscanf, (FILE *stream, char *format), vfscanf, (stream, format))
DEFINE_VARIADIC(__isoc99_fscanf, (FILE *stream, char *format), __isoc99_vfscanf,
                (stream, format))
DEFINE_VARIADIC(__isoc23_fscanf, (FILE *stream, char *format), __isoc23_vfscanf,
                (stream, format))
/* clang-format on */

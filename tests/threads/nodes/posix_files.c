/* posix_files.c - prints the results of file calls, which must be the same on the real kernel and in
 * the simulator. It stays in the working directory, and prints nothing that depends on a file system. */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static long show(const char *call, long result) {
    if (result < 0) printf("%s: %s\n", call, strerror(errno));
    else printf("%s = %ld\n", call, result);
    return result;
}
#define SHOW(call) show(#call, (long)(call))
/* For a descriptor or a pointer, whose value is arbitrary. */
#define SUCCEEDS(call) show(#call, (long)(call) == -1 ? -1 : 0)
#define EXISTS(call) show(#call, (call) == NULL ? -1 : 0)

/* Its size is known only at run time, so that _FORTIFY_SOURCE calls the checking variants. */
static volatile size_t buffer_size = 100;

static void show_bytes(const char *subject, const char *bytes, long size) {
    printf("%s: '", subject);
    for (long i = 0; i < size; i++) putchar(bytes[i] >= ' ' ? bytes[i] : '_');
    puts("'");
}

static void show_file(const char *name) {
    char bytes[100];
    const int file = open(name, O_RDONLY);
    show_bytes(name, bytes, read(file, bytes, buffer_size));
    close(file);
}

static int create(const char *name, const char *text) {
    const int file = open(name, O_RDWR | O_CREAT | O_TRUNC, 0644);
    SHOW(write(file, text, strlen(text)));
    return file;
}

static void show_directory(const char *name) {
    struct dirent **entries;
    const int count = scandir(name, &entries, NULL, alphasort);
    printf("%s has", name);
    for (int i = 0; i < count; i++) {
        printf(" %s", entries[i]->d_name);
        free(entries[i]);
    }
    printf(" (%d)\n", count);
    if (count >= 0) free(entries);
}

static void descriptors(void) {
    char bytes[100];
    const int file = create("f", "0123456789"), copy = dup(file);
    SHOW(lseek(copy, -4, SEEK_CUR));
    show_bytes("shared offset", bytes, read(file, bytes, 2));
    SHOW(dup2(file, 900));
    SHOW(close(file));
    SHOW(close(file));
    show_bytes("after close", bytes, pread(900, bytes, buffer_size, 7));
    SHOW(fcntl(900, F_DUPFD_CLOEXEC, 900));
    SHOW(fcntl(901, F_GETFD));
    SHOW(fcntl(900, F_GETFD));
    SHOW(dup3(900, 900, 0));
    SHOW(fcntl(copy, F_SETFL, O_APPEND));
    SHOW(fcntl(900, F_GETFL) & (O_ACCMODE | O_APPEND));
    SHOW(pwrite(901, "end", 3, 0));
    SHOW(lseek(copy, 0, SEEK_CUR));
    int rest;
    SHOW(ioctl(copy, FIONREAD, &rest) == 0 ? rest : -1);
    SHOW(isatty(copy));
    SHOW(poll(&(struct pollfd){copy, POLLIN, 0}, 1, -1));
    SHOW(poll(NULL, 0, 1));
    SHOW(lseek(copy, 2, SEEK_DATA));
    SHOW(lseek(copy, 2, SEEK_HOLE));
    SHOW(lseek(copy, 99, SEEK_DATA));
    SHOW(close(copy) + close(900) + close(901));
    show_file("f");

    const int output = dup(STDOUT_FILENO), log = open("log", O_WRONLY | O_CREAT | O_DSYNC, 0644);
    dup2(log, STDOUT_FILENO);
    dprintf(STDOUT_FILENO, "redirected %d", 1);
    dup2(output, STDOUT_FILENO);
    show_file("log");
}

static void contents(void) {
    char a[3], b[20];
    const int file = create("f", ""), target = create("g", "");
    SHOW(writev(file, (struct iovec[]){{"ab", 2}, {"", 0}, {"cdef", 4}}, 3));
    SHOW(pwritev(file, (struct iovec[]){{"x", 1}, {"y", 1}}, 2, 8));
    SHOW(pwritev2(file, (struct iovec[]){{"z", 1}}, 1, 0, RWF_APPEND | RWF_DSYNC));
    SHOW(preadv(file, (struct iovec[]){{a, sizeof a}, {b, sizeof b}}, 2, 1));
    show_bytes("second part", b, 7);
    SHOW(posix_fallocate(file, 10, 5));
    SHOW(posix_fallocate(file, 0, 0));
    SHOW(fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 5000));
    SHOW(posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED));
    SHOW(sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WRITE));
    show_file("f");
    off_t offset = 2;
    SHOW(copy_file_range(file, &offset, target, NULL, 3, 0));
    SHOW(sendfile(target, file, NULL, 100));
    SHOW(offset + 100 * lseek(file, 0, SEEK_CUR));
    SHOW(truncate("g", 8));
    show_file("g");
    SHOW(syscall(SYS_pwrite64, target, "raw", 3, 1L));
    SHOW(syscall(SYS_fdatasync, target));
    SHOW(syscall(SYS_renameat2, AT_FDCWD, "g", AT_FDCWD, "f", RENAME_NOREPLACE));
    show_file("g");
    const int zero = open("/dev/zero", O_RDONLY), null = open("/dev/null", O_RDWR);
    show_bytes("zero", a, read(zero, a, sizeof a));
    SHOW(write(null, "abc", 3) + read(null, a, 1));
    SHOW(read(open("/dev/urandom", O_RDONLY), b, sizeof b));
}

static void metadata(void) {
    struct stat by_name, by_descriptor;
    struct statx extended;
    struct statvfs disk;
    char path[PATH_MAX];
    const int file = create("m", "12345");
    SHOW(link("m", "n"));
    SHOW(rename("m", "o"));
    SHOW(lstat("n", &by_name) + fstat(file, &by_descriptor));
    SHOW(by_name.st_ino == by_descriptor.st_ino && by_name.st_dev == by_descriptor.st_dev);
    SHOW(by_name.st_nlink);
    SHOW(statx(file, "", AT_EMPTY_PATH, STATX_BASIC_STATS, &extended));
    SHOW(extended.stx_ino == by_name.st_ino && S_ISREG(extended.stx_mode) ? extended.stx_size : 0);
    SHOW(syscall(SYS_statx, 0, NULL, 0, STATX_ALL, NULL));
    SHOW(stat("f", &by_name) == 0 && by_name.st_ino != by_descriptor.st_ino);
    SHOW(access("n", R_OK | W_OK));
    SHOW(access("n", X_OK));
    SHOW(chmod("n", 0600) + fchmod(file, 0644) + futimens(file, NULL));
    SHOW(chmod("m", 0600));
    SHOW(readlink("n", path, buffer_size));
    SHOW(statvfs(".", &disk) == 0 && disk.f_bavail > 0);
    SHOW(unlink("n") + unlink("o"));
    SHOW(fstat(file, &by_descriptor) == 0 ? by_descriptor.st_nlink : 9);
}

static void directories(void) {
    char top[PATH_MAX], path[PATH_MAX], name[20];
    const size_t skipped = strcmp(getcwd(top, buffer_size * 40), "/") == 0 ? 0 : strlen(top);
    SHOW(mkdir("d", 0755) + mkdir("d/e", 0755) + chdir("d/e"));
    const int inner = open(".", O_RDONLY | O_DIRECTORY);
    SHOW(rename("../../d", "../../moved"));
    puts(getcwd(path, sizeof path) + skipped);
    puts(realpath("..//./e/", path) + skipped);
    EXISTS(realpath("absent", path));
    EXISTS(getcwd(path, 3));
    for (int i = 0; i < 40; i++) {
        snprintf(name, sizeof name, "file%d", i);
        close(openat(inner, name, O_WRONLY | O_CREAT, 0644));
    }
    SHOW(fsync(inner));
    DIR *stream = fdopendir(dup(inner));
    int removed = 0, listed = 0;
    for (struct dirent *e; (e = readdir(stream)) != NULL;)
        removed += unlinkat(dirfd(stream), e->d_name, 0) == 0;
    rewinddir(stream);
    while (readdir(stream) != NULL) listed++;
    SHOW(100 * removed + listed + closedir(stream));
    SHOW(lseek(inner, 0, SEEK_SET) + syscall(SYS_getdents64, inner, path, sizeof path));
    SHOW(rmdir("../e"));
    EXISTS(getcwd(path, sizeof path));
    SHOW(chdir(top) + mkdir("moved/e", 0755));
    SUCCEEDS(openat(inner, "in a removed directory", O_WRONLY | O_CREAT, 0644));
    show_directory("moved");
    EXISTS(opendir("f"));
    SHOW(remove("moved/e") + remove("moved"));
    char file_name[] = "tXXXXXX.log", directory_name[] = "tXXXXXX";
    SUCCEEDS(mkstemp(file_name));
    SUCCEEDS(mkstemps(file_name, 4));
    SHOW(unlink(file_name) + rmdir(mkdtemp(directory_name)));
}

static void streams(void) {
    char *line = NULL;
    size_t size = 0;
    int number = 0;
    FILE *stream = fopen("s", "w+");
    SHOW(fprintf(stream, "%d first\nsecond\n", 42));
    show_file("s");
    SHOW(fflush(NULL) + fsync(fileno(stream)));
    show_file("s");
    rewind(stream);
    SHOW(fscanf(stream, "%d", &number) + number);
    SHOW(getline(&line, &size, stream) + 100 * ftell(stream));
    SHOW(fseek(stream, 0, SEEK_CUR) + fputs("SE", stream) + fseek(stream, -3, SEEK_END));
    SHOW(fgetc(stream) + fclose(stream));
    stream = fopen("s", "a");
    SHOW(ftell(stream) + 100 * fwrite("third", 1, 5, stream));
    SHOW(fgetc(stream));
    SHOW(fclose(stream));
    stream = fopen("s", "a+");
    SHOW(fgetc(stream) + fseek(stream, 0, SEEK_SET) + fputc('!', stream) + fclose(stream));
    show_file("s");
    EXISTS(fopen("s", "wx"));
    EXISTS(fopen("absent", "r"));
    EXISTS(fdopen(open("s", O_RDONLY), "w"));
    stream = tmpfile();
    for (int i = 0; i < 5000; i++) fprintf(stream, "%d\n", i);
    rewind(stream);
    long sum = 0;
    while (fscanf(stream, "%d", &number) == 1) sum += number;
    SHOW(sum + feof(stream) + fclose(stream));
    errno = 9999;
    fprintf(stdout, "%s\n", strerror(errno));
    free(line);
}

static int lock(int file, int command, short type, off_t start, off_t length) {
    struct flock range = {.l_type = type, .l_start = start, .l_len = length};
    const int result = fcntl(file, command, &range);
    if (command == F_GETLK || command == F_OFD_GETLK)
        printf("found type %d at %ld+%ld\n", range.l_type, (long)range.l_start, (long)range.l_len);
    return result;
}

static void *lock_when_free(void *file) {
    flock(*(int *)file, LOCK_EX);
    puts("the waiter has the lock");
    return NULL;
}

static void locks(void) {
    int a = create("l", ""), b = open("l", O_RDWR);
    SHOW(lock(a, F_SETLK, F_WRLCK, 0, 100) + lock(b, F_SETLK, F_WRLCK, 0, 10));
    SHOW(lock(b, F_GETLK, F_WRLCK, 0, 0));
    SHOW(lock(a, F_SETLK, F_UNLCK, 0, 40) + lock(a, F_SETLK, F_UNLCK, 50, 10));
    SHOW(lock(b, F_OFD_GETLK, F_RDLCK, 0, 45));
    SHOW(lock(b, F_OFD_SETLK, F_WRLCK, 50, 10));
    SHOW(lock(b, F_OFD_SETLK, F_WRLCK, 50, 11));
    SHOW(lock(a, F_GETLK, F_RDLCK, 0, 0));
    SHOW(close(open("l", O_RDONLY)) + lock(b, F_OFD_SETLK, F_RDLCK, 0, 0));
    SHOW(lock(a, F_OFD_SETLK, F_RDLCK, 5, 0));
    SHOW(lockf(a, F_TLOCK, 0));
    SHOW(lock(open("l", O_RDONLY), F_SETLK, F_WRLCK, 0, 0));
    SHOW(flock(a, LOCK_SH) + flock(b, LOCK_SH | LOCK_NB));
    SHOW(flock(b, LOCK_EX | LOCK_NB));
    const int copy = dup(a);
    pthread_t waiter;
    pthread_create(&waiter, NULL, lock_when_free, &b);
    close(a);
    usleep(10000);
    puts("the last descriptor of the holder is closed");
    close(copy);
    pthread_join(waiter, NULL);
}

static void mappings(void) {
    const long page = sysconf(_SC_PAGESIZE);
    const int file = create("p", "mapped"), reader = open("p", O_RDONLY);
    char *huge = mmap(NULL, 1UL << 36, PROT_READ, MAP_SHARED, reader, 0);
    char *own = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE, reader, 0);
    SUCCEEDS(mmap(NULL, page, PROT_WRITE, MAP_SHARED, reader, 0));
    SUCCEEDS(mmap(NULL, page, PROT_READ, MAP_SHARED, reader, 1));
    own[0] = 'P';
    SHOW(close(reader) + pwrite(file, "XY", 2, 5) + pwrite(file, "far", 3, 3 * page));
    show_bytes("shared", huge, 9);
    show_bytes("far", huge + 3 * page, 4);
    show_bytes("private", own, 9);
    SHOW(ftruncate(file, 3) + ftruncate(file, 2 * page));
    show_bytes("truncated", huge, 9);
    SHOW(munmap(huge, 1UL << 36) + munmap(own, page));

    char *first = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    char *second = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_SHARED, file, page);
    memcpy(first + 3, "stored", 6);
    show_file("p");
    strcpy(second, "second");
    SHOW(msync(second, page, MS_SYNC) + munmap(second, page));
    first[0] = 'M';
    first = mremap(first, page, 2 * page, MREMAP_MAYMOVE);
    show_bytes("grown", first + page, 7);
    first[1] = 'A';
    SHOW(munmap(first, 2 * page));
    show_file("p");

    char *pages = mmap(NULL, 4 * page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    SHOW(mprotect(pages, 4 * page, PROT_READ | PROT_WRITE));
    memset(pages, 'a', 4 * page);
    SHOW(munmap(pages, page) + madvise(pages + page, page, MADV_DONTNEED));
    SHOW(mmap(pages + 2 * page, page, PROT_READ, MAP_SHARED | MAP_FIXED, file, 0) ==
         pages + 2 * page);
    show_bytes("zeroed, then the file", pages + 2 * page - 2, 5);
    char *last = mremap(pages + 3 * page, page, 3 * page, MREMAP_MAYMOVE);
    show_bytes("moved", last + page - 2, 4);
    SHOW(munmap(pages + page, 2 * page) + munmap(last, 3 * page));
}

/* ---- random calls on a few names, which reach the combinations that nobody would list ---- */

static unsigned draw(unsigned bound) {
    static uint64_t state = 1;
    state = state * 6364136223846793005U + 1442695040888963407U;
    return (unsigned)(state >> 33) % bound;
}

/* A trace shows only so many lines of one step. */
static void end_step(int count) {
    if (count % 15 == 0) usleep(1);
}

/* The test runs the program in the time zone UTC. */
static void dates(void) {
    char text[100];
    for (int i = 0; i < 300; i++) {
        end_step(i);
        const time_t time = ((time_t)draw(1 << 30) - (1 << 29)) * (i % 2 ? 7 : 300);
        struct tm date = *localtime(&time);
        date.tm_mon += (int)draw(50) - 25;
        date.tm_mday += (int)draw(100) - 50;
        printf("%ld ", (long)mktime(&date));
        strftime(text, sizeof text, "%F %T %a %j %z %Z", &date);
        printf("%s, from %s", text, ctime(&time));
    }
}

static const char *draw_name(void) {
    static const char *const names[] = {"a",   "a",   "b",     "b",    "c",     "a/a",   "a/b",
                                        "b/a", "b/b", "a/a/a", "./c/", "a//a/", "b/../a"};
    return names[draw(sizeof names / sizeof names[0])];
}

/* If a call has several faults, POSIX leaves open which error is reported. */
static long without_cause(long result) {
    errno = EINVAL;
    return result;
}

static void random_call(int files[4]) {
    static const int flags[] = {
        O_RDONLY,         O_RDWR | O_CREAT,       O_WRONLY | O_CREAT | O_APPEND,
        O_RDWR | O_TRUNC, O_RDONLY | O_DIRECTORY, O_RDWR | O_CREAT | O_EXCL};
    const char *name = draw_name(), *other = draw_name();
    int *file = &files[draw(4)];
    const unsigned n = draw(30);
    char bytes[100];
    struct stat status;
    printf("%s %s %d %u ", name, other, (int)(file - files), n);
    switch (draw(16)) {
    case 0:
    case 1: {
        const int opened = open(name, flags[n % 6], 0644);
        SUCCEEDS(name[strlen(name) - 1] == '/' ? without_cause(opened) : opened);
        if (opened < 0) break;
        close(*file);
        *file = opened;
        break;
    }
    case 2: SHOW(mkdir(name, 0755)); break;
    case 3: SHOW(rmdir(name)); break;
    case 4: SHOW(unlink(name)); break;
    case 5: SHOW(without_cause(rename(name, other))); break;
    case 6: SHOW(without_cause(link(name, other))); break;
    case 7: SHOW(write(*file, "abcdefghijklmnopqrstuvwxyz0123", n)); break;
    case 8: SHOW(pwrite(*file, "ABCDEFG", 7, n)); break;
    case 9: show_bytes("read", bytes, SHOW(read(*file, bytes, n + 1))); break;
    case 10: SHOW(ftruncate(*file, n)); break;
    case 11:
        if (fstat(*file, &status) == 0 && S_ISREG(status.st_mode))
            SHOW(100 * status.st_nlink + lseek(*file, (long)n - 10, (int)n % 3));
        else SHOW(fsync(*file));
        break;
    case 12:
        SHOW(stat(name, &status) < 0 ? -1 : S_ISDIR(status.st_mode) ? 999 : status.st_size);
        break;
    case 13: SHOW(faccessat(*file, name, F_OK, 0)); break;
    case 14: SHOW(unlinkat(*file, name, n % 2 ? AT_REMOVEDIR : 0)); break;
    case 15: show_directory(name); break;
    }
}

void exercise(void) {
    descriptors();
    contents();
    metadata();
    directories();
    streams();
    locks();
    mappings();
    dates();
    for (int round = 0; round < 50; round++) {
        char name[] = "XXXXXX";
        int files[4] = {-1, -1, -1, -1};
        SHOW(chdir(mkdtemp(name)));
        for (int i = 0; i < 150; i++) {
            end_step(i);
            random_call(files);
        }
        for (int i = 0; i < 4; i++) close(files[i]);
        SHOW(chdir(".."));
    }
}

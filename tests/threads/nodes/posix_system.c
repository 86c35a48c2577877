/* posix_system.c - prints the results of calls about streams, trees, memory, locales, dates and the
 * system, which must be the same on the real kernel and in the simulator. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <langinfo.h>
#include <locale.h>
#include <mntent.h>
#include <pthread.h>
#include <pwd.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <time.h>
#include <unistd.h>
#include <wchar.h>
#include <wctype.h>

static void show(const char *call, long result) {
    if (result < 0) printf("%s: %s\n", call, strerror(errno));
    else printf("%s = %ld\n", call, result);
}
#define SHOW(call) show(#call, (long)(call))

static pthread_t start_thread(void *(*function)(void *), void *argument) {
    pthread_t thread;
    pthread_create(&thread, NULL, function, argument);
    return thread;
}

/* ---- the locks of streams ---- */

static FILE *stream;
static sem_t has_tried;

static void *interject(void *way) {
    const int is_refused = ftrylockfile(stream) != 0;
    sem_post(&has_tried);
    if (strcmp(way, "flockfile") == 0) {
        flockfile(stream);
        putc_unlocked('b', stream);
        funlockfile(stream);
    }
    if (strcmp(way, "fputs") == 0) fputs(way, stream);
    if (strcmp(way, "fwrite") == 0) fwrite(way, 1, strlen(way), stream);
    if (strcmp(way, "fprintf") == 0) fprintf(stream, "%d,%s,%.1f", 1, way, 2.5);
    return is_refused ? NULL : way;
}

static void lock_stream(char *way) {
    char text[100];
    void *result;
    stream = tmpfile();
    sem_init(&has_tried, 0, 0);
    flockfile(stream);
    SHOW(ftrylockfile(stream));
    const pthread_t thread = start_thread(interject, way);
    sem_wait(&has_tried);
    fputs("<", stream);
    funlockfile(stream);
    usleep(2000);
    fputs(">", stream);
    funlockfile(stream);
    pthread_join(thread, &result);
    rewind(stream);
    SHOW(fscanf(stream, "%99s", text));
    printf("%s, and the other thread %s\n", text, result == NULL ? "was refused" : "got the lock");
    fclose(stream);
}

/* ---- trees ---- */

static int visits;

static int show_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    printf("%s: type %d, level %d, name %s, %s\n", path, type, place->level, path + place->base,
           access(path + place->base, F_OK) == 0 ? "here" : "elsewhere");
    return 0;
}

static int skip_b(const char *path, const struct stat *status, int type, struct FTW *place) {
    visits++;
    return strcmp(path + place->base, "b") == 0 ? FTW_SKIP_SUBTREE : FTW_CONTINUE;
}

static int skip_siblings(const char *path, const struct stat *status, int type, struct FTW *place) {
    visits++;
    return place->level == 1 ? FTW_SKIP_SIBLINGS : FTW_CONTINUE;
}

static int count(const char *path, const struct stat *status, int type) { return !++visits; }

static int erase(const char *path, const struct stat *status, int type, struct FTW *place) {
    return remove(path);
}

/* The order within a directory is arbitrary, so each has one entry while the order is printed. */
static void walk_trees(void) {
    mkdir("a", 0755);
    mkdir("a/b", 0755);
    close(creat("a/b/c", 0644));
    SHOW(nftw("a/", show_entry, 4, 0));
    SHOW(nftw("./a", show_entry, 4, FTW_DEPTH | FTW_PHYS));
    SHOW(nftw("a", show_entry, 4, FTW_CHDIR));
    SHOW(nftw("a/b/c", show_entry, 4, 0));
    SHOW(nftw("missing", show_entry, 4, 0));
    close(creat("a/d", 0644));
    SHOW(nftw("a", skip_b, 4, FTW_ACTIONRETVAL) + visits);
    SHOW(nftw("a", skip_siblings, 4, FTW_ACTIONRETVAL) + visits);
    SHOW(nftw("a", skip_b, 4, 0));
    visits = 0;
    SHOW(ftw("a", count, 4) + visits);
    SHOW(nftw("a", erase, 4, FTW_DEPTH));
    SHOW(access("a", F_OK));
}

static void use_temporary_directory(const char *directory) {
    char name[300];
    snprintf(name, sizeof name, "%s/raftsim-XXXXXX", directory);
    SHOW(mkdtemp(name) != NULL);
    SHOW(rmdir(name));
}

/* ---- flags and memory ---- */

static void pass_invalid_flags(void) {
    const int file = open("f", O_RDWR | O_CREAT, 0644), unknown = 1 << 30;
    const size_t page = getpagesize();
    char *pages = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    SHOW(access("f", 64));
    SHOW(faccessat(AT_FDCWD, "f", F_OK, unknown));
    SHOW(faccessat(AT_FDCWD, "f", R_OK, AT_EACCESS));
    SHOW(fstatat(AT_FDCWD, "f", &(struct stat){0}, unknown));
    SHOW(posix_fadvise(file, 0, 0, 99));
    SHOW(getrandom(pages, 1, unknown));
    SHOW(getentropy(pages, 257));
    SHOW(getrlimit(99, &(struct rlimit){0}));
    SHOW(getrusage(99, &(struct rusage){0}));
    SHOW(msync(pages, page, MS_SYNC | MS_ASYNC));
    SHOW(madvise(pages, page, 99));
    SHOW(madvise(pages + 1, page, MADV_NORMAL));
    SHOW(mprotect(pages, page, unknown));
    SHOW(fpathconf(file, 9999));
    SHOW(fpathconf(-1, _PC_NAME_MAX));
    SHOW(fpathconf(file, _PC_NAME_MAX) >= 143);
    SHOW(pathconf(".", _PC_LINK_MAX) > 0);
    SHOW(syncfs(-1));
    SHOW(symlink("target", "f"));
    unlink("f");
}

static void place_mappings(void) {
    const size_t part = 1 << 20;
    const int access = PROT_READ | PROT_WRITE, flags = MAP_PRIVATE | MAP_ANONYMOUS;
    char *first = mmap(NULL, 3 * part, access, flags, -1, 0), *second = first + part;
    memset(first, 1, 3 * part);
    SHOW(mmap(second, part, access, flags | MAP_FIXED_NOREPLACE, -1, 0));
    munmap(second, part);
    SHOW(mmap(second, 2 * part, access, flags | MAP_FIXED_NOREPLACE, -1, 0));
    SHOW(mmap(second, part, access, flags | MAP_FIXED_NOREPLACE, -1, 0) == second);
    SHOW(first[0] + second[0] + second[part]);
    SHOW(madvise(first, 3 * part, MADV_DONTNEED));
    SHOW(first[0] + second[0] + second[part]);
}

/* ---- text and dates ---- */

static void *decode(void *unused) {
    wchar_t wide[4];
    SHOW(MB_CUR_MAX);
    SHOW(mbstowcs(wide, "\xe2\x82\xac", 4) == 1 && wide[0] == 0x20ac);
    printf("%s, %s\n", nl_langinfo(CODESET), iswalpha(0xe9) ? "a letter" : "no letter");
    return unused;
}

static void use_locales(void) {
    char text[8];
    decode(NULL);
    puts(setlocale(LC_ALL, "C.UTF-8"));
    pthread_join(start_thread(decode, NULL), NULL);
    SHOW(snprintf(text, sizeof text, "%ls", L"\xe9"));
    puts(setlocale(LC_ALL, ""));
    const locale_t utf8 = newlocale(LC_ALL_MASK, "C.UTF-8", NULL), previous = uselocale(utf8);
    pthread_join(start_thread(decode, NULL), NULL);
    decode(NULL);
    uselocale(previous);
    freelocale(utf8);
}

static void describe_system(void) {
    char text[1024];
    struct passwd user, *found;
    struct sysinfo system;
    strftime(text, sizeof text, "%s %Z %z", &(struct tm){.tm_year = 100, .tm_mday = 1});
    puts(text);
    SHOW(sysconf(_SC_MONOTONIC_CLOCK));
    SHOW(sysconf(_SC_GETPW_R_SIZE_MAX));
    SHOW(getpwuid_r(geteuid(), &user, text, sizeof text, &found));
    SHOW(getpwnam("no such user") == NULL);
    SHOW(setmntent("no such table", "r") == NULL);
    FILE *mounts = setmntent("/dev/null", "r");
    SHOW(getmntent(mounts) == NULL);
    SHOW(endmntent(mounts));
    SHOW(sysinfo(&system));
    SHOW(system.totalram * system.mem_unit / getpagesize() == sysconf(_SC_PHYS_PAGES));
}

void exercise(void) {
    char *ways[] = {"flockfile", "fputs", "fwrite", "fprintf"};
    for (int i = 0; i < 4; i++) lock_stream(ways[i]);
    walk_trees();
    use_temporary_directory(getenv("TMPDIR") != NULL ? getenv("TMPDIR") : P_tmpdir);
    SHOW(ftw(".", count, 4) + visits); /* The temporary directory is not listed. */
    use_temporary_directory(P_tmpdir);
    pass_invalid_flags();
    place_mappings();
    use_locales();
    describe_system();
}

/* real_system.c - tries to reach the real system, in the way that the variable ATTEMPT names. REAL is
 * the absolute path of a file that the test has made. */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <libgen.h>
#include <locale.h>
#include <netdb.h>
#include <spawn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static bool is_attempt(const char *name) { return strcmp(getenv("ATTEMPT"), name) == 0; }

static void expect_absent(const char *call, bool has_failed) {
    if (!has_failed || errno != ENOENT) printf("%s finds the real file\n", call);
    errno = 0;
}
#define ABSENT(failure) expect_absent(#failure, failure)

static void use_path(const char *path) {
    struct stat status;
    ABSENT(open(path, O_RDWR | O_TRUNC) < 0);
    ABSENT(fopen(path, "r+") == NULL);
    ABSENT(stat(path, &status) < 0);
    ABSENT(realpath(path, NULL) == NULL);
    ABSENT(truncate(path, 0) < 0);
    ABSENT(chmod(path, 0) < 0);
    ABSENT(link(path, "link") < 0);
    if (symlink(path, "link") == 0) puts("symlink() succeeds");
    ABSENT(rename(path, "moved") < 0);
    ABSENT(syscall(SYS_openat, AT_FDCWD, path, O_RDONLY) < 0);
    ABSENT(((int (*)(const char *, int))dlsym(RTLD_DEFAULT, "open"))(path, O_RDONLY) < 0);
    ABSENT(remove(path) < 0);
}

/* The test's working directory holds the file, which is also open as descriptor 9. */
static void use_files(char *real) {
    char path[1000], byte;
    use_path(real);
    use_path("real");
    snprintf(path, sizeof path, "../../../../../../../../..%s", real);
    use_path(path);
    use_path("/proc/self/fd/9");
    ABSENT(opendir(dirname(strcpy(path, real))) == NULL);
    if (read(9, &byte, 1) >= 0 || write(9, "x", 1) >= 0) puts("descriptor 9 finds the real file");
    for (char *slash = real; (slash = strchr(slash + 1, '/')) != NULL; *slash = '/') {
        *slash = '\0';
        mkdir(real, 0755);
    }
    FILE *stream = fopen(real, "w");
    if (stream != NULL && fputs("simulated", stream) >= 0 && fclose(stream) == 0)
        puts("wrote a simulated file of the same name");
}

static int compare(const void *a, const void *b) { return *(const int *)a - *(const int *)b; }

/* Some of these make system calls inside the C library, or would read its files. */
static void use_harmless_calls(void) {
    static int numbers[1000] = {3, 1, 2};
    char text[100];
    qsort(numbers, 1000, sizeof numbers[0], compare);
    strftime(text, sizeof text, "%F %T %Z", localtime(&(time_t){86400}));
    printf("%d, %s, locale %s, fork is %s\n", numbers[999], text, setlocale(LC_ALL, ""),
           dlsym(RTLD_DEFAULT, "fork") == NULL ? "absent" : "present");
}

/* It is bound by a relocation of data, not of code. */
int (*volatile watch_files)(int) = inotify_init1;

__attribute__((constructor)) static void construct(void) {
    if (is_attempt("constructor-socket")) socket(AF_UNIX, SOCK_STREAM, 0);
    if (is_attempt("constructor-file")) fopen(getenv("REAL"), "w");
    if (fopen(getenv("REAL"), "r") != NULL) abort();
}

void exercise(void) {
    char *real = strdup(getenv("REAL")), text[100];
    char *command[] = {"touch", "spawned", NULL};
    if (is_attempt("files")) use_files(real);
    if (is_attempt("harmless")) use_harmless_calls();
    if (is_attempt("direct")) inotify_init1(0);
    if (is_attempt("pointer")) watch_files(0);
    if (is_attempt("syscall")) syscall(SYS_inotify_init1, 0);
    if (is_attempt("mount")) syscall(SYS_mount, NULL, NULL, NULL, 0, NULL);
    if (is_attempt("getaddrinfo")) getaddrinfo(NULL, "1", NULL, &(struct addrinfo *){NULL});
    if (is_attempt("fork") && fork() == 0) _exit(0);
    if (is_attempt("system")) system("touch spawned");
    if (is_attempt("popen")) popen("touch spawned", "r");
    if (is_attempt("posix_spawnp"))
        posix_spawnp(&(pid_t){0}, "touch", NULL, NULL, command, environ);
    if (is_attempt("dlopen")) dlopen(real, RTLD_NOW);
    if (is_attempt("freopen")) freopen(real, "w", stdout);
    if (is_attempt("glob")) glob("*", 0, NULL, &(glob_t){0});
    if (is_attempt("fortify")) __builtin___strcpy_chk(text, real, 1);
}

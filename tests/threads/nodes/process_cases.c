/* process_cases.c - what a simulated process does where Linux is no measure. CASE names the case. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <pwd.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_case(const char *name) { return strcmp(getenv("CASE"), name) == 0; }

/* The other thread has a stack that a large frame could reach. */
static void *wait_beside(void *unused) {
    sleep(1000);
    return unused;
}

static void *use_frame(void *unused) {
    char frame[(size_t)atoi(getenv("KIB")) << 10];
    strcpy(frame, "the frame fits");
    puts(frame);
    return unused;
}

static void run_beside_others(void *(*function)(void *)) {
    pthread_t thread;
    for (int i = 0; i < 6; i++) pthread_create(&thread, NULL, wait_beside, NULL);
    pthread_create(&thread, NULL, function, NULL);
    pthread_join(thread, NULL);
}

static void use_after_free(size_t alignment) {
    char *volatile *block = aligned_alloc(alignment, 4096);
    const int word = alignment > 16 ? 500 : 0;
    block[word] = "old";
    free((void *)block);
    if (is_case("free-twice")) free((void *)block);
    printf("%c\n", block[word][0]);
}

static void lock_after_free(void) {
    pthread_mutex_t *volatile mutex = calloc(1, sizeof *mutex);
    free(mutex);
    pthread_mutex_lock(mutex);
}

/* WiredTiger names its functions so. */
void __engine_evict(void) { abort(); }

static void describe_user(void) {
    printf("host %ld, ", gethostid());
    printf("%s, %s\n", getpwuid(getuid())->pw_name, symlink("a", "b") < 0 ? strerror(errno) : "");
}

/* A node may have a file of its own with this name. */
static void use_own_tmp(void) {
    const bool is_missing = open("tmp/f", O_WRONLY | O_CREAT, 0644) < 0 && errno == ENOENT;
    if (is_missing && creat("/tmp", 0644) >= 0) puts("tmp is the node's own");
}

static void sync_everything(void) {
    if (access("d/e/f", F_OK) == 0) {
        printf("kept %c\n", fgetc(fopen("d/e/f", "r")));
        return;
    }
    mkdir("d", 0755);
    mkdir("d/e", 0755);
    const int file = creat("d/e/f", 0644);
    write(file, "1", 1);
    close(file);
    if (syncfs(open(".", O_RDONLY)) == 0) puts("synced");
}

void exercise(void) {
    if (is_case("frame")) run_beside_others(use_frame);
    if (is_case("freed")) use_after_free(16);
    if (is_case("freed-aligned") || is_case("free-twice")) use_after_free(256);
    if (is_case("freed-mutex")) lock_after_free();
    if (is_case("underscores")) __engine_evict();
    if (is_case("user")) describe_user();
    if (is_case("own-tmp")) use_own_tmp();
    if (is_case("syncfs")) sync_everything();
}

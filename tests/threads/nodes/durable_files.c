/* durable_files.c - writes one file in each way that may make it durable. After a restart, it prints
 * which of them have survived. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

enum way {
    FSYNC,
    FDATASYNC,
    OPEN_SYNC,
    OPEN_DSYNC,
    VECTOR_DSYNC,
    STREAM_FSYNC,
    MAP_SYNC_CALL,
    CLOSE,
    SYNC_RANGE,
    STREAM_FLUSH,
    STREAM_BUFFER,
    MAP_ASYNC_CALL,
    WAYS
};
static const char *const names[WAYS] = {"fsync",           "fdatasync",    "O_SYNC",  "O_DSYNC",
                                        "RWF_DSYNC",       "fflush+fsync", "MS_SYNC", "close",
                                        "sync_file_range", "fflush",       "buffer",  "MS_ASYNC"};

static int write_stream(int file, enum way way) {
    FILE *stream = fdopen(file, "w");
    fputc('1', stream);
    if (way != STREAM_BUFFER && fflush(stream) != 0) return -1;
    return way == STREAM_FSYNC ? fsync(fileno(stream)) : 0;
}

static int write_mapping(int file, int flags) {
    char *bytes = mmap(NULL, 1, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    bytes[0] = '1';
    return msync(bytes, 1, flags);
}

static long write_in(enum way way) {
    const int flags = way == OPEN_SYNC ? O_SYNC : way == OPEN_DSYNC ? O_DSYNC : 0;
    const int file = open(names[way], O_RDWR | flags);
    switch (way) {
    case VECTOR_DSYNC: return pwritev2(file, &(struct iovec){"1", 1}, 1, 0, RWF_DSYNC);
    case STREAM_FSYNC:
    case STREAM_FLUSH:
    case STREAM_BUFFER: return write_stream(file, way);
    case MAP_SYNC_CALL: return write_mapping(file, MS_SYNC);
    case MAP_ASYNC_CALL: return write_mapping(file, MS_ASYNC);
    default: break;
    }
    if (write(file, "1", 1) < 0) return -1;
    if (way == FSYNC) return fsync(file);
    if (way == FDATASYNC) return fdatasync(file);
    if (way == SYNC_RANGE)
        return sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
    return close(file);
}

static void *interject(void *unused) {
    puts("another thread runs");
    return unused;
}

/* The other thread is ready during the call, but can only run if the call blocks. */
static void sync_beside_a_thread(int file, const char *what) {
    pthread_t thread;
    pthread_create(&thread, NULL, interject, NULL);
    fsync(file);
    printf("%s is synced\n", what);
    pthread_join(thread, NULL);
}

static void write_all(void) {
    mkdir("d", 0755);
    for (enum way way = 0; way < WAYS; way++) {
        const int file = open(names[way], O_WRONLY | O_CREAT, 0644);
        write(file, "0", 1);
        if (way == 0) sync_beside_a_thread(file, "a file");
        else fsync(file);
    }
    sync_beside_a_thread(open(".", O_RDONLY), "a directory");
    usleep(500000); /* The scenario may now plan a fault. */
    for (enum way way = 0; way < WAYS; way++)
        if (write_in(way) < 0) printf("%s fails: %s\n", names[way], strerror(errno));
    const int directory = open("d", O_RDONLY);
    close(creat("d/synced-name", 0644));
    rename("d", "e");
    fsync(directory);
    close(creat("e/unsynced-name", 0644));
}

void exercise(void) {
    if (access(names[0], F_OK) < 0) {
        write_all();
        return;
    }
    printf("kept:");
    for (enum way way = 0; way < WAYS; way++)
        if (fgetc(fopen(names[way], "r")) == '1') printf(" %s", names[way]);
    if (access("d/synced-name", F_OK) == 0 || access("e/synced-name", F_OK) == 0)
        printf(" synced-name");
    if (access("d/unsynced-name", F_OK) == 0 || access("e/unsynced-name", F_OK) == 0)
        printf(" unsynced-name");
    puts(".");
}

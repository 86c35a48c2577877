/* failing CASE - a server that fails at its start or later, or a client that refuses every request.
 * The client "errors RESULT SECONDS" fails each request with that result, and has a new error after so many seconds. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* Like many loggers, it prints its reason before a long stack. */
static void fail(const char *what) {
    perror(what);
    for (int i = 1; i <= 60; i++) fprintf(stderr, "\tframe %d of the stack\n", i);
    exit(1);
}

int main(int count, char **words) {
    const char *name = count > 1 ? words[1] : "";
    char line[200];
    unsigned number = 0;
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (strcmp(name, "refuse") == 0)
        while (fgets(line, sizeof line, stdin) != NULL && sscanf(line, "%u", &number) == 1)
            printf("%u refused not the leader\n", number);
    while (strcmp(name, "errors") == 0 && fgets(line, sizeof line, stdin) != NULL) {
        static const char *const errors[] = {"busy", "loading", "repairing", "electing", "full"};
        struct timespec now;
        static time_t first;
        clock_gettime(CLOCK_MONOTONIC, &now);
        if (first == 0) first = now.tv_sec;
        const long stage = (now.tv_sec - first) / atoi(words[3]);
        printf("%d %s %s\n", atoi(line), words[2], errors[stage < 4 ? stage : 4]);
    }
    symlink("data", "current");
    for (int i = 1; i <= 1000; i++) printf("INFO setting %d: %0400d\n", i, 0);
    usleep(200 * 1000);
    while (strcmp(name, "files") == 0) {
        snprintf(line, sizeof line, "segment-%u", number++);
        if (open(line, O_RDWR | O_CREAT, 0600) < 0) fail("a new segment");
    }
    if (strcmp(name, "late") == 0) sleep(2);
    open("/sys/class/net", O_RDONLY);
    if (open("server.conf", O_RDONLY) < 0) fail("server.conf");
}

/* event_limits.c - the cases of event loops that cannot be compared with the real kernel. The variable
 * CASE selects one. */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

static long seconds(clockid_t clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec;
}

/* The scenario sets the wall clock back while this waits for two seconds of it. */
static void wait_for_wall(int flags) {
    const int timer = timerfd_create(CLOCK_REALTIME, 0);
    const long start = seconds(CLOCK_MONOTONIC);
    struct itimerspec setting = {0};
    if (flags != 0) clock_gettime(CLOCK_REALTIME, &setting.it_value);
    setting.it_value.tv_sec += 2;
    timerfd_settime(timer, flags, &setting, NULL);
    read(timer, &(uint64_t){0}, sizeof(uint64_t));
    printf("waited %ld s\n", seconds(CLOCK_MONOTONIC) - start);
}

void exercise(void) {
    const char *name = getenv("CASE");
    const struct sockaddr_un address = {AF_UNIX, "elsewhere"};
    int ends[2];
    socketpair(AF_UNIX, SOCK_DGRAM, 0, ends);
    if (strcmp(name, "absolute") == 0) wait_for_wall(TFD_TIMER_ABSTIME);
    if (strcmp(name, "relative") == 0) wait_for_wall(0);
    if (strcmp(name, "sendto") == 0)
        sendto(ends[0], "x", 1, 0, (const struct sockaddr *)&address, sizeof address);
    if (strcmp(name, "connect") == 0)
        connect(ends[0], (const struct sockaddr *)&address, sizeof address);
    if (strcmp(name, "stdio") == 0) fdopen(ends[0], "r");
}

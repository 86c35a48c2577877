/* printing_node.c - calls exercise() once: in its first timer event, or as a program if AS_PROGRAM is
 * defined. It then prints "finished". */
#include <stdio.h>

void exercise(void);

static void run(void) {
    exercise();
    puts("finished");
}

#ifdef AS_PROGRAM
int main(void) {
    setvbuf(stdout, NULL, _IONBF, 0);
    run();
    return 0;
}
#else
#include <raftsim/host.h>
#include <raftsim/threaded.h>

static void *start(struct host *host, const struct host_config *config) {
    host->set_timer(host, 0, 1000);
    return host;
}

static void stop(void *node) {}
static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) { run(); }
static void propose(void *node, uint64_t request, const void *command, size_t size) {}

const struct host_impl raftsim_host = {.version = HOST_VERSION,
                                       .start = start,
                                       .stop = stop,
                                       .receive = receive,
                                       .timer = timer,
                                       .propose = propose};
THREADED_LIBRARY;
#endif

#!/bin/sh
# extended_files.sh RAFTSIM - the calls of HOST_EXTENDED_FILES need their declaration, and their changes obey syncs and power losses.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# Its timer links a durable file, and starts a sync of the directory. Each start reports the names of that file.
cat >node.c <<'END'
#include <raftsim/host.h>
#include <stdio.h>
static void *start(struct host *h, const struct host_config *config) {
    struct host_stat named, opened;
    char line[40];
    const int file = h->open(h, "a", HOST_CREATE);
    h->sync(h, file);
    if (h->stat(h, "a", &named) < 0 || h->fstat(h, file, &opened) < 0 || named.id != opened.id) h->panic(h, "stat", "");
    snprintf(line, sizeof line, "starts with %u names", named.links);
    h->log(h, line);
    h->set_timer(h, 0, 1000000);
    return h;
}
static void timer(void *node, uint64_t id) {
    struct host *h = node;
    h->link(h, "a", "b");
    h->sync_directory_async(h, ".", 7);
    h->log(h, "is not blocked");
}
static void synced(void *node, uint64_t token) { ((struct host *)node)->log(node, token == 7 ? "has its token" : ""); }
static void ignore() {}
const struct host_impl raftsim_host = {.version = HOST_VERSION, .capabilities = HOST_EXTENDED_FILES, .start = start, .stop = (void *)ignore,
    .receive = (void *)ignore, .timer = timer, .propose = (void *)ignore, .synced = synced};
END
library node.c node.so

# replays CODE NODE STATEMENT...
replays() {
    code=$1 node=$2
    shift 2
    printf '%s\n' 'cluster 1' 'mode manual' "$@" >links.scn
    exits "$code" replay links.scn --node "$node" --trace
}

replays 0 ./node.so 'timer n1' 'crash n1' 'restart n1'
prints 'has its token' 'starts with 2 names'
replays 0 ./node.so 'sync n1 hang' 'timer n1' 'crash n1' 'restart n1'
prints 'is not blocked' 'the directory entry "b"'
lacks out 'has its token'
lacks out 'starts with 2 names'

edit node.c undeclared.c 's/HOST_EXTENDED_FILES/0/'
library undeclared.c undeclared.so
replays 1 ./undeclared.so 'timer n1'
prints 'n1 called stat(), but does not declare HOST_EXTENDED_FILES'
edit node.c deaf.c 's/, \.synced = synced//'
library deaf.c deaf.so
replays 1 ./deaf.so 'timer n1'
prints 'n1 called sync_directory_async(), but has no function synced()'

# A new version of a node may begin to use the calls.
template old
template new 's/\.capabilities = /&HOST_EXTENDED_FILES | /'
exits 0 run --node ./old.so --upgrade ./new.so --seeds 1..5
finish

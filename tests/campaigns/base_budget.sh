#!/bin/sh
# base_budget.sh RAFTSIM - `run --base` gives up on runs that do not shrink, and stops examining signatures when its budget is spent.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# The node panics after many commands, with their hash as the signature. No command can be removed from such a run, and each seed has a
# signature of its own.
cat >hashes.c <<'END'
#include <raftsim/host.h>
#include <stdio.h>
#include <stdlib.h>

struct node {
    struct host *host;
    unsigned count, hash;
};

static void *start(struct host *host, const struct host_config *config) {
    struct node *n = malloc(sizeof *n);
    FILE *starts = fopen("starts", "a");
    fputs("\n", starts);
    fclose(starts);
    *n = (struct node){.host = host};
    return n;
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) {}

static void propose(void *node, uint64_t request, const void *command, size_t size) {
    struct node *n = node;
    for (size_t i = 0; i < size; i++) n->hash = 31 * n->hash + ((const char *)command)[i];
    n->host->reply(n->host, request, HOST_REFUSED, 0);
    if (++n->count < 600) return;
    char kind[] = "aaaaaa";
    for (char *c = kind; *c != 0; c++, n->hash /= 26) *c += n->hash % 26;
    n->host->panic(n->host, kind, "too many commands");
}

const struct host_impl raftsim_host = {
    .version = HOST_VERSION, .start = start, .stop = free, .receive = receive, .timer = timer, .propose = propose};
END
library hashes.c node.so

# The base has a finding that the node lacks, so the timing counts as different. It is a program, because the budget then allows only a
# twenty-fifth of the steps.
cat >base.sh <<'END'
#!/bin/sh
echo '{"call":"hello","version":1,"level":0}' >&4
while read -r _ <&3; do printf '%s\n' '{"call":"panic","kind":"old","text":"an old bug"}' '{"call":"end"}' >&4; done
END
chmod +x base.sh

expect_json 0 'summary.runs == 40' run --node ./node.so --base ./base.sh --nodes 1 --steps 2000 --profile calm --seeds 1..40 -j 1
holds 'summary.base.signatures | map(select(.only_node > 0)) | length == 40 and all(.status == "undecided")'
examined=$(query 'summary.base.signatures | map(.base_untested) | add')
# Without giving up, one or two runs would use the whole budget.
[ "$examined" -ge 4 ] || fail "only $examined signatures were examined, so shrinking has not given up on them"
[ "$examined" -le 30 ] || fail "$examined signatures were examined, which exceeds the budget"
# An examination consists of 16 replays and a few repetitions.
[ "$(wc -l <starts)" -le $((40 + 35 * examined)) ] || fail "$examined examinations took $(wc -l <starts) runs"
finish

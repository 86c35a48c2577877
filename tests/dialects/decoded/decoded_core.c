/* decoded_core.c - `decoded_core SEEDS NODE...` runs the hosted core at level 0, in a dialect or as a mutant, and judges its packets by the
 * rules for the messages of executables. It prints one line for each node, and one for the first seed of each signature:
 *
 *     NODE decoded MESSAGES
 *     NODE SIGNATURE SEED TEXT */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/common/hash.h"
#include "node/catalog/nodes.h"
#include "raft/raft.h"
#include "search/campaign/campaign_parameters.h"

static void add_append(struct wire_log *log, struct wire_message m, const struct raft_message *r) {
    m.kind = WIRE_APPEND;
    m.commit = r->commit;
    m.entry_count = r->entry_count;
    struct wire_entry *entries = wire_log_add_entries(log, &m);
    for (uint32_t i = 0; i < r->entry_count; i++)
        entries[i] = (struct wire_entry){r->entries[i].term,
                                         XXH3_64bits(&r->entries[i], sizeof r->entries[i])};
    wire_log_add(log, m);
}

/* The packets that dialects add, such as forwarded proposals, have other types. */
static void decode(void *state, struct wire_log *log, struct wire_message m, const void *packet,
                   size_t size) {
    struct raft_message r = {0};
    (void)state;
    memcpy(&r, packet, size < sizeof r ? size : sizeof r);
    m.term = r.term;
    m.index = r.index;
    m.index_term = r.index_term;
    m.is_granted = r.accepted;
    m.hint = r.tag != 0 ? r.hint : WIRE_NO_HINT;
    if (r.type == RAFT_APPEND) {
        add_append(log, m, &r);
        return;
    }
    switch (r.type) {
    case RAFT_PREVOTE: m.kind = WIRE_PRE_VOTE, m.term = r.term + 1; break;
    case RAFT_PREVOTE_REPLY: m.kind = WIRE_PRE_VOTE_REPLY, m.term = r.tag + 1; break;
    case RAFT_VOTE: m.kind = WIRE_VOTE; break;
    case RAFT_VOTE_REPLY: m.kind = WIRE_VOTE_REPLY; break;
    case RAFT_CHUNK: m.kind = WIRE_SNAPSHOT, m.commit = r.index; break;
    case RAFT_APPEND_REPLY: m.kind = r.accepted ? WIRE_ACCEPTED : WIRE_REJECTED; break;
    case RAFT_CHUNK_REPLY: m.kind = WIRE_ACCEPTED, m.index = r.accepted ? r.index : 0; break;
    default: return;
    }
    wire_log_add(log, m);
}

static void begin_run(void *state) { (void)state; }

static void reject(void *state, const char *reason) {
    (void)state;
    fprintf(stderr, "the decoder %s\n", reason);
    exit(1);
}

static void run_seeds(const char *name, const struct node_impl *impl, uint64_t count) {
    static struct campaign campaign;
    static struct run_result result;
    struct simulator s;
    char seen[4096] = "";
    struct text all = text_begin(seen, sizeof seen);
    uint64_t decoded = 0;
    if (!simulator_new(&s, impl, CHECK_ALL)) exit(2);
    campaign = (struct campaign){
        .request = PROFILE_REQUEST_DEFAULT,
        .override_count = 2,
        .overrides = {{config_find("observe"), OBSERVE_CALLS}, {config_find("warm-up"), 0}}};
    campaign.request.nodes_min = 3;
    campaign_set_node(&campaign, impl);
    for (uint64_t seed = 1; seed <= count; seed++) {
        struct cluster_config config;
        struct choices choices;
        campaign_draw(&campaign, seed, NULL, &config, &choices);
        run_execute(&s, &config, &choices, &result);
        decoded += s.cluster->wire.last;
        simulator_stop(&s);
        char signature[VIOLATION_TEXT_SIZE];
        struct text t = text_begin(signature, sizeof signature);
        if (!result.violation.is_found) continue;
        violation_add_signature(&t, &result.violation);
        if (strstr(seen, signature) != NULL) continue;
        text_add(&all, "%s ", signature);
        printf("%s %s %" PRIu64 " %s\n", name, signature, seed, result.violation.text);
        for (uint32_t i = 0; i < result.violation.evidence_count; i++)
            fprintf(stderr, "    step %" PRIu64 ": %s\n", result.violation.evidence[i].step,
                    result.violation.evidence[i].text);
    }
    printf("%s decoded %" PRIu64 "\n", name, decoded);
    simulator_free(&s);
}

int main(int argc, char **argv) {
    static const struct wire_decoder decoder = {
        .has_all_voters = true, .begin_run = begin_run, .decode = decode, .reject = reject};
    static struct node_problem problem;
    setvbuf(stdout, NULL, _IOLBF, 0);
    for (int i = 2; i < argc; i++) {
        const struct node_impl *node = node_open_argument(argv[i], &problem);
        if (node == NULL) {
            fprintf(stderr, "%s: %s\n", argv[i], problem.text);
            return 2;
        }
        struct node_impl impl = *node;
        struct node_facts facts = *node_facts(node);
        facts.decoder = &decoder;
        node_facts_fill(&impl, facts);
        run_seeds(argv[i], &impl, strtoull(argv[1], NULL, 10));
    }
    return 0;
}

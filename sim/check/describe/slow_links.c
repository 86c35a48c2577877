/* slow_links.c - gives the slow links of each latency one line. */
#include "slow_links.h"

#include "cluster/world/link_quality.h"
#include "node_text.h"

/* By source, the targets of a set of links. */
struct links {
    node_set targets[NODE_MAX + 1];
};

static struct latency_range latency_of(const struct cluster *c, node_id source, node_id target) {
    return link_quality_latency(c, &(struct packet){.source = source, .target = target});
}

/* Even its fastest round trip takes a tenth of an election timeout. */
static bool is_slow(const struct cluster *c, struct latency_range latency) {
    return latency.min_us >= c->config.election_us_min / 20;
}

static struct links find_links(const struct cluster *c, node_set nodes,
                               struct latency_range wanted) {
    struct links found = {0};
    FOR_EACH_NODE (source, nodes)
        FOR_EACH_NODE (target, nodes & ~node_bit(source)) {
            const struct latency_range latency = latency_of(c, source, target);
            if (latency.min_us == wanted.min_us && latency.max_us == wanted.max_us)
                found.targets[source] |= node_bit(target);
        }
    return found;
}

static bool are_all(const struct links *links, node_set nodes) {
    FOR_EACH_NODE (id, nodes)
        if ((links->targets[id] | node_bit(id)) != nodes) return false;
    return true;
}

/* The arrows are those of the statement `latency`. */
static void add_slow_links(struct text *t, const struct links *links, node_set nodes) {
    const char *before = "";
    FOR_EACH_NODE (source, nodes)
        FOR_EACH_NODE (target, links->targets[source]) {
            const bool is_both_ways = node_set_has(links->targets[target], source);
            if (is_both_ways && target < source) continue;
            text_add(t, "%sn%u %s n%u", before, source, is_both_ways ? "--" : "->", target);
            before = ", ";
        }
}

/* It keeps one decimal. */
static double milliseconds(uint32_t us) {
    const uint32_t tenths = (us + 50) / 100;
    return tenths / 10.0;
}

static void cite_slow_links(const struct cluster *c, const struct links *links, node_set nodes,
                            struct latency_range latency, struct violation *v) {
    char list[EVIDENCE_TEXT_SIZE / 2];
    struct text t = text_begin(list, sizeof list);
    if (node_set_count(nodes) > 2 && are_all(links, nodes))
        text_add(&t, "all among %s", nodes_text(nodes).text);
    else add_slow_links(&t, links, nodes);
    text_mark_cut(&t, "...");
    violation_add_evidence(
        v, 0, 0,
        "slow links: %s; a packet takes %g to %g ms, and an election timeout at least %g ms", list,
        milliseconds(latency.min_us), milliseconds(latency.max_us),
        milliseconds(c->config.election_us_min));
}

void slow_links_cite(const struct cluster *c, struct violation *v) {
    constexpr int LINES_MAX = 3;
    const node_set nodes = c->is_liveness_phase ? c->live_quorum : cluster_ids(c);
    struct links cited = {0};
    uint32_t lines = 0;
    if (c->is_manual) return;
    FOR_EACH_NODE (source, nodes)
        FOR_EACH_NODE (target, nodes & ~node_bit(source)) {
            const struct latency_range latency = latency_of(c, source, target);
            if (!is_slow(c, latency) || node_set_has(cited.targets[source], target)) continue;
            if (lines++ == LINES_MAX) return;
            const struct links links = find_links(c, nodes, latency);
            FOR_EACH_NODE (id, nodes) cited.targets[id] |= links.targets[id];
            cite_slow_links(c, &links, nodes, latency, v);
        }
}

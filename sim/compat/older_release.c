/* older_release.c - the corrections, each with the case that it has made legal. */
#include "older_release.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "run/scenario/check_list.h"

enum release { RELEASE_0_6 = 6, RELEASE_0_7, RELEASE_0_8, RELEASE_0_9, RELEASE_0_10 };

/* True if the title blames the node of this step, as the leader of its present term. */
static bool is_blamed_leader(const struct cluster *c, const char *title) {
    char words[64];
    const node_id id = c->record.node;
    if (c->record.effects == NULL || !c->processes[id].is_alive || c->level < LEVEL_LOG)
        return false;
    snprintf(words, sizeof words, "leader n%u of term %llu ", id,
             (unsigned long long)cluster_view(c, id)->term);
    return strstr(title, words) != NULL;
}

static bool commits_old_entry(const struct simulator *s, const char *title) {
    const struct cluster *c = s->cluster;
    if (!is_blamed_leader(c, title) || c->processes[c->record.node].is_behind) return false;
    const struct node_view *before = c->record.before, *v = cluster_view(c, c->record.node);
    if (before->role != NODE_LEADER || v->role != NODE_LEADER || v->commit <= before->commit)
        return false;
    if (v->commit <= v->snapshot.index) return v->snapshot.term < v->term;
    return v->commit <= v->last &&
           c->impl->entry(cluster_node(c, c->record.node), v->commit).term < v->term;
}

static bool commits_early(const struct simulator *s, const char *title) {
    const struct cluster *c = s->cluster;
    return is_blamed_leader(c, title) && checks_has_early_commit(s->checks, c->record.node);
}

/* 0.7.0 has accepted an early commit only while its leader was silent and about to sync. */
static bool sends_or_waits_after_early_commit(const struct simulator *s, const char *title) {
    const struct cluster *c = s->cluster;
    return commits_early(s, title) &&
           (c->record.effects->packet_count > 0 || c->disks[c->record.node].pending == 0);
}

static bool counts_unmarked_pre_votes(const struct simulator *s, const char *title) {
    (void)title;
    return exemption_uses(&checks_cases(s->checks)->exemptions,
                          EXEMPTION_PREVOTES_WITHOUT_PROMISES) > 0;
}

static bool follows_blamed_node(const struct simulator *s, const char *title) {
    char words[80];
    const node_id id = s->cluster->record.node;
    const struct node_view *v = cluster_view(s->cluster, id);
    snprintf(words, sizeof words, "n%u accepted n%u as the leader of term %llu,", id, v->leader,
             (unsigned long long)v->term);
    return strstr(title, words) != NULL && cluster_view(s->cluster, v->leader)->role != NODE_LEADER;
}

static bool awaits_resend(const struct simulator *s, const char *title) {
    (void)title;
    return checks_have_awaited_resend(s->checks);
}

static bool asks_early(const struct simulator *s, const char *title) {
    char words[48];
    const node_id id = s->cluster->record.node;
    snprintf(words, sizeof words, "n%u sent a vote for n%u in ", id, id);
    return checks_have_early_request(s->checks) && strstr(title, words) != NULL;
}

static const struct correction {
    enum release version;
    const char *words; /* A part of the message, as the earlier versions have printed it. */
    bool (*applies)(const struct simulator *s, const char *title);
    const char *reason;
} corrections[] = {
    {RELEASE_0_6, ", which is from term ", commits_old_entry,
     "the leader still commits an entry of an earlier term, but since 0.6.0 that is accepted if "
     "the entry is committed already"},
    {RELEASE_0_7, " it is durable on only ", commits_early,
     "the leader still commits before its own sync, but since 0.7.0 that is accepted until the "
     "commit has an effect"},
    {RELEASE_0_8, " it is durable on only ", sends_or_waits_after_early_commit,
     "the leader still commits before its own sync, but since 0.8.0 that is accepted until a node "
     "applies, acknowledges or adopts the commit"},
    {RELEASE_0_6, " with valid pre-votes from only ", counts_unmarked_pre_votes,
     "the node still starts an election, but since 0.6.0 any packet counts as a pre-vote until one "
     "is marked"},
    {RELEASE_0_6, " has not won", follows_blamed_node,
     "the node still names that leader, but 0.6.0 has removed the rule against it"},
    {RELEASE_0_9, ", which is from term ", commits_old_entry,
     "the leader still commits an entry of an earlier term, but since 0.9.0 that is accepted if a "
     "later entry is safe"},
    {RELEASE_0_9, " heartbeats on an idle link ", awaits_resend,
     "the follower still waits, but since 0.9.0 a leader has two election timeouts to repeat a "
     "lost append"},
    {RELEASE_0_10, " sent a vote for ", asks_early,
     "the node still asks for votes before its own is durable, but since 0.10.0 that is accepted "
     "unless it wins with that vote"},
};

static bool is_before(const struct scenario *s, enum release release) {
    const struct statement *kept = scenario_find(s, FORM_KEPT);
    const char *version = kept != NULL ? scenario_text(s, kept->value) : "0.1.0";
    return strncmp(version, "0.", 2) == 0 &&
           strtoul(version + 2, NULL, 10) < (unsigned long)release;
}

/* Findings ended early up to 0.6.0. But 0.7.0 let each test run on when it tried it, and any version can
 * keep such an old finding. */
static bool may_end_early(const struct scenario *s) {
    enum check_id kept;
    if (is_before(s, RELEASE_0_8)) return true;
    return check_list_find_kept(s, &kept) &&
           (kept == CHECK_CONFIGURATION || kept == CHECK_ACKNOWLEDGED);
}

struct older_release older_release_begin(const struct scenario *s) {
    struct older_release r = {.may_end_early = may_end_early(s),
                              .is_early_end_undecided = is_before(s, RELEASE_0_7)};
    const struct statement *title = scenario_find(s, FORM_TITLE);
    if (title == NULL || !scenario_is_regression_test(s)) return r;
    r.title = title->name;
    for (size_t i = 0; r.correction == NULL && i < sizeof corrections / sizeof corrections[0]; i++)
        if (is_before(s, corrections[i].version) &&
            strstr(scenario_text(s, r.title), corrections[i].words) != NULL)
            r.correction = &corrections[i];
    return r;
}

void older_release_observe(struct older_release *t, const struct scenario *s,
                           const struct simulator *simulator) {
    const struct correction *c = t->correction;
    if (c != NULL && c->applies(simulator, scenario_text(s, t->title))) t->reason = c->reason;
}

bool older_release_may_meet_other_bug(const struct scenario *s, const char *pattern) {
    /* Up to 0.8.0, these were reported instead of a graver violation of the same step. */
    static const char *const milder[] = {"/commit-decreased", "/match-decreased", "/next-too-low"};
    for (size_t i = 0; i < sizeof milder / sizeof milder[0]; i++)
        if (strstr(pattern, milder[i]) != NULL) return is_before(s, RELEASE_0_9);
    return is_before(s, RELEASE_0_8) && strstr(pattern, "/leader-not-voter") != NULL;
}

/* scenario_migration.c - the renamed statements, and the rules that were corrected after a test was kept. */
#include "scenario_migration.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "run/scenario/check_list.h"

enum release {
    RELEASE_0_5 = 5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    RELEASE_0_9,
    RELEASE_0_10,
    RELEASE_0_12 = 12,
    RELEASE_0_13
};

/* ---- statements ---- */

static const char *const former_patterns[FORM_COUNT] = {
    [FORM_CORRUPT_VOTE] = "damage NODE vote",
    [FORM_CORRUPT] = "damage NODE entry COUNT",
    [FORM_CORRUPT_SECTOR] = "damage NODE sector NTH [bit COUNT]",
    [FORM_CORRUPT_PLACE] = "damage NODE sector NTH gets COUNT",
    [FORM_CORRUPT_FOREIGN] = "damage NODE sector NTH foreign",
    [FORM_LIVENESS] = "calm [core SET] [STEADY] [handover NODE] [within TIME]",
};

const char *scenario_migrate_pattern(enum form form, const char *words) {
    const char *former = former_patterns[form];
    const bool is_former = former != nullptr && strncmp(words, former, strcspn(former, " ")) == 0;
    return is_former ? former : grammar_table[form].pattern;
}

/* ---- findings ---- */

/* 0.7.0 reported the verdicts of a Go server's driver as panics. The title of such a finding names the verdict. */
static void migrate_expected_panic(struct scenario *s, const char *title) {
    static const struct {
        const char *words;
        enum check_id check;
    } verdicts[] = {{"server: the stored values have changed", CHECK_STATE_MACHINE_SAFETY},
                    {"server: two values have one position", CHECK_STATE_MACHINE_SAFETY},
                    {"server: a value is corrupt", CHECK_STATE_MACHINE_SAFETY},
                    {"server: a linearizable read lacks a value", CHECK_LINEARIZABLE_READS},
                    {"server: two leaders in one term", CHECK_ELECTION_SAFETY}};
    const struct statement *end = scenario_find(s, FORM_VIOLATION);
    if (end == nullptr || end->word != CHECK_PANIC + 1) return;
    /* A verdict whose check is off is still a panic. */
    const check_set enabled = check_list_read(s);
    for (size_t i = 0; i < sizeof verdicts / sizeof verdicts[0]; i++)
        if (strstr(title, verdicts[i].words) != nullptr && (enabled & check_bit(verdicts[i].check)))
            s->statements[end - s->statements].word = (uint8_t)(verdicts[i].check + 1);
}

/* ---- kept tests ---- */

#define FEW_COPIES                                                                                 \
    "a commit still rests on fewer copies than a quorum, but since 0.12.0 that is accepted if "    \
    "every election needs one of them"

#define DENIED_CALL                                                                                \
    "the node may still try to use a real file or socket, but since 0.13.0 that call only fails"

/* The title of a kept test is the message of its finding. The first row that fits applies. */
static const struct correction {
    enum release release; /* The first one with the corrected rule. */
    enum symptom_kind symptom;
    const char *subject; /* A part of the title, in which N and O are nodes, and T is a term. */
    const char *words;   /* Another part. */
    const char *reason;
} corrections[] = {
    {RELEASE_0_6, SYMPTOM_OLD_ENTRY_COMMIT, "leader nN of term T ", ", which is from term ",
     "the leader still commits an entry of an earlier term, but since 0.6.0 that is accepted if "
     "the entry is committed already"},
    {RELEASE_0_9, SYMPTOM_OLD_ENTRY_COMMIT, "leader nN of term T ", ", which is from term ",
     "the leader still commits an entry of an earlier term, but since 0.9.0 that is accepted if a "
     "later entry is safe"},
    {RELEASE_0_12, SYMPTOM_FEW_COPIES, "leader nN of term T ", " only 1 of 2 ", FEW_COPIES},
    {RELEASE_0_12, SYMPTOM_FEW_COPIES, "leader nN of term T ", " only 2 of 4 ", FEW_COPIES},
    {RELEASE_0_7, SYMPTOM_EARLY_COMMIT, "leader nN of term T ", " it is durable on only ",
     "the leader still commits before its own sync, but since 0.7.0 that is accepted until the "
     "commit has an effect"},
    {RELEASE_0_8, SYMPTOM_EXPOSED_COMMIT, "leader nN of term T ", " it is durable on only ",
     "the leader still commits before its own sync, but since 0.8.0 that is accepted until a node "
     "applies, acknowledges or adopts the commit"},
    {RELEASE_0_12, SYMPTOM_FEW_COPIES, "leader nN of term T committed ", "", FEW_COPIES},
    {RELEASE_0_12, SYMPTOM_FEW_COPIES, "leader nN of term T announced ", "", FEW_COPIES},
    {RELEASE_0_12, SYMPTOM_FEW_COPIES, "nN acknowledged a write, ", "", FEW_COPIES},
    {RELEASE_0_6, SYMPTOM_UNMARKED_PRE_VOTES, "nN started an election ",
     " with valid pre-votes from only ",
     "the node still starts an election, but since 0.6.0 any packet counts as a pre-vote until one "
     "is marked"},
    {RELEASE_0_6, SYMPTOM_UNELECTED_LEADER, "nN accepted nO as the leader of term T,",
     " has not won", "the node still names that leader, but 0.6.0 has removed the rule against it"},
    {RELEASE_0_9, SYMPTOM_LATE_ENTRIES, "leader nN of term T does not bring nO ",
     " heartbeats on an idle link ",
     "the follower still waits, but since 0.9.0 a leader has two election timeouts to repeat a "
     "lost append"},
    {RELEASE_0_10, SYMPTOM_EARLY_REQUEST, "nN sent a vote for nN ", ", but could forget it",
     "the node still asks for votes before its own is durable, but since 0.10.0 that is accepted "
     "unless it wins with that vote"},
    {RELEASE_0_12, SYMPTOM_UNDECLARED_CALL, "nN called ", " does not declare HOST_EXTENDED_FILES",
     "the node still lacks HOST_EXTENDED_FILES, but since 0.12.0 its calls need no declaration"},
    {RELEASE_0_13, SYMPTOM_DENIED_CALL, "denied call: ", "", DENIED_CALL},
    {RELEASE_0_13, SYMPTOM_DENIED_CALL, "all nodes would share the real files", "", DENIED_CALL},
    {RELEASE_0_13, SYMPTOM_DENIED_CALL, "socket is not simulated; give the library", "",
     DENIED_CALL},
};

/* True if the text begins with the subject. A node that occurs twice must be the same. */
static bool read_subject(const char *text, const char *subject, struct symptom *out) {
    for (; *subject != 0; subject++) {
        if (!isupper((unsigned char)*subject)) {
            if (*text++ != *subject) return false;
            continue;
        }
        if (!isdigit((unsigned char)*text)) return false;
        char *end;
        const uint64_t number = strtoull(text, &end, 10);
        text = end;
        if (*subject == 'T') {
            out->term = number;
            continue;
        }
        node_id *node = *subject == 'N' ? &out->node : &out->other;
        if (number == 0 || number > NODE_MAX || (*node != 0 && *node != number)) return false;
        *node = (node_id)number;
    }
    return true;
}

static struct symptom find_symptom(const char *title, unsigned long kept_by) {
    for (size_t i = 0; i < sizeof corrections / sizeof corrections[0]; i++) {
        const struct correction *c = &corrections[i];
        if (kept_by >= c->release || strstr(title, c->words) == nullptr) continue;
        for (const char *at = title; *at != 0; at++) {
            struct symptom symptom = {.kind = c->symptom, .reason = c->reason};
            if (read_subject(at, c->subject, &symptom)) return symptom;
        }
    }
    return (struct symptom){.kind = SYMPTOM_NONE};
}

static bool has_comment(const struct scenario *s, const char *beginning) {
    for (size_t i = 0; i < s->statement_count; i++)
        if (strncmp(scenario_text(s, s->statements[i].comment), beginning, strlen(beginning)) == 0)
            return true;
    return false;
}

/* Finds the N of the release 0.N that has kept a regression test. False: there is none.
 *
 * 0.5.0 and 0.6.0 wrote no line `kept`. Their tests are known by the comment on their faults or by their
 * title, and all count as those of 0.5.0, because nothing distinguishes the two. */
static bool find_release(const struct scenario *s, const char *title, unsigned long *out) {
    const struct statement *kept = scenario_find(s, FORM_KEPT);
    if (kept != nullptr) {
        const char *version = scenario_text(s, kept->value);
        if (strncmp(version, "0.", 2) != 0) return false;
        *out = strtoul(version + 2, nullptr, 10);
        return true;
    }
    *out = RELEASE_0_5;
    if (has_comment(s, "Faults in this scenario:")) return false; /* 0.8.0 has introduced it. */
    return has_comment(s, "Faults needed:") || has_comment(s, "Not fully shrunk") ||
           find_symptom(title, *out).kind != SYMPTOM_NONE;
}

/* Up to 0.6.0, a finding could end at a commit or an acknowledgement that had had no effect. 0.7.0 let each test
 * run on when it tried it. */
static void migrate_kept_test(struct scenario *s, const char *title) {
    unsigned long kept_by;
    if (!scenario_is_regression_test(s) || !find_release(s, title, &kept_by)) return;
    if (kept_by < RELEASE_0_7) s->ending = ENDING_NEEDS_EFFECTS;
    else if (kept_by < RELEASE_0_8) s->ending = ENDING_CONCLUDES;
    s->symptom = find_symptom(title, kept_by);
}

void scenario_migrate(struct scenario *s) {
    const struct statement *line = scenario_find(s, FORM_TITLE);
    const char *title = line != nullptr ? scenario_text(s, line->name) : "";
    migrate_expected_panic(s, title);
    migrate_kept_test(s, title);
}

/* unchecked.c - compares the needs of rules and faults with the node. */
#include "unchecked.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/text.h"
#include "base/os/exit_code.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/wording.h"

constexpr int WORDS_SIZE = 512;

/* These cases were exempted for something that raftsim could not see, and nothing has settled them. */
static void print_partly_off(FILE *out, const struct exemption_counts *counts) {
    const char *before = "off in some cases: ";
    FOR_EACH_MESSAGE (m) {
        const struct exempted_cases off = exemption_cases_of(counts, m, EFFECT_OFF);
        if (off.count == 0) continue;
        fprintf(out, "%s%s (%" PRIu64 " x %s)", before, message_signature(m).text, off.count,
                off.most_used->name);
        before = ", ";
    }
    if (before[0] == ',') fputs("; see 'raftsim list exemptions'\n", out);
}

static void print_worded(FILE *out, enum wording wording, const char *text) {
    char words[WORDS_SIZE];
    struct text t = text_begin(words, sizeof words);
    wording_add(&t, wording, text);
    fputs(words, out);
}

/* A check or a signature that is off. Those with the same need are printed together. */
struct item_off {
    const char *check, *message, *needs;
};

struct items_off {
    struct item_off items[MESSAGE_COUNT];
    size_t count;
};

static void print_items_off(FILE *out, enum wording wording, struct items_off *list) {
    struct item_off *items = list->items;
    const size_t count = list->count;
    for (size_t first = 0; first < count; first++) {
        const char *needs = items[first].needs, *before = first == 0 ? " " : "; ";
        if (needs == nullptr) continue;
        for (struct item_off *item = items + first; item < items + count; item++) {
            if (item->needs != needs) continue;
            fprintf(out, "%s%s", before, item->check);
            if (item->message != nullptr) fprintf(out, "/%s", item->message);
            item->needs = nullptr;
            before = ", ";
        }
        fputs(" (need ", out);
        print_worded(out, wording, needs);
        fputc(')', out);
    }
    fputc('\n', out);
}

/* Of a check that is on, only the rules are named that a declaration would add. The level explains the
 * others. */
static void list_off(const struct rules_off *off, struct items_off *checks,
                     struct items_off *rules) {
    check_set set = rules_off_checks(off);
    checks->count = rules->count = 0;
    if (off->level == LEVEL_NODE_H) return;
    for (enum check_id i = 0; i < CHECK_COUNT; i++)
        if (set & check_bit(i))
            checks->items[checks->count++] =
                (struct item_off){check_table[i].name, nullptr, rules_off_check_needs(off, i)};
    FOR_EACH_MESSAGE (i) {
        const struct violation_message *m = &message_table[i];
        if (!off->is_off[i] || !rules_off_applies(off, i) || (set & check_bit(m->check)) ||
            message_level(i) > off->level)
            continue;
        rules->items[rules->count++] =
            (struct item_off){check_table[m->check].name, m->id, rules_off_message_needs(off, i)};
    }
}

static bool is_set(const struct campaign *c, const char *field) {
    for (uint32_t i = 0; i < c->override_count; i++)
        if (c->overrides[i].field == config_find(field)) return true;
    return false;
}

/* A declaration would not help against an explicit setting. */
void unchecked_write_faults(FILE *out, const struct campaign *c) {
    const char *before = "faults that are off: ";
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++) {
        if (!campaign_omits_fault(c, fault)) continue;
        fprintf(out, "%s%s", before, fault->field);
        before = ", ";
    }
    if (before[0] != ',') return;
    fputs(" (enable with run --set NAME=on", out);
    before = ", or declare ";
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++) {
        if (!campaign_omits_fault(c, fault) || is_set(c, fault->field)) continue;
        fputs(before, out);
        print_worded(out, wording_of(c->impl->name), fault->capability_name);
        before = ", ";
    }
    fputs(")\n", out);
}

static bool lacks_optional_rules(const struct rules_off *off) {
    for (enum message_id m = 0; m < MESSAGE_COUNT && off->level != LEVEL_NODE_H; m++)
        if (off->is_off[m] && !message_is_of_wire(m) && message_level(m) <= off->level) return true;
    return false;
}

/* A solution of the lab reaches at most level 2, and its student can declare nothing. */
static void add_parts_of_lab(struct text *t, const struct campaign *c) {
    if (node_installs_snapshots(c->impl)) return;
    if (campaign_turns_off(c, "client")) text_add(t, ", commands (part B)");
    if (!node_may_crash(c->impl)) text_add(t, ", crashes (part C)");
    text_add(t, ", snapshots (part D)");
}

static void add_rules_and_faults(struct text *t, const struct campaign *c) {
    const struct rules_off off = campaign_rules_off(c);
    size_t faults = 0;
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        faults += campaign_omits_fault(c, fault);
    if (off.has_messages) text_add(t, ", state that no message shows");
    else if (off.level == LEVEL_LOG) text_add(t, ", match indexes");
    if (lacks_optional_rules(&off)) text_add(t, ", some optional rules");
    if (faults > 0) text_add(t, ", %zu kind%s of disk fault", faults, plural(faults));
    if (t->length > 0) text_add(t, " (see -v)");
}

char *unchecked_list(const struct campaign *c) {
    char items[WORDS_SIZE];
    struct text t = text_begin(items, sizeof items);
    if (wording_of(c->impl->name) == WORDING_LAB) add_parts_of_lab(&t, c);
    else add_rules_and_faults(&t, c);
    return t.length > 0 ? exit_if_null(strdup(items + strlen(", "))) : nullptr;
}

char *unchecked_details(const struct campaign *c, const struct exemption_counts *exemptions) {
    const struct rules_off off = campaign_rules_off(c);
    const enum wording wording = wording_of(c->impl->name);
    if (wording == WORDING_LAB) return nullptr;
    struct items_off checks, rules;
    char *text;
    size_t size;
    FILE *out = exit_if_null(open_memstream(&text, &size));
    list_off(&off, &checks, &rules);
    if (checks.count > 0) fprintf(out, "level %d; checks that are off:", off.level);
    if (checks.count > 0) print_items_off(out, wording, &checks);
    if (rules.count > 0) fputs("rules that are off:", out);
    if (rules.count > 0) print_items_off(out, wording, &rules);
    unchecked_write_faults(out, c);
    print_partly_off(out, exemptions);
    fclose(out);
    return exit_if_null(text);
}

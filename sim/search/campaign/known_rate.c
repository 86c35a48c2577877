/* known_rate.c - tests and rewrites the rates of known findings. */
#include "known_rate.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/store.h"
#include "pattern.h"

/* ---- the sample ---- */

/* A run whose process has died has no counters, and so only makes the sample larger. */
struct known_sample known_rate_sample(const struct campaign *c, const struct tally *t) {
    const uint64_t of_adversary =
        c->request.profile == PROFILE_MIXED ? t->counts[COVERAGE_ADVERSARY] : 0;
    return (struct known_sample){t->runs, of_adversary < t->runs ? of_adversary : 0};
}

/* Returns the entry's rate in this campaign. The counts of shards are not trusted. */
static struct known_rate observed_rate(const struct known_entry *entry,
                                       struct known_sample sample) {
    struct known_rate rate = {.runs = entry->count, .seeds = sample.seeds};
    if (!entry->rate.has_adversary) {
        rate.runs -= entry->unrated < rate.runs ? entry->unrated : rate.runs;
        rate.seeds -= sample.of_adversary;
    }
    if (rate.runs > rate.seeds) rate.runs = rate.seeds;
    return rate;
}

/* ---- the test ---- */

/* The hypergeometric terms are summed relative to the observed one, in both directions, until they no
 * longer matter. */
double known_rate_probability(const struct known_rate *rate, uint64_t runs, uint64_t seeds) {
    const double negligible = 1e-18, overwhelming = 1e100;
    const double n = (double)seeds, all = (double)rate->runs + (double)runs;
    const double passes_offset = (double)rate->seeds - all;
    if ((double)runs * (double)rate->seeds <= (double)rate->runs * n) return 1;
    double tail = 1, rest = 0, term = 1;
    for (uint64_t i = runs; term > tail * negligible; i++) {
        const double x = (double)i;
        term *= (all - x) * (n - x) / ((x + 1) * (passes_offset + x + 1));
        tail += term;
    }
    term = 1;
    for (uint64_t i = runs; term > rest * negligible && rest < overwhelming; i--) {
        const double x = (double)i;
        term *= x * (passes_offset + x) / ((all - x + 1) * (n - x + 1));
        rest += term;
    }
    return tail / (tail + rest);
}

/* Returns why the campaign is no fair sample, or nullptr. Each seed has its own kind of run,
 * so a shard or a few seeds may lack some kinds. */
static const char *find_obstacle(const struct campaign *c, const struct campaign_result *r) {
    constexpr int SEEDS_MIN = 16;
    if (c->shards > 1) return "a shard is not a fair sample; merge all shards";
    if (r->is_interrupted || r->is_failed || r->has_invalid_seed)
        return "the campaign is incomplete";
    if (r->findings > 0 && !c->keep_going) return "the campaign stopped at a finding";
    if (r->tally.runs < SEEDS_MIN) return "the campaign has fewer than 16 runs";
    return nullptr;
}

static bool rate_applies(const struct known_list *list, const struct known_entry *entry) {
    return entry->rate.seeds > 0 && list->options != nullptr &&
           strcmp(entry->rate.options, list->options) == 0;
}

static const char *name_options(const char *options) {
    if (options == nullptr) return "unknown options";
    return options[0] != 0 ? options : "the default options";
}

bool known_rates_are_testable(const struct campaign *c, const struct campaign_result *r,
                              struct verdict *v) {
    const struct known_list *list = c->known;
    const char *obstacle = find_obstacle(c, r);
    for (size_t i = 0; i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (obstacle != nullptr) {
            if (e->rate.seeds > 0 && e->count > 0 && c->shards == 1 && r->findings == 0)
                verdict_note(v, "the rates of known findings are not checked: %s", obstacle);
            continue;
        }
        if (e->rate.seeds == 0 || rate_applies(list, e)) continue;
        verdict_note(v,
                     "the rates that were measured with %s are not checked in a campaign with %s",
                     name_options(e->rate.options), name_options(list->options));
        break;
    }
    return obstacle == nullptr;
}

bool known_rate_is_exceeded(const struct known_list *list, const struct known_entry *entry,
                            struct known_sample sample) {
    const struct known_rate observed = observed_rate(entry, sample);
    size_t tests = 0;
    if (!rate_applies(list, entry)) return false;
    for (size_t i = 0; i < list->count; i++) tests += rate_applies(list, &list->entries[i]);
    double probability = known_rate_probability(&entry->rate, observed.runs, observed.seeds);
    return probability * (double)tests * (double)KNOWN_RATE_CAMPAIGNS < 1;
}

bool known_rate_is_surprising(const struct known_entry *entry) {
    return entry->rate.seeds > 0 && entry->rate.runs == 0 && entry->count > 0;
}

/* The entries of a merge have only their names. */
static enum exit_code exit_code_of_entry(const struct known_entry *entry) {
    char pattern[KNOWN_LINE_MAX];
    snprintf(pattern, sizeof pattern, "%.*s", (int)strcspn(entry->name, " "), entry->name);
    return exit_code_of_kind(pattern_kind(pattern), false);
}

void known_rate_report(const struct known_list *list, const struct known_entry *entry,
                       struct known_sample sample, const char *advice, struct verdict *v) {
    char place[PATH_MAX + 16] = "";
    if (entry->line != 0) snprintf(place, sizeof place, "%s:%u: ", list->path, entry->line);
    if (!entry->is_excessive) {
        verdict_add(v, EXIT_PASSED, "rate",
                    "%s%s accepted %" PRIu64 " run%s, although its rate is 0/%" PRIu64
                    "; a new bug may hide behind it. %s",
                    place, entry->name, entry->count, entry->count == 1 ? "" : "s",
                    entry->rate.seeds, advice);
        return;
    }
    const struct known_rate observed = observed_rate(entry, sample);
    verdict_add(
        v, exit_code_of_entry(entry), "rate",
        "%s%s accepted %" PRIu64 " of %" PRIu64 " runs, but its rate %" PRIu64 "/%" PRIu64
        " predicts %.1f; a new bug may hide behind it. %s",
        place, entry->name, observed.runs, observed.seeds, entry->rate.runs, entry->rate.seeds,
        (double)entry->rate.runs * (double)observed.seeds / (double)entry->rate.seeds, advice);
}

void known_rates_note_unrated(const struct known_list *list, struct verdict *v) {
    char names[KNOWN_LINE_MAX];
    struct text t = text_begin(names, sizeof names);
    for (size_t i = 0; i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (!rate_applies(list, e) || e->rate.has_adversary || e->unrated == 0) continue;
        text_add(&t, "%s%s (%" PRIu64 " of its runs)", t.length > 0 ? ", " : "", e->name,
                 e->unrated);
    }
    if (t.length > 0)
        verdict_note(
            v,
            "these rates were measured without the adversary's seeds, and do not limit them: "
            "%s. If those runs show the known bugs, measure again with --update-rates",
            names);
}

/* ---- rewriting ---- */

/* Returns the length without the blanks at the end. */
static size_t trimmed_length(const char *text, size_t length) {
    while (length > 0 && strchr(" \t", text[length - 1]) != nullptr) length--;
    return length;
}

/* The rate replaces the former one in its place, or else comes last. */
static void add_rated_line(const char *line, unsigned rate_field, const char *rate,
                           struct text *out) {
    unsigned index = 0;
    for (const char *bar = strchr(line, '|'); bar != nullptr; bar = strchr(bar + 1, '|')) {
        if (++index != rate_field) continue;
        const char *field = bar + 1 + strspn(bar + 1, " \t");
        text_add(out, "%.*s%s%s", (int)(field - line), line, rate,
                 field + trimmed_length(field, strcspn(field, "|")));
        return;
    }
    const char *end = line + trimmed_length(line, strlen(line));
    text_add(out, "%.*s | %s%s", (int)(end - line), line, rate, end);
}

/* Returns false, with errno set, if the line becomes too long. */
static bool write_entry(const char *line, unsigned rate_field, const struct known_list *list,
                        const struct known_entry *entry, struct known_sample sample, FILE *out) {
    char rate[KNOWN_LINE_MAX], rated[KNOWN_LINE_MAX + 1];
    struct text t = text_begin(rated, sizeof rated);
    snprintf(rate, sizeof rate, "rate %" PRIu64 "/%" PRIu64 "%s%s%s", entry->count, sample.seeds,
             sample.of_adversary > 0 ? KNOWN_WITH_ADVERSARY : "", list->options[0] != 0 ? " " : "",
             list->options);
    add_rated_line(line, rate_field, rate, &t);
    fputs(rated, out);
    errno = EOVERFLOW;
    return !t.is_cut;
}

/* `now` has the entries of the file as it is, in the same order as `list`. All other bytes stay. */
static bool copy_file(const struct known_list *list, const struct known_list *now,
                      struct known_sample sample, FILE *out) {
    char line[KNOWN_LINE_MAX + 1];
    struct text unused = text_begin(line, sizeof line);
    size_t size, next = 0;
    char *text = text_file_read(list->path, KNOWN_FILE_MAX, &size, &unused);
    if (text == nullptr) return false;
    const char *copied = text;
    bool is_good = true;
    for (struct text_lines l = text_lines_begin(text, size); is_good && text_lines_next(&l);) {
        if (next == now->count || now->entries[next].line != l.number) continue;
        fwrite(copied, 1, (size_t)(l.line - copied), out);
        copied = l.line + l.length;
        snprintf(line, sizeof line, "%.*s", (int)l.length, l.line);
        is_good = write_entry(line, now->entries[next].rate_field, list, &list->entries[next],
                              sample, out);
        next++;
    }
    const int cause = errno;
    fputs(copied, out);
    free(text);
    if (!is_good) errno = cause;
    return is_good;
}

/* The first matching entry accepts a finding, so the counts are valid only for the same entries in
 * the same order. The list of a merge may also have entries that only its shards knew. */
static bool has_same_entries(const struct known_list *list, const struct known_list *now) {
    if (list->count != now->count) return false;
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->entries[i].name, now->entries[i].name) != 0) return false;
    return true;
}

static void rewrite(const struct known_list *list, struct known_sample sample, struct text *error) {
    struct known_list now;
    struct store store;
    struct store_error store_error;
    bool is_loaded = known_load(&now, list->path, error);
    if (is_loaded && !has_same_entries(list, &now)) {
        text_add(error, "the campaign ran with other entries than %s has now", list->path);
    } else if (is_loaded) {
        FILE *out = store_open(&store, list->path, STORE_UPDATE, &store_error);
        if (out == nullptr ||
            !store_close(&store, out, copy_file(list, &now, sample, out), &store_error))
            text_add(error, "%s", store_error.text);
    }
    known_free(&now);
}

void known_rates_update(const struct campaign *c, const struct campaign_result *r,
                        struct verdict *v) {
    char cause[2 * PATH_MAX];
    struct text error = text_begin(cause, sizeof cause);
    const char *obstacle = find_obstacle(c, r);
    if (c->known->options == nullptr)
        obstacle = "the results do not record the options of their campaign";
    if (obstacle != nullptr) text_add(&error, "%s", obstacle);
    else rewrite(c->known, known_rate_sample(c, &r->tally), &error);
    if (error.length == 0) return;
    verdict_add(v, obstacle != nullptr ? EXIT_UNREACHED : EXIT_INTERNAL, "rate",
                "--update-rates: the file was not changed: %s", cause);
}

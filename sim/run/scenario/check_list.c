/* check_list.c - sets of checks as lines. */
#include "check_list.h"

#include "base/common/text.h"
#include "base/common/violation.h"
#include "setup.h"

static check_set read_lines(const struct scenario *s, enum form form) {
    check_set set = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == form) set |= check_bit(s->statements[i].word - 1u);
    return set;
}

check_set check_list_read(const struct scenario *s) {
    const check_set named = read_lines(s, FORM_CHECK);
    return (named != 0 ? named : CHECK_ALL) & ~read_lines(s, FORM_CHECK_NOT);
}

/* The shorter of two lists: the enabled checks, or the disabled ones. A blank line behind the
 * head stays behind it. */
void check_list_add(struct scenario *s, check_set enabled) {
    const struct statement blank = {.form = FORM_NONE};
    bool is_most = __builtin_popcountll(enabled) > CHECK_COUNT / 2;
    size_t count = s->statement_count;
    bool has_blank = count > 0 && s->statements[count - 1].form == FORM_NONE;
    s->statement_count -= has_blank;
    for (int i = 0; i < CHECK_COUNT; i++) {
        if ((enabled >> i & 1) == is_most) continue;
        struct statement line = {.form = is_most ? FORM_CHECK_NOT : FORM_CHECK,
                                 .word = (uint8_t)(i + 1)};
        scenario_add(s, &line);
    }
    if (has_blank) scenario_add(s, &blank);
}

void check_list_ignore_all(struct scenario *s, const struct ignored *more) {
    struct ignored ignored = setup_read(s, setup_seed(s)).settings.config.ignored;
    const uint32_t count = ignored.count;
    ignored_join(&ignored, more);
    for (uint32_t i = count; i < ignored.count; i++) {
        char signature[IGNORED_SIGNATURE_SIZE];
        struct text t = text_begin(signature, sizeof signature);
        ignored_add_signature(&t, ignored.items[i]);
        const struct statement line = {.form = FORM_IGNORE,
                                       .value = scenario_add_text(s, signature, t.length)};
        scenario_insert(s, 0, &line);
    }
}

bool check_list_ignore(struct scenario *s, const struct violation *v) {
    struct ignored ignored = setup_read(s, setup_seed(s)).settings.config.ignored;
    if (!ignored_add(&ignored, v)) return false;
    check_list_ignore_all(s, &ignored);
    return !s->has_failed;
}

/* other_setups.c - rewrites the first set-up of a test. */
#include "other_setups.h"

#include <ctype.h>
#include <string.h>

#include "base/common/prefix.h"
#include "run/scenario/setup.h"

static const char elect_line[] = "\nelect n1\n";

/* Without roles, `elect` cannot fail, and the rest of the set-up shows whether its node leads. */
uint32_t other_setups_count(const struct scenario *s, size_t failed, bool sees_roles) {
    const struct setup setup = setup_read(s, 1);
    const struct statement *elect = scenario_find(s, FORM_ELECT), *last = &s->statements[failed];
    if (elect == nullptr) return scenario_find(s, FORM_DROP_ALL) != nullptr ? 1 : 0;
    bool has_lost = sees_roles ? last == elect : last < scenario_find(s, FORM_SETUP_END);
    return has_lost && !setup.is_manual ? setup.settings.config.nodes : 0;
}

/* ---- any winner ---- */

/* The tests have fewer than ten nodes. REQUIRES: two characters precede `from`. */
static void add_renamed(struct text *out, const char *from, const char *end, uint32_t winner) {
    const int digit = '0' + (int)winner;
    for (const char *at = from; at < end; at++) {
        bool is_id = at[-1] == 'n' && !isalnum((unsigned char)at[-2]);
        text_add(out, "%c", is_id && *at == '1' ? digit : is_id && *at == digit ? '1' : *at);
    }
}

static void add_with_winner(struct text *out, const char *test, uint32_t winner, bool sees_roles) {
    const char *body = strchr(test, '\n'), *elect = strstr(test, elect_line);
    text_add(out, "%.*s", (int)(body - test), test);
    add_renamed(out, body, elect, winner);
    text_add(out, "\nrun 3s\n");
    if (sees_roles) text_add(out, "expect leader n%u\n", winner);
    add_renamed(out, elect + strlen(elect_line), elect + strlen(elect), winner);
}

/* ---- votes without loss ---- */

/* The voter's timeout before `drop all` is left out, and so is the repeated timeout with which each
 * candidate overtakes the voter's term. The requests that nodes send at their start are answered. */
static void add_without_loss(struct text *out, const char *test) {
    for (const char *line = test, *next; *line != 0; line = next) {
        next = strchr(line, '\n') + 1;
        const size_t length = (size_t)(next - line);
        bool is_extra = starts_with(next, "drop all\n") || strncmp(line, next, length) == 0;
        if (line[0] == '#' || (starts_with(line, "timeout ") && is_extra)) continue;
        if (starts_with(line, "drop all\n")) text_add(out, "settle\n");
        else text_add(out, "%.*s", (int)length, line);
    }
}

void other_setups_write(struct text *out, const char *test, uint32_t number, bool sees_roles) {
    if (strstr(test, elect_line) != nullptr) add_with_winner(out, test, number + 1, sees_roles);
    else add_without_loss(out, test);
}

/* argument_node.c - ids, roles and names as text. */
#include "argument_node.h"

#include <ctype.h>
#include <string.h>

#include "base/common/node_set.h"
#include "check/describe/action_text.h"

/* ---- reading ---- */

/* A hyphen may be a part of a name, or begin an arrow. A path such as candidate.so is no name. */
static size_t name_length(const char *at) {
    size_t length = 0;
    if (!isalpha((unsigned char)*at)) return 0;
    while (isalnum((unsigned char)at[length + (at[length] == '-')]) || at[length] == '_') length++;
    return at[length] == '.' || at[length] == '/' || at[length] == ':' ? 0 : length;
}

static bool is_id(const char *at) { return at[0] == 'n' && isdigit((unsigned char)at[1]); }

static bool read_alias(struct reader *r, bool may_be_set, node_id *out) {
    const struct scenario *s = r->scenario;
    reader_skip_blanks(r);
    if (is_id(r->at)) return false;
    const size_t length = name_length(r->at);
    const node_id alias = scenario_find_alias(s, r->at, length);
    if (alias == 0) {
        for (node_id role = SCENARIO_LEADER; role < SCENARIO_LISTED; role++)
            if (may_be_set || !scenario_is_set(s, role)) reader_suggest(r, scenario_alias(s, role));
        return false;
    }
    if (!may_be_set && scenario_is_set(s, alias)) return false;
    r->at += length;
    *out = alias;
    return true;
}

bool argument_read_node(struct reader *r, const char *what, node_id *out) {
    return read_alias(r, false, out) || reader_node(r, what, out);
}

bool argument_read_nodes(struct reader *r, const char *what, node_id *out) {
    return read_alias(r, true, out) || reader_node(r, what, out);
}

bool argument_read_set(struct reader *r, const char *what, node_set *ids, alias_set *aliases) {
    node_id id = 0;
    *ids = *aliases = 0;
    if (argument_read_nodes(r, what, &id)) {
        *ids = id <= NODE_MAX ? node_bit(id) : 0;
        *aliases = alias_bit(id);
        return true;
    }
    if (*r->at != '{') return false;
    for (r->at++; !reader_take(r, "}"); r->at += *r->at == ',') {
        const char *begin = r->at;
        if (!read_alias(r, true, &id) && !reader_node(r, "a node such as n2", &id)) return false;
        if (id <= NODE_MAX) *ids |= node_bit(id);
        else if ((*aliases & alias_bit(id)) == 0) *aliases |= alias_bit(id);
        else
            return reader_complain(r, begin,
                                   "the set has '%s' already; name each of several nodes with a "
                                   "line such as 'let a = follower'",
                                   scenario_alias(r->scenario, id));
    }
    return true;
}

bool argument_read_new_name(struct reader *r, const char *what, text_id *out) {
    /* Some statements have these words in the place of a node. */
    static const char *const reserved[] = {"", "any", "none", "learner", nullptr};
    reader_skip_blanks(r);
    const size_t length = name_length(r->at);
    if (length == 0 || is_id(r->at)) return reader_expect(r, what);
    if (length > SCENARIO_NAME_MAX)
        return reader_complain(r, r->at, "the name is longer than %u bytes",
                               (unsigned)SCENARIO_NAME_MAX);
    const node_id alias = scenario_find_alias(r->scenario, r->at, length);
    if (alias != 0 || reader_find_word(reserved, r->at, length) != 0)
        return reader_complain(r, r->at, "the name %.*s is %s", (int)length, r->at,
                               alias >= SCENARIO_FIRST_NAME ? "taken by a line above" : "reserved");
    if (r->scenario->name_count == SCENARIO_NAMES_MAX)
        return reader_complain(r, r->at, "'let' gives at most %u names",
                               (unsigned)SCENARIO_NAMES_MAX);
    return reader_keep_text(r, r->at, length, out);
}

/* ---- printing ---- */

void argument_print_node(const struct scenario *s, node_id id, struct text *out) {
    if (id > NODE_MAX) text_add(out, "%s", scenario_alias(s, id));
    else text_add(out, "n%u", id);
}

void argument_print_set(const struct scenario *s, node_set ids, alias_set aliases,
                        struct text *out) {
    const bool is_bare =
        ids == 0 && node_set_count(aliases) == 1 && scenario_is_set(s, alias_first(aliases));
    if (!is_bare) text_add(out, "{");
    action_text_nodes(ids, out);
    for (alias_set rest = aliases; rest != 0; rest &= rest - 1)
        text_add(out, "%s%s", ids == 0 && rest == aliases ? "" : " ",
                 scenario_alias(s, alias_first(rest)));
    if (!is_bare) text_add(out, "}");
}

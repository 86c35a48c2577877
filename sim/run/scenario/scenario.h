/* scenario.h - a scenario as data: its lines, one statement each, in the order of the file.
 *
 *     text --> scenario_parse() --> struct scenario --> scenario_play() --> passed, or what failed
 *       ^                             |    ^
 *       +------ scenario_print() <----+    +-- recorded runs, and the shrinker, make lines, too
 *
 * grammar.h lists the forms of statements, and argument.h the kinds of their arguments. */
#ifndef SCENARIO_H
#define SCENARIO_H

#include "grammar.h"
#include "raftsim/node.h"
#include "run/scenario/migration/symptom.h"

/* `raftsim list statements` prints these limits. */
enum {
    SCENARIO_ERRORS_MAX = 20,
    SCENARIO_LINE_MAX = 8000, /* Bytes. */
    SCENARIO_LINES_MAX = 1000000,
    SCENARIO_NAME_MAX = 39,  /* Bytes of the name of a node, a session or a read. */
    SCENARIO_NAMES_MAX = 50, /* Lines `let`. */
    /* Entries in a log at the start. The smallest log of any build holds them, and room for more. */
    SCENARIO_START_MAX = 12
};

/* Without `within`, `run until` waits long enough for dozens of elections. */
constexpr int SCENARIO_WAIT_US = 10 * 1000 * 1000;

/* The beginning of a text of the scenario; 0: there is none. */
typedef uint32_t text_id;

/* An alias is a role, or a name that `let` has given. It stands for a node or a set of nodes, which
 * player_alias.h finds. Its number is above all ids, so the field of a node can hold it. */
enum {
    SCENARIO_LEADER = NODE_MAX + 1, /* The live leader of the highest term. */
    SCENARIO_FOLLOWER,              /* One live voter that does not lead. */
    SCENARIO_CANDIDATE,             /* One of those that is a candidate or a pre-candidate. */
    SCENARIO_FOLLOWERS,             /* All nodes but the leader. */
    SCENARIO_EVERY_NODE,
    SCENARIO_REST,   /* All nodes that the statement does not name otherwise. */
    SCENARIO_LISTED, /* Nodes in braces in the place of one node. The statement's `set` has them. */
    SCENARIO_FIRST_NAME
};
typedef uint64_t alias_set;
/* Returns the empty set for an id. */
static inline alias_set alias_bit(node_id alias) {
    return alias > NODE_MAX ? (alias_set)1 << (alias - SCENARIO_LEADER) : 0;
}
/* REQUIRES: the set is not empty. */
static inline node_id alias_first(alias_set set) {
    return (node_id)(SCENARIO_LEADER + __builtin_ctzll(set));
}

/* How a line begins. */
enum clause {
    CLAUSE_PLAIN,  /* The statement alone. */
    CLAUSE_AT,     /* at TIME: at that time of the run. */
    CLAUSE_AFTER,  /* after TIME: so long after the time of the line before. */
    CLAUSE_EXPECT, /* expect: the condition holds, now or `within` a time. */
    CLAUSE_UNTIL   /* run until: the cluster runs until the condition holds, `within` a time. */
};

/* The words that say how a node crashes, and how two numbers compare. 0 stands for no word. */
enum crash_kind { CRASH_KIND_POWER_LOSS = 1, CRASH_KIND_KILL };
enum relation {
    RELATION_EQUAL = 1,
    RELATION_UNEQUAL,
    RELATION_AT_LEAST,
    RELATION_AT_MOST,
    RELATION_ABOVE,
    RELATION_BELOW
};

/* A packet by the statement that sent it. Other packets may come and go: it keeps this name, unlike
 * the number that people write. */
struct packet_origin {
    uint32_t line; /* The line of that statement; 0: the packet has no such name. */
    uint32_t nth;  /* From 1, the oldest that this statement sent on the link and is in flight. */
};

/* The fields after `cause` are arguments; those that the form does not have are 0. */
struct statement {
    enum form form; /* FORM_NONE: the line is blank, a comment, or a time alone. */
    enum clause clause;
    uint64_t clause_us; /* AT, AFTER: the time. EXPECT, UNTIL: the time after `within`; 0: none. */
    uint64_t hold_us;   /* EXPECT, UNTIL: the time after `for`; 0: none. */
    node_id ticked;     /* UNTIL: the node of `tick NODE until`; 0: the line is `run until`. */
    bool is_negated;    /* EXPECT, UNTIL: `not` precedes the condition. */
    bool omits_within;  /* UNTIL: the line has no `within`, so its time is SCENARIO_WAIT_US. */
    text_id comment;    /* The text behind the '#'. */
    bool has_comment;
    uint32_t line;   /* In the file, from 1; 0: the statement is of no file. */
    uint32_t column; /* From 1: where the form begins, behind `at 2s`, `expect` or `run until`. */
    struct packet_origin origin; /* The shrinker names packets by it; no file has it. */
    node_id leader; /* Who led at its time, for timed_follow.h; no file has it either. */
    struct {
        node_id source; /* 0: there is none. */
        uint8_t kind;
    } cause; /* The same for the decoded message (wire_log.h) that it has directly followed. */
    node_id node, source;
    uint8_t word;    /* The place of a word in its list (argument.h), from 1. */
    bool has_option; /* A word such as `joint` or `garbage`, or `all` in the place of commands. */
    uint8_t crash_kind, relation;
    /* The operands of one union never occur in the same form. Each has the name of its meaning. */
    union {
        uint32_t nth, key, watch, seeds;
    };
    union {
        uint64_t count, seed, term, index, sector, serial, client, per_mille, share, option_value;
        uint64_t size, least_us, written, revision;
        uint64_t packet_hash; /* Of a recorded delivery; no file has it. */
    };
    union {
        uint64_t size_max, most_us, rate, stored;
    };
    uint64_t time_us;
    node_set set, other;
    alias_set set_aliases, other_aliases; /* Further members of those sets. */
    text_id name, value;
    uint32_t item_first, item_count; /* A range of the scenario's items. */
};

/* An element of a list: a log entry or several of one term, a command, or another name. */
struct scenario_item {
    uint64_t term, index, index_last; /* An entry; index_last >= index. */
    node_set voters;                  /* An entry that holds this configuration; 0: it does not. */
    alias_set voter_aliases;          /* Further voters. */
    /* A share of a fault, in per cent; or the further commands of a range that begins here. */
    uint64_t count;
    text_id name;
};

/* What happens at `expect violation` or `expect no violation`. */
enum scenario_ending {
    ENDING_AT_ONCE,
    /* A leader that has removed itself gets its time to step down, and open acknowledgements are checked. */
    ENDING_CONCLUDES,
    /* The same, and the run is undecided if a commit or an acknowledgement has had no effect yet. */
    ENDING_NEEDS_EFFECTS
};

/* The arrays are owned, and grow. Statements refer to texts and items by number, so that a copy of
 * statements is one of the whole scenario: a shrinker leaves lines out and keeps the rest. */
struct scenario {
    struct statement *statements;
    size_t statement_count, statement_capacity;
    struct scenario_item *items;
    size_t item_count, item_capacity;
    char *text; /* Texts, each with a 0 at its end; the first one is empty. */
    size_t text_size, text_capacity;
    text_id names[SCENARIO_NAMES_MAX]; /* Those of `let`, in the order of their aliases. */
    uint32_t name_count;
    alias_set set_names; /* The names that stand for sets. */
    bool has_failed;     /* There was no memory for an addition, which was left out. */
    /* No line states these two. The parser infers them (scenario_migration.h). */
    enum scenario_ending ending;
    struct symptom symptom;
};

/* A scenario without lines. */
void scenario_begin(struct scenario *s);
void scenario_free(struct scenario *s);

/* The addition is copied. */
void scenario_add(struct scenario *s, const struct statement *statement);
void scenario_insert(struct scenario *s, size_t position, const struct statement *statement);
uint32_t scenario_add_item(struct scenario *s, const struct scenario_item *item);
text_id scenario_add_text(struct scenario *s, const char *text, size_t length);
/* Removes all statements of that form. */
void scenario_remove(struct scenario *s, enum form form);

/* Borrowed until the next text is added. */
static inline const char *scenario_text(const struct scenario *s, text_id id) {
    return id == 0 ? "" : s->text + id;
}
/* The items of a statement, nullptr if it has none; borrowed until the next item is added. */
static inline const struct scenario_item *scenario_items(const struct scenario *s,
                                                         const struct statement *statement) {
    return statement->item_count == 0 ? nullptr : s->items + statement->item_first;
}
/* The first command of a list is the statement's `name`. Only a longer list has items. */
static inline uint32_t statement_command_count(const struct statement *s) {
    return s->item_count > 0 ? s->item_count : s->name != 0;
}
static inline text_id scenario_command(const struct scenario *s, const struct statement *statement,
                                       uint32_t i) {
    return statement->item_count > 0 ? s->items[statement->item_first + i].name : statement->name;
}
/* Equal texts have the same bucket, so a table of names can chain them by it. */
constexpr int SCENARIO_BUCKETS = 1024;
uint32_t scenario_bucket(const struct scenario *s, text_id name);
/* The first statement of that form; nullptr: there is none. */
const struct statement *scenario_find(const struct scenario *s, enum form form);
/* True if its form has any of these traits. */
static inline bool statement_has(const struct statement *s, uint32_t traits) {
    return s->form < FORM_COUNT && (grammar_table[s->form].traits & traits) != 0;
}
static inline bool statement_performs(const struct statement *s, enum action_type action) {
    return s->form < FORM_COUNT && grammar_table[s->form].action == action;
}
static inline enum form_effect statement_effect(const struct statement *s) {
    return s->form < FORM_COUNT ? grammar_table[s->form].effect : EFFECT_PASSING;
}
/* True if a statement between the two ends the effect of `s`: a heal that of links, or a restart that of its node. */
bool statement_is_undone(const struct statement *s, const struct statement *end);
/* A proposal of a command that has already succeeded starts over, so that the earlier success meets no further condition.
 * This is true if the condition is about the earlier proposals too, so that `not` overlooks none of them. A refusal or a loss
 * counts only since the last proposal. */
static inline bool statement_denies_all_proposals(const struct statement *s) {
    return s->is_negated && s->form != FORM_REFUSED && s->form != FORM_LOST;
}
/* True if it needs time to pass by itself, as in mode timed. */
bool statement_needs_time(const struct statement *s);
/* Returns why the parts of the statement do not go together, or nullptr. */
const char *statement_conflict(const struct statement *s);

/* Makes the name of a line `let` an alias. REQUIRES: it is new, and there is room for it. */
void scenario_add_name(struct scenario *s, const struct statement *let);
/* Returns the alias of that role or name; 0: there is none. */
node_id scenario_find_alias(const struct scenario *s, const char *word, size_t length);
/* Returns the word of an alias. A name is borrowed until the next text is added. */
const char *scenario_alias(const struct scenario *s, node_id alias);
bool scenario_is_set(const struct scenario *s, node_id alias);
/* Returns all aliases that the statement uses. */
alias_set statement_aliases(const struct scenario *s, const struct statement *statement);

/* True if it ends with `expect violation` or `expect death`. */
bool scenario_expects_failure(const struct scenario *s);
/* True if it ends with `expect no violation`, like the files of `raftsim keep`. Its actions were
 * recorded from a node with a bug, so the fixed node may make some of them impossible. */
bool scenario_is_regression_test(const struct scenario *s);
/* True if it has no conditions, or ends in one of those two ways, like a fuzz input or a shrunk
 * scenario. Such a file reproduces one run, and does not describe what a correct node does. */
bool scenario_is_reproducer(const struct scenario *s);

#endif

/* kv.c - a key-value store as a state machine for the simulator raftsim.
 *
 *     put a 1        ok             cas a 1 2      yes, if a was 1; else no
 *     delete a       yes, or no     get a b        the values, for a query
 *
 * Clients retry: the store remembers the last command of each client with its reply, and never
 * executes a command twice. raftsim/machine.h explains the interface. */
#include "raftsim/machine.h"

#include <stdio.h>
#include <string.h>

enum { WORD = 8, PAIRS_MAX = 16 };

struct pair {
    char key[WORD], value[WORD];
};

struct session {
    uint64_t client, serial; /* The client's last command. */
    char reply[WORD];
};

struct store {
    uint32_t pair_count, session_count;
    struct pair pairs[PAIRS_MAX]; /* In the order of their keys. */
    struct session sessions[MACHINE_CLIENTS_MAX];
    struct pair recent; /* The pair that was read last: many clients ask for the same one. */
};

/* ---- the pairs ---- */

/* Takes the next word of the line, with zeros after it. False: the line has ended. */
static bool take_word(const char **line, char word[WORD]) {
    memset(word, 0, WORD);
    while (**line == ' ') (*line)++;
    for (size_t i = 0; **line != ' ' && **line != 0; (*line)++)
        if (i < WORD - 1) word[i++] = **line;
    return word[0] != 0;
}

/* The place of the key, or the one where it belongs. */
static uint32_t find_place(const struct store *s, const char key[WORD]) {
    uint32_t place = 0;
    while (place < s->pair_count && memcmp(s->pairs[place].key, key, WORD) < 0) place++;
    return place;
}

static struct pair *find_pair(struct store *s, const char key[WORD]) {
    uint32_t place = find_place(s, key);
    bool is_there = place < s->pair_count && memcmp(s->pairs[place].key, key, WORD) == 0;
    return is_there ? &s->pairs[place] : NULL;
}

static const char *put(struct store *s, const char key[WORD], const char value[WORD]) {
    struct pair *pair = find_pair(s, key);
    if (pair == NULL) {
        if (s->pair_count == PAIRS_MAX) return "full";
        pair = &s->pairs[find_place(s, key)];
        memmove(pair + 1, pair, (size_t)(&s->pairs[s->pair_count++] - pair) * sizeof *pair);
        memcpy(pair->key, key, WORD);
    }
    memcpy(pair->value, value, WORD);
    return "ok";
}

static const char *delete_key(struct store *s, const char key[WORD]) {
    struct pair *pair = find_pair(s, key);
    if (pair == NULL) return "no";
    memmove(pair, pair + 1, (size_t)(&s->pairs[--s->pair_count] - pair) * sizeof *pair);
    return "yes";
}

static const char *compare_and_set(struct store *s, const char key[WORD], const char old[WORD],
                                   const char value[WORD]) {
    struct pair *pair = find_pair(s, key);
    if (pair == NULL || memcmp(pair->value, old, WORD) != 0) return "no";
    memcpy(pair->value, value, WORD);
    return "yes";
}

/* ---- commands ---- */

static const char *execute(struct store *s, const char *line) {
    char verb[WORD], key[WORD], value[WORD], next[WORD];
    take_word(&line, verb);
    if (!take_word(&line, key)) return "what?";
    bool has_value = take_word(&line, value), has_next = take_word(&line, next);
    s->recent = (struct pair){{0}, {0}};
    if (strcmp(verb, "put") == 0 && has_value) return put(s, key, value);
    if (strcmp(verb, "delete") == 0) return delete_key(s, key);
    if (strcmp(verb, "cas") == 0 && has_next) return compare_and_set(s, key, value, next);
    return "what?";
}

static struct session *find_session(struct store *s, uint32_t client) {
    for (uint32_t i = 0; i < s->session_count; i++)
        if (s->sessions[i].client == client) return &s->sessions[i];
    s->sessions[s->session_count] = (struct session){.client = client};
    return &s->sessions[s->session_count++];
}

static size_t answer(char *reply, size_t max, const char *text) {
    size_t size = strlen(text);
    if (size <= max) memcpy(reply, text, size);
    return size;
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct store *s = machine;
    if (c->client == 0) return answer(reply, max, execute(s, c->text));
    struct session *session = find_session(s, c->client);
    if (session->serial != c->serial) {
        const char *text = execute(s, c->text);
        session->serial = c->serial;
        memset(session->reply, 0, WORD);
        memcpy(session->reply, text, strlen(text));
    }
    return answer(reply, max, session->reply);
}

/* ---- queries ---- */

static const char *get(struct store *s, const char key[WORD]) {
    if (memcmp(s->recent.key, key, WORD) != 0) {
        const struct pair *pair = find_pair(s, key);
        if (pair == NULL) return "-";
        s->recent = *pair;
    }
    return s->recent.value;
}

static size_t query(void *machine, const char *line, char *reply, size_t max) {
    char key[WORD];
    size_t size = 0;
    take_word(&line, key); /* The word `get`. */
    while (take_word(&line, key) && size + WORD < max) {
        if (size > 0) reply[size++] = ' ';
        size += answer(reply + size, max - size, get(machine, key));
    }
    return size;
}

/* ---- snapshots ---- */

/* The numbers, the pairs and the sessions, one after the other. */
static size_t save(void *machine, void *bytes, size_t max) {
    const struct store *s = machine;
    size_t head = offsetof(struct store, pairs), pairs = s->pair_count * sizeof s->pairs[0];
    size_t sessions = s->session_count * sizeof s->sessions[0], size = head + pairs + sessions;
    if (size > max) return size;
    memcpy(bytes, s, head + pairs);
    memcpy((char *)bytes + head + pairs, s->sessions, sessions);
    return size;
}

static bool load(void *machine, const void *bytes, size_t size) {
    struct store *s = machine;
    size_t head = offsetof(struct store, pairs);
    if (size < head) return false;
    memcpy(s, bytes, head);
    if (s->pair_count > PAIRS_MAX || s->session_count > MACHINE_CLIENTS_MAX) return false;
    size_t pairs = s->pair_count * sizeof s->pairs[0];
    size_t sessions = s->session_count * sizeof s->sessions[0];
    if (size != head + pairs + sessions) return false;
    memcpy(s->pairs, (const char *)bytes + head, pairs);
    memcpy(s->sessions, (const char *)bytes + head + pairs, sessions);
    s->recent = (struct pair){{0}, {0}};
    return true;
}

static size_t describe(void *machine, char *text, size_t max) {
    const struct store *s = machine;
    size_t size = 0;
    for (uint32_t i = 0; i < s->pair_count && size < max; i++)
        size += (size_t)snprintf(text + size, max - size, "%s%s=%s", i == 0 ? "" : " ",
                                 s->pairs[i].key, s->pairs[i].value);
    return size;
}

/* ---- what clients do ---- */

static void draw(struct machine_dice *random_source, bool is_query, char *text, size_t max) {
    char key = (char)('a' + machine_roll(random_source, 3));
    uint32_t kind = machine_roll(random_source, 8), value = machine_roll(random_source, 10);
    if (is_query && kind < 6) snprintf(text, max, "get %c", key);
    else if (is_query) snprintf(text, max, "get a b c");
    else if (kind < 5) snprintf(text, max, "put %c %u", key, value);
    else if (kind < 7)
        snprintf(text, max, "cas %c %u %u", key, machine_roll(random_source, 10), value);
    else snprintf(text, max, "delete %c", key);
}

static void start(void *machine) { (void)machine; } /* All bytes are 0. */

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_HAS_RETRIES,
    .size = sizeof(struct store),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
    .describe = describe,
};

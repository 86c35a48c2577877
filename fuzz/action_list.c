/* action_list.c - makes and changes lists of actions. */
#include "action_list.h"

#include <string.h>

#include "base/common/choice.h"
#include "base/common/text.h"
#include "lines.h"
#include "node/catalog/node_name.h"

/* ---- the parts of a list ---- */

static const char tail[] = "calm\n";
enum { TAIL_SIZE = sizeof tail - 1 };

/* The actions begin behind the first blank line. 0: this is no list. */
static size_t find_body(const uint8_t *data, size_t size) {
    const uint8_t *blank = memmem(data, size, "\n\n", 2);
    if (blank == NULL || size < TAIL_SIZE) return 0;
    size_t body = (size_t)(blank - data) + 2;
    bool has_tail = memcmp(data + size - TAIL_SIZE, tail, TAIL_SIZE) == 0;
    return has_tail && body + TAIL_SIZE <= size ? body : 0;
}

/* Actions name only the nodes that every list has, so that they keep their meaning in all of them: the
 * voters of the smallest cluster and one more, which is a spare there. An id has one digit. */
static uint32_t count_ids(const struct campaign *c) {
    uint32_t smallest = profile_usual_nodes(&c->request);
    return smallest < 9 ? smallest + 1 : 9;
}

static size_t make_head(char *out, size_t size, const struct campaign *c, uint64_t *random) {
    static const char *const settings[] = {"",
                                           "set pre-vote on\n",
                                           "set check-quorum on\n",
                                           "set pre-vote on\nset check-quorum on\n",
                                           "set disk manual\n",
                                           "set pre-vote on\nset disk manual\n",
                                           "set batch-max 1\nset window 2\n"};
    uint32_t smallest = profile_usual_nodes(&c->request),
             sizes = c->request.nodes_max - smallest + 1;
    uint32_t nodes = smallest + (uint32_t)(random_next(random) % sizes);
    struct text t = text_begin(out, size);
    text_add(&t, "cluster %u\n", nodes);
    if (nodes < count_ids(c)) text_add(&t, "spare n%u\n", nodes + 1);
    text_add(&t, "node %s\nmode manual\n%s\n", c->impl->name, settings[random_next(random) % 7]);
    return t.length;
}

/* ---- new lines ---- */

/* Each '#' becomes a node, and each '%' a number of two digits. Frequent actions stand here more
 * than once. */
static const char *const actions[] = {"timeout n#",
                                      "timeout n#",
                                      "heartbeat n#",
                                      "heartbeat n#",
                                      "deliver to n#",
                                      "deliver to n#",
                                      "deliver n# -> n#",
                                      "deliver n# -> n#",
                                      "deliver n# -> n# all",
                                      "deliver n# -> n# nth 2",
                                      "deliver all",
                                      "settle",
                                      "settle",
                                      "propose n# \"x=%\"",
                                      "propose n# \"x=%\"",
                                      "sync n#",
                                      "crash n#",
                                      "restart n#",
                                      "restart n#",
                                      "crash n# before send",
                                      "drop n# -> n#",
                                      "drop to n#",
                                      "duplicate n# -> n#",
                                      "isolate n#",
                                      "cut n# -> n#",
                                      "heal",
                                      "heal",
                                      "snapshot n#",
                                      "transfer n# -> n#",
                                      "remove n#",
                                      "add n#",
                                      "read n# r%%"};
enum { ACTION_COUNT = sizeof actions / sizeof actions[0], ACTION_SIZE_MAX = 64 };

static char random_node(uint32_t ids, uint64_t *random) {
    return (char)('1' + random_next(random) % ids);
}
static char random_digit(uint64_t *random) { return (char)('0' + random_next(random) % 10); }

static size_t make_action(char *out, uint32_t ids, uint64_t *random) {
    size_t size = 0;
    for (const char *c = actions[random_next(random) % ACTION_COUNT]; *c != 0; c++) {
        if (*c == '#') out[size++] = random_node(ids, random);
        else if (*c == '%') out[size++] = random_digit(random);
        else out[size++] = *c;
    }
    out[size++] = '\n';
    return size;
}

/* ---- changes ---- */

/* The actions of a list. */
struct body {
    uint8_t *data;
    size_t size, size_max;
    uint32_t ids; /* New actions name the nodes 1 to `ids`. */
};

/* Some consecutive lines. */
struct span {
    size_t at, length;
};

static struct span choose_span(const struct body *b, uint64_t *random) {
    enum { LINES_MAX = 8 };
    struct span span = {.at = line_find(b->data, b->size, random_next(random))};
    uint64_t count = 1 + random_next(random) % LINES_MAX;
    for (uint64_t i = 0; i < count; i++)
        span.length += line_length(b->data, b->size, span.at + span.length);
    return span;
}

static void retarget_line(struct body *b, uint64_t *random) {
    size_t at = line_find(b->data, b->size, random_next(random));
    size_t end = at + line_length(b->data, b->size, at);
    for (size_t i = at + 1; i < end; i++)
        if (b->data[i - 1] == 'n' && b->data[i] >= '1' && b->data[i] <= '9')
            b->data[i] = (uint8_t)random_node(b->ids, random);
}

static void insert_actions(struct body *b, uint64_t *random) {
    enum { ACTIONS_MAX = 4 };
    char text[ACTIONS_MAX * ACTION_SIZE_MAX];
    size_t length = 0, at = line_find(b->data, b->size + 1, random_next(random));
    uint64_t count = 1 + random_next(random) % ACTIONS_MAX;
    for (uint64_t i = 0; i < count; i++) length += make_action(text + length, b->ids, random);
    b->size = line_insert(b->data, b->size, b->size_max, at, text, length);
}

static void change_body(struct body *b, uint64_t *random) {
    struct span span = choose_span(b, random);
    size_t to = line_find(b->data, b->size, random_next(random));
    switch (random_next(random) % 8) {
    case 0: b->size = line_remove(b->data, b->size, span.at, span.length); return;
    case 1:
        b->size = line_insert(b->data, b->size, b->size_max, to, b->data + span.at, span.length);
        return;
    case 2: retarget_line(b, random); return;
    default: insert_actions(b, random); return;
    }
}

/* Two reads of a scenario must not have the same name. */
static void name_reads(struct body *b) {
    static const char read[] = "read n# r";
    uint32_t count = 0;
    for (size_t at = 0; at < b->size; at += line_length(b->data, b->size, at)) {
        if (memcmp(b->data + at, read, 6) != 0) continue;
        uint8_t *name = b->data + at + strlen(read);
        name[0] = (uint8_t)('0' + count / 10 % 10);
        name[1] = (uint8_t)('0' + count % 10);
        count++;
    }
}

size_t action_list_mutate(uint8_t *data, size_t size, size_t size_max,
                          const struct campaign *campaign, uint64_t random) {
    char head[NODE_NAME_SIZE + 128];
    size_t body = find_body(data, size);
    if (body == 0 || random_next(&random) % 64 == 0) {
        size_t length = make_head(head, sizeof head, campaign, &random);
        size_t kept = body == 0 ? 0 : size - body - TAIL_SIZE;
        if (length + kept + TAIL_SIZE > size_max) return size;
        memmove(data + length, data + body, kept);
        memcpy(data, head, length);
        body = length;
        size = length + kept + TAIL_SIZE;
    }
    struct body b = {data + body, size - body - TAIL_SIZE, size_max - body - TAIL_SIZE,
                     count_ids(campaign)};
    uint64_t count = 1 + random_next(&random) % 3;
    for (uint64_t i = 0; i < count; i++) change_body(&b, &random);
    name_reads(&b);
    memcpy(b.data + b.size, tail, TAIL_SIZE);
    return body + b.size + TAIL_SIZE;
}

size_t action_list_splice(const uint8_t *front, size_t front_size, const uint8_t *back,
                          size_t back_size, uint8_t *out, size_t size_max, uint64_t random) {
    size_t body = find_body(front, front_size), other = find_body(back, back_size);
    if (body == 0 || other == 0) return 0;
    size_t end = body + line_find(front + body, front_size - body, random_next(&random));
    size_t from = other + line_find(back + other, back_size - other, random_next(&random));
    if (end + back_size - from > size_max) return 0;
    memcpy(out, front, end);
    memcpy(out + end, back + from, back_size - from);
    struct body b = {.data = out + body, .size = end - body + back_size - from - TAIL_SIZE};
    name_reads(&b);
    return end + back_size - from;
}

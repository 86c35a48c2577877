/* objects.c - an object store as a state machine for the simulator raftsim.
 *
 *     begin f 2      an upload of two parts begins; the reply is its number
 *     part f 1 xy    the second part, from 0 on, is there
 *     complete f     the parts become the object, all at once
 *     delete f
 *     read f 1 3     a query: the bytes 1 to 3 of the object
 *     stat f         a query: its version, size and checksum
 *
 * An upload is kept apart until it is complete: a reader never sees parts of two versions. The
 * store remembers the last place in the log that it has applied, and skips a command that it is
 * given again. raftsim/machine.h explains the interface. */
#include "raftsim/machine.h"

#include <stdio.h>
#include <string.h>

enum { OBJECTS = 3, PARTS_MAX = 3, PART_SIZE = 4, OBJECT_SIZE = PARTS_MAX * PART_SIZE };

struct object {
    uint32_t version; /* The number of its upload; 0: there is no object. */
    uint32_t size, checksum;
    char bytes[OBJECT_SIZE];
};

struct upload {
    uint32_t number;              /* 0: there is no upload. */
    uint32_t part_count, present; /* Bit i: part i is there. */
    char parts[PARTS_MAX][PART_SIZE + 1];
};

/* A plain value: the bytes of a snapshot are those of the structure. */
struct objects {
    uint64_t applied;
    uint32_t last_number;           /* Of an upload. */
    struct object objects[OBJECTS]; /* Named a, b, c. */
    struct upload uploads[OBJECTS];
};

static uint32_t checksum_of(const char *bytes, uint32_t size) {
    uint32_t sum = 1;
    for (uint32_t i = 0; i < size; i++) sum = sum * 31 + (unsigned char)bytes[i];
    return sum;
}

static bool is_name(char name) { return name >= 'a' && name < 'a' + OBJECTS; }

/* ---- commands ---- */

static bool complete(struct object *object, struct upload *upload) {
    if (upload->number == 0 || upload->present != (1u << upload->part_count) - 1) return false;
    *object = (struct object){.version = upload->number};
    for (uint32_t i = 0; i < upload->part_count; i++) {
        size_t size = strlen(upload->parts[i]);
        memcpy(object->bytes + object->size, upload->parts[i], size);
        object->size += (uint32_t)size;
    }
    object->checksum = checksum_of(object->bytes, object->size);
    *upload = (struct upload){0};
    return true;
}

static size_t execute(struct objects *o, const char *line, char *reply, size_t max) {
    char verb[9], name, bytes[PART_SIZE + 1] = "";
    uint32_t number = 0;
    int count = sscanf(line, "%8s %c %1u %4s", verb, &name, &number, bytes);
    if (count < 2 || !is_name(name)) return (size_t)snprintf(reply, max, "what?");
    struct object *object = &o->objects[name - 'a'];
    struct upload *upload = &o->uploads[name - 'a'];
    bool is_done = false;
    if (strcmp(verb, "begin") == 0 && number >= 1 && number <= PARTS_MAX) {
        *upload = (struct upload){.number = ++o->last_number, .part_count = number};
        return (size_t)snprintf(reply, max, "upload %u", upload->number);
    }
    if (strcmp(verb, "part") == 0 && count == 4 && number < upload->part_count) {
        memcpy(upload->parts[number], bytes, sizeof bytes);
        upload->present |= 1u << number;
        is_done = true;
    }
    if (strcmp(verb, "complete") == 0) is_done = complete(object, upload);
    if (strcmp(verb, "delete") == 0) {
        is_done = object->version != 0;
        *object = (struct object){0};
    }
    return (size_t)snprintf(reply, max, is_done ? "ok" : "no");
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct objects *o = machine;
    if (c->index <= o->applied) return (size_t)snprintf(reply, max, "again");
    o->applied = c->index;
    return execute(o, c->text, reply, max);
}

/* ---- queries ---- */

static size_t query(void *machine, const char *text, char *reply, size_t max) {
    const struct objects *o = machine;
    char verb[9], name;
    unsigned first = 0, last = OBJECT_SIZE;
    int count = sscanf(text, "%8s %c %2u %2u", verb, &name, &first, &last);
    if (count < 2 || !is_name(name)) return (size_t)snprintf(reply, max, "what?");
    const struct object *object = &o->objects[name - 'a'];
    if (object->version == 0) return (size_t)snprintf(reply, max, "none");
    if (strcmp(verb, "stat") == 0)
        return (size_t)snprintf(reply, max, "version %u, %u bytes, checksum %u", object->version,
                                object->size, object->checksum);
    if (last >= object->size) last = object->size - 1;
    int size = first > last ? 0 : (int)(last + 1 - first);
    return (size_t)snprintf(reply, max, "%.*s", size, object->bytes + first);
}

/* ---- snapshots ---- */

static size_t save(void *machine, void *bytes, size_t max) {
    if (sizeof(struct objects) <= max) memcpy(bytes, machine, sizeof(struct objects));
    return sizeof(struct objects);
}

static bool load(void *machine, const void *bytes, size_t size) {
    if (size != sizeof(struct objects)) return false;
    memcpy(machine, bytes, size);
    return true;
}

static size_t invariant(void *machine, char *text, size_t max) {
    const struct objects *o = machine;
    for (int i = 0; i < OBJECTS; i++) {
        const struct object *object = &o->objects[i];
        if (object->version == 0 || checksum_of(object->bytes, object->size) == object->checksum)
            continue;
        return (size_t)snprintf(text, max, "object %c does not have its checksum", 'a' + i);
    }
    return 0;
}

static size_t describe(void *machine, char *text, size_t max) {
    const struct objects *o = machine;
    size_t size = 0;
    for (int i = 0; i < OBJECTS && size < max; i++)
        size += (size_t)snprintf(text + size, max - size, "%s%c=%.*s", i == 0 ? "" : " ", 'a' + i,
                                 (int)o->objects[i].size, o->objects[i].bytes);
    for (int i = 0; i < OBJECTS && size < max; i++)
        if (o->uploads[i].number != 0)
            size += (size_t)snprintf(text + size, max - size, " upload-%c=%u/%x", 'a' + i,
                                     o->uploads[i].number, o->uploads[i].present);
    return size;
}

/* ---- what clients do ---- */

static void draw(struct machine_dice *random_source, bool is_query, char *text, size_t max) {
    char name = (char)('a' + machine_roll(random_source, OBJECTS));
    uint32_t kind = machine_roll(random_source, 16), part = machine_roll(random_source, 2);
    if (is_query && kind < 8) snprintf(text, max, "read %c 0 9", name);
    else if (is_query) snprintf(text, max, "stat %c", name);
    else if (kind < 3) snprintf(text, max, "begin %c %u", name, part + 1);
    else if (kind < 11)
        snprintf(text, max, "part %c %u v%u", name, part, machine_roll(random_source, 100));
    else if (kind < 15) snprintf(text, max, "complete %c", name);
    else snprintf(text, max, "delete %c", name);
}

static void start(void *machine) { (void)machine; } /* All bytes are 0. */

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .size = sizeof(struct objects),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
    .invariant = invariant,
    .describe = describe,
};

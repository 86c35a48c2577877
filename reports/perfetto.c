/* perfetto.c - writes protobuf by hand: a message is a list of fields, each a number and a value.
 */
#include "perfetto.h"

#include <assert.h>
#include <string.h>

/* ---- protobuf ---- */

/* The numbers of the fields in perfetto_trace.proto. */
enum {
    TRACE_PACKET = 1,
    PACKET_TIMESTAMP = 8, /* In nanoseconds. */
    PACKET_SEQUENCE_ID = 10,
    PACKET_TRACK_EVENT = 11,
    PACKET_INTERNED_DATA = 12,
    PACKET_SEQUENCE_FLAGS = 13,
    PACKET_TRACK_DESCRIPTOR = 60,
    INTERNED_EVENT_NAMES = 2,
    EVENT_NAME_IID = 1,
    EVENT_NAME_NAME = 2,
    DESCRIPTOR_UUID = 1,
    DESCRIPTOR_NAME = 2,
    DESCRIPTOR_PROCESS = 3,
    DESCRIPTOR_PARENT_UUID = 5,
    PROCESS_PID = 1,
    PROCESS_NAME = 6,
    EVENT_DEBUG_ANNOTATIONS = 4,
    EVENT_TYPE = 9,
    EVENT_IID = 10,
    EVENT_TRACK_UUID = 11,
    EVENT_STRING = 23,
    EVENT_FLOW_IDS = 47,
    EVENT_TERMINATING_FLOW_IDS = 48,
    ANNOTATION_INT = 4,
    ANNOTATION_STRING = 6,
    ANNOTATION_NAME = 10
};
enum event_type_value { SLICE_BEGIN = 1, SLICE_END = 2, INSTANT = 3 };
/* Flags of a sequence: its interned names. */
constexpr int STATE_CLEARED = 1;
constexpr int NEEDS_STATE = 2;

/* A message that is being written. */
struct message {
    size_t size;
    unsigned char bytes[4096];
};

static void put_byte(struct message *m, unsigned byte) {
    assert(m->size < sizeof m->bytes);
    m->bytes[m->size++] = (unsigned char)byte;
}

static void put_varint(struct message *m, uint64_t value) {
    for (; value >= 0x80; value >>= 7) put_byte(m, (unsigned)(value & 0x7f) | 0x80);
    put_byte(m, (unsigned)value);
}

enum wire { WIRE_VARINT = 0, WIRE_FIXED64 = 1, WIRE_BYTES = 2 };

static void put_key(struct message *m, uint32_t field, enum wire wire) {
    put_varint(m, (uint64_t)field << 3 | wire);
}

static void put_number(struct message *m, uint32_t field, uint64_t value) {
    put_key(m, field, WIRE_VARINT);
    put_varint(m, value);
}

static void put_fixed64(struct message *m, uint32_t field, uint64_t value) {
    put_key(m, field, WIRE_FIXED64);
    for (int i = 0; i < 8; i++) put_byte(m, (unsigned)(value >> 8 * i) & 0xff);
}

static void put_bytes(struct message *m, uint32_t field, const void *bytes, size_t size) {
    put_key(m, field, WIRE_BYTES);
    put_varint(m, size);
    assert(size <= sizeof m->bytes - m->size);
    memcpy(m->bytes + m->size, bytes, size);
    m->size += size;
}

static void put_string(struct message *m, uint32_t field, const char *text) {
    put_bytes(m, field, text, strlen(text));
}

static void put_message(struct message *m, uint32_t field, const struct message *inner) {
    put_bytes(m, field, inner->bytes, inner->size);
}

static void write_packet(struct perfetto *p, const struct message *packet) {
    struct message head = {0};
    put_key(&head, TRACE_PACKET, WIRE_BYTES);
    put_varint(&head, packet->size);
    fwrite(head.bytes, 1, head.size, p->out);
    fwrite(packet->bytes, 1, packet->size, p->out);
}

/* ---- tracks ---- */

/* Track 0 of a node is the node itself; the others follow it. */
static uint64_t track_uuid(node_id id, int track) {
    return (uint64_t)id * (TRACK_COUNT + 1) + (uint64_t)track + 2;
}

constexpr int TRACK_NODE = -1;

static void write_track(struct perfetto *p, node_id id, int track, const char *name) {
    struct message descriptor = {0}, packet = {0}, process = {0};
    put_number(&descriptor, DESCRIPTOR_UUID, track_uuid(id, track));
    put_string(&descriptor, DESCRIPTOR_NAME, name);
    if (track == TRACK_NODE) {
        put_number(&process, PROCESS_PID, id + 1u); /* Not 0. */
        put_string(&process, PROCESS_NAME, name);
        put_message(&descriptor, DESCRIPTOR_PROCESS, &process);
    } else {
        put_number(&descriptor, DESCRIPTOR_PARENT_UUID, track_uuid(id, TRACK_NODE));
    }
    put_message(&packet, PACKET_TRACK_DESCRIPTOR, &descriptor);
    put_number(&packet, PACKET_SEQUENCE_ID, 1);
    write_packet(p, &packet);
}

/* ---- events ---- */

/* Names the event, by its number if there is room for one; the packet brings a name that is new. */
static void put_name(struct perfetto *p, struct message *packet, struct message *event,
                     const char *name) {
    uint32_t i = 0;
    while (i < p->name_count && strcmp(p->names[i], name) != 0) i++;
    if (i == PERFETTO_NAMES_MAX || strlen(name) >= PERFETTO_NAME_SIZE) {
        put_string(event, EVENT_STRING, name);
        return;
    }
    put_number(event, EVENT_IID, i + 1);
    if (i < p->name_count) return;
    struct message entry = {0}, data = {0};
    memcpy(p->names[p->name_count++], name, strlen(name) + 1);
    put_number(&entry, EVENT_NAME_IID, i + 1);
    put_string(&entry, EVENT_NAME_NAME, name);
    put_message(&data, INTERNED_EVENT_NAMES, &entry);
    put_message(packet, PACKET_INTERNED_DATA, &data);
}

static void put_annotation(struct message *event, const char *name, const char *text,
                           uint64_t number) {
    struct message annotation = {0};
    put_string(&annotation, ANNOTATION_NAME, name);
    if (text != nullptr) put_string(&annotation, ANNOTATION_STRING, text);
    else put_number(&annotation, ANNOTATION_INT, number);
    put_message(event, EVENT_DEBUG_ANNOTATIONS, &annotation);
}

/* Begins the packet of an event. */
static struct message begin_packet(const struct perfetto *p) {
    struct message packet = {0};
    put_number(&packet, PACKET_TIMESTAMP, p->time_us * 1000);
    put_number(&packet, PACKET_SEQUENCE_ID, 1);
    put_number(&packet, PACKET_SEQUENCE_FLAGS,
               p->name_count == 0 ? STATE_CLEARED | NEEDS_STATE : NEEDS_STATE);
    return packet;
}

/* An event with a name, or without one if that is nullptr. */
static void write_event(struct perfetto *p, uint64_t uuid, enum event_type_value type,
                        const char *name) {
    struct message packet = begin_packet(p), event = {0};
    put_number(&event, EVENT_TYPE, type);
    put_number(&event, EVENT_TRACK_UUID, uuid);
    if (name != nullptr) put_name(p, &packet, &event, name);
    put_message(&packet, PACKET_TRACK_EVENT, &event);
    write_packet(p, &packet);
}

/* The track shows that from now on; "": nothing. */
static void show(struct perfetto *p, node_id id, enum perfetto_track track, const char *name) {
    char *shown = p->shown[id][track];
    if (strcmp(shown, name) == 0) return;
    if (shown[0] != 0) write_event(p, track_uuid(id, (int)track), SLICE_END, nullptr);
    if (name[0] != 0) write_event(p, track_uuid(id, (int)track), SLICE_BEGIN, name);
    snprintf(shown, PERFETTO_NAME_SIZE, "%s", name);
}

static void show_node(struct perfetto *p, const struct cluster *c, node_id id) {
    struct node_state state = event_node_state(c, id);
    uint32_t pending = c->disks[id].pending;
    char text[PERFETTO_NAME_SIZE];
    show(p, id, TRACK_ROLE, state.role);
    snprintf(text, sizeof text, "term %llu", (unsigned long long)state.term);
    if (cluster_reported_level(c) >= LEVEL_ROLE) show(p, id, TRACK_TERM, text);
    snprintf(text, sizeof text, "%u %s%s pending", pending, node_facts(c->impl)->write_noun,
             pending == 1 ? "" : "s");
    show(p, id, TRACK_DISK, pending > 0 ? text : "");
}

/* The name of the event: the type of the packet, or the first word of the action. */
static void event_name(const struct report_event *e, char *name, size_t size) {
    static const char *const verbs[] = {[REPORT_ACTION] = "",
                                        [REPORT_RECEIVE] = "receive ",
                                        [REPORT_SEND] = "send ",
                                        [REPORT_LOSE] = "lose "};
    snprintf(name, size, "%s%.*s", verbs[e->kind], (int)strcspn(e->words, " "), e->words);
}

static void write_instant(struct perfetto *p, const struct report_event *e) {
    char name[PERFETTO_NAME_SIZE];
    struct message packet = begin_packet(p), event = {0};
    event_name(e, name, sizeof name);
    put_number(&event, EVENT_TYPE, INSTANT);
    put_number(&event, EVENT_TRACK_UUID, track_uuid(event_host(e), TRACK_MESSAGES));
    put_name(p, &packet, &event, name);
    put_annotation(&event, "step", nullptr, e->step);
    put_annotation(&event, "words", e->words, 0);
    char lines[sizeof event.bytes / 2];
    struct text logged = text_begin(lines, sizeof lines);
    if (event_is_step(e)) performed_text_logs(e->performed, &logged);
    if (lines[0] != 0) put_annotation(&event, "log", lines, 0);
    if (e->is_copy) put_annotation(&event, "copy", "made by the network", 0);
    if (e->message != 0)
        put_fixed64(&event, e->kind == REPORT_SEND ? EVENT_FLOW_IDS : EVENT_TERMINATING_FLOW_IDS,
                    e->message);
    put_message(&packet, PACKET_TRACK_EVENT, &event);
    write_packet(p, &packet);
}

void perfetto_begin(struct perfetto *p, FILE *out) { *p = (struct perfetto){.out = out}; }

/* Events that are about no node are at a process of their own. */
static void write_tracks(struct perfetto *p, const struct cluster *c) {
    static const char *const names[] = {[TRACK_ROLE] = "role",
                                        [TRACK_TERM] = "term",
                                        [TRACK_DISK] = "disk",
                                        [TRACK_MESSAGES] = "messages"};
    p->has_begun = true;
    p->node_count = cluster_count(c);
    write_track(p, 0, TRACK_NODE, "cluster");
    write_track(p, 0, TRACK_MESSAGES, "actions");
    for (node_id id = 1; id <= p->node_count; id++) {
        char name[8];
        snprintf(name, sizeof name, "n%u", id);
        write_track(p, id, TRACK_NODE, name);
        for (int i = 0; i < TRACK_COUNT; i++)
            if (i != TRACK_TERM || cluster_reported_level(c) >= LEVEL_ROLE)
                write_track(p, id, i, names[i]);
    }
}

constexpr int STEP_US = 1000; /* The time that a step of mode manual seems to take. */

void perfetto_write_event(void *context, const struct cluster *c, const struct report_event *e) {
    struct perfetto *p = context;
    if (!p->has_begun) write_tracks(p, c);
    if (c->is_manual) p->by_hand_us = e->step * STEP_US;
    p->time_us = e->time_us + p->by_hand_us;
    write_instant(p, e);
    for (node_id id = 1; id <= p->node_count; id++) show_node(p, c, id);
    fflush(p->out); /* The node may end the process at any time. */
}

void perfetto_end(struct perfetto *p, const char *verdict) {
    for (node_id id = 1; id <= p->node_count; id++)
        for (int i = 0; i < TRACK_MESSAGES; i++) show(p, id, (enum perfetto_track)i, "");
    if (!p->has_begun) write_track(p, 0, TRACK_MESSAGES, "actions");
    if (verdict != nullptr) write_event(p, track_uuid(0, TRACK_MESSAGES), INSTANT, verdict);
}

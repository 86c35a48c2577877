/* storage.c - records into a buffer, and out of the bytes of a file. */
#include "storage.h"

#include <assert.h>
#include <string.h>

#include "crc32c.h"
#include "members.h"
#include "state.h"
#include "storage_header.h"

enum {
    SNAPSHOT_NUMBERS = sizeof(struct raft_snapshot) / NUMBER_SIZE,
    ENTRY_NUMBERS = sizeof(struct raft_entry) / NUMBER_SIZE
};

static_assert(sizeof(struct raft_snapshot) == (7 + 4 * (size_t)RAFT_SESSIONS_MAX) * NUMBER_SIZE,
              "a snapshot is a list of numbers");
static_assert(RAFT_SECTOR >= HEADER_SIZE, "a mark holds a header");

static uint64_t padded_size(uint64_t size) {
    return (size + RAFT_SECTOR - 1) / RAFT_SECTOR * RAFT_SECTOR;
}

/* Keeps what the next record links to. The checksum of `s->newest` holds both digests, because
 * servers are compiled with the size of struct raft_storage. */
static void set_newest(struct raft_storage *s, const struct header *h, uint32_t origin) {
    s->newest = h->fields;
    s->newest.checksum = join_halves(origin, h->digest);
}

/* ---- writing ---- */

/* The content of the next record. */
struct extent {
    raft_index from; /* The first entry. */
    bool is_first;   /* It begins a segment. */
    uint64_t size, padded_size;
};

static uint64_t item_size(uint32_t numbers, const struct raft_data *data) {
    return (uint64_t)(numbers + 2) * NUMBER_SIZE + data->size;
}

static struct extent measure_record(const struct raft *r, const struct raft_contents *contents,
                                    raft_index from, bool is_first) {
    uint64_t size = HEADER_SIZE;
    if (is_first) size += item_size(SNAPSHOT_NUMBERS, &contents->state);
    for (raft_index i = from; i <= r->last; i++)
        size += item_size(ENTRY_NUMBERS, &contents->commands[i % RAFT_LOG_MAX]);
    return (struct extent){from, is_first, size, padded_size(size)};
}

/* The simulator ends segments early, so that short runs fill one. A large snapshot keeps the usual limit,
 * because each save would otherwise write it again. */
static uint64_t segment_limit(const struct raft_contents *contents) {
#ifdef RAFT_SHORT_SEGMENT
    if (contents->state.size <= RAFT_SHORT_SEGMENT / 2) return RAFT_SHORT_SEGMENT;
#endif
    (void)contents;
    return RAFT_SEGMENT_MAX;
}

/* Within a segment the log only grows. If entries were replaced there, a damaged record could bring
 * back those that it had replaced. */
static struct extent plan_record(const struct raft_storage *s, const struct raft *r,
                                 const struct raft_contents *contents) {
    raft_index from = r->last + 1;
    while (from > r->snapshot.index + 1 && raft_log_write(r, from - 1) > s->written) from--;
    if (s->offset > 0 && r->snapshot.index == s->snapshot && from > s->newest.last) {
        struct extent next = measure_record(r, contents, from, false);
        if (s->offset + next.padded_size <= segment_limit(contents)) return next;
    }
    return measure_record(r, contents, r->snapshot.index + 1, true);
}

uint64_t raft_storage_size(const struct raft_storage *s, const struct raft *r,
                           const struct raft_contents *contents) {
    return plan_record(s, r, contents).padded_size;
}

/* Returns the end of the item. `sum` is the checksum of the items so far. */
static uint8_t *put_item(uint8_t *to, uint64_t *sum, const void *numbers, uint32_t count,
                         const struct raft_data *data) {
    uint8_t *end = to;
    put_numbers(end, numbers, count);
    end += (size_t)count * NUMBER_SIZE;
    put_numbers(end, &data->size, 1);
    end += NUMBER_SIZE;
    if (data->size > 0) memcpy(end, data->start, data->size);
    end += data->size;
    *sum = raft_crc32c((uint32_t)*sum, to, (size_t)(end - to));
    put_numbers(end, sum, 1);
    return end + NUMBER_SIZE;
}

static void put_record(uint8_t *to, struct header *h, const struct extent *extent,
                       const struct raft *r, const struct raft_contents *contents) {
    header_put(to, h);
    h->fields.checksum = header_checksum(to);
    uint64_t sum = h->fields.checksum;
    uint8_t *end = to + HEADER_SIZE;
    if (extent->is_first)
        end = put_item(end, &sum, &r->snapshot, SNAPSHOT_NUMBERS, &contents->state);
    for (raft_index i = extent->from; i <= r->last; i++)
        end = put_item(end, &sum, raft_entry_at(r, i), ENTRY_NUMBERS,
                       &contents->commands[i % RAFT_LOG_MAX]);
    assert(end == to + extent->size);
    memset(end, 0, extent->padded_size - extent->size);
    h->digest = (uint32_t)sum;
    header_put(to, h);
}

static struct header next_header(const struct raft_storage *s, const struct raft *r,
                                 const struct extent *extent) {
    uint32_t previous = (uint32_t)s->newest.checksum, origin = (uint32_t)(s->newest.checksum >> 32);
    if (extent->is_first && s->offset > 0) origin = previous; /* The newest mark stays. */
    return (struct header){.fields = {.version = FORMAT_2,
                                      .segment = s->newest.segment + extent->is_first,
                                      .number = extent->is_first ? 1 : s->newest.number + 1,
                                      .size = extent->size,
                                      .self = r->config.self,
                                      .sessions_max = RAFT_SESSIONS_MAX,
                                      .term = r->term,
                                      .vote = r->vote,
                                      .recovering = r->recovering,
                                      .damages = r->damages,
                                      .last = r->last,
                                      .last_term = raft_log_term(r, r->last),
                                      .entry_count = r->last - r->snapshot.index},
                           .previous = previous,
                           .origin = origin,
                           .first_mark = s->mark};
}

uint32_t raft_storage_save(struct raft_storage *s, const struct raft *r,
                           const struct raft_contents *contents, void *buffer,
                           struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX]) {
    if (s->offset > 0 && r->written == s->written) return 0;
    struct extent extent = plan_record(s, r, contents);
    assert(extent.padded_size <= RAFT_SEGMENT_MAX);
    struct header h = next_header(s, r, &extent);
    put_record(buffer, &h, &extent, r, contents);
    set_newest(s, &h, header_origin(&h));
    if (extent.is_first) s->offset = 0;
    uint32_t count = 0;
    writes[count++] = (struct raft_storage_write){.file = 1 + s->newest.segment % 2,
                                                  .is_first = extent.is_first,
                                                  .offset = s->offset,
                                                  .size = extent.padded_size,
                                                  .bytes = buffer};
    /* Both marks name a new segment before the old one is written over. */
    for (; count < (extent.is_first ? 3 : 2); s->mark = !s->mark)
        writes[count++] = (struct raft_storage_write){
            .offset = s->mark * (uint64_t)RAFT_SECTOR, .size = RAFT_SECTOR, .bytes = buffer};
    s->offset += extent.padded_size;
    s->snapshot = r->snapshot.index;
    s->written = r->written;
    return count;
}

/* ---- reading a segment ---- */

static struct raft_data data_from(struct raft_data all, uint64_t offset) {
    if (offset >= all.size) return (struct raft_data){0};
    return (struct raft_data){(const uint8_t *)all.start + offset, all.size - offset};
}

/* Takes an item from the front of `rest`, unless it is damaged. */
static bool get_item(struct raft_data *rest, uint64_t *sum, void *numbers, uint32_t count,
                     struct raft_data *data) {
    const uint8_t *start = rest->start;
    uint64_t head = (uint64_t)(count + 1) * NUMBER_SIZE, size, found;
    if (rest->size < head + NUMBER_SIZE) return false;
    get_numbers(start + head - NUMBER_SIZE, &size, 1);
    if (size > rest->size - head - NUMBER_SIZE) return false;
    *sum = raft_crc32c((uint32_t)*sum, start, head + size);
    get_numbers(start + head + size, &found, 1);
    if (found != *sum) return false;
    get_numbers(start, numbers, count);
    *data = (struct raft_data){start + head, size};
    *rest = data_from(*rest, head + size + NUMBER_SIZE);
    return true;
}

static bool get_snapshot(struct raft_data *rest, uint64_t *sum, struct raft_stored *out) {
    if (!get_item(rest, sum, &out->snapshot, SNAPSHOT_NUMBERS, &out->contents.state)) return false;
    out->durable.snapshot = &out->snapshot;
    return true;
}

static bool get_entry(struct raft_data *rest, uint64_t *sum, struct raft_stored *out) {
    struct raft_durable *d = &out->durable;
    if (d->entry_count == RAFT_LOG_MAX) return false;
    raft_index index = out->snapshot.index + d->entry_count + 1;
    if (!get_item(rest, sum, &out->entries[d->entry_count], ENTRY_NUMBERS,
                  &out->contents.commands[index % RAFT_LOG_MAX]))
        return false;
    d->entry_count++;
    return true;
}

/* A header that says up to which record a segment must be read. */
struct mark {
    struct header header;
    struct raft_data copy; /* The sector that may replace the record, or nothing. */
};

/* The progress through the segment of a mark. */
struct reading {
    struct header whole;   /* The last record that was read completely. */
    struct header used;    /* The last record from which anything was kept. */
    struct raft_data rest; /* The file after `whole`. */
    bool is_foreign;       /* Records that were acknowledged do not belong together. */
    bool is_repaired;      /* A record was read from its mark. */
};

/* True if the record continues what was read. Otherwise it is stale, misplaced or foreign. */
static bool accept_header(struct reading *at, const struct header *h, const struct header *mark) {
    if (h->fields.segment != mark->fields.segment) return false;
    if (h->fields.number != at->whole.fields.number + 1) return false;
    if (!header_contradicts(h, mark) && !header_contradicts(h, &at->whole)) return true;
    at->is_foreign = !header_is_newer(h, mark);
    return false;
}

/* Adds the record at the front of `bytes`; false if it is not the next one, or not whole. If it was
 * acknowledged, the entries before the damage are kept. */
static bool get_record(struct reading *at, struct raft_data bytes, const struct header *mark,
                       struct raft_stored *out) {
    struct header h;
    if (!header_get(bytes, &h) || !accept_header(at, &h, mark) || h.fields.size > bytes.size)
        return false;
    struct raft_data rest = data_from((struct raft_data){bytes.start, h.fields.size}, HEADER_SIZE);
    uint64_t sum = h.fields.checksum;
    uint32_t count_before = (uint32_t)at->whole.fields.entry_count;
    out->durable.entry_count = count_before;
    bool is_read = h.fields.number > 1 || get_snapshot(&rest, &sum, out);
    while (is_read && rest.size > 0) is_read = get_entry(&rest, &sum, out);
    bool is_whole = is_read && out->durable.entry_count == h.fields.entry_count &&
                    (h.fields.version == FORMAT_1 || sum == h.digest);
    if (!is_whole && header_is_newer(&h, mark)) {
        out->durable.entry_count = count_before;
        return false;
    }
    at->used = h;
    at->is_foreign = is_read && !is_whole; /* Valid items, but not those of this header. */
    if (is_whole) at->whole = h;
    return is_whole;
}

/* Replaces the content of `out`. True if the segment is intact up to the mark. */
static bool read_segment(struct reading *at, const struct raft_data files[RAFT_STORAGE_FILES],
                         const struct mark *mark, struct raft_stored *out) {
    memset(out, 0, sizeof *out);
    *at = (struct reading){.rest = files[1 + mark->header.fields.segment % 2]};
    for (;;) {
        if (!get_record(at, at->rest, &mark->header, out)) {
            if (at->is_foreign || !get_record(at, mark->copy, &mark->header, out)) break;
            at->is_repaired = true;
        }
        at->rest = data_from(at->rest, padded_size(at->whole.fields.size));
    }
    return at->whole.fields.number >= mark->header.fields.number;
}

/* ---- choosing the segment ---- */

struct marks {
    struct mark newest, other; /* `other` is all zero if it cannot be read. */
    uint32_t place;            /* Of `newest`: 0 or 1. */
    bool has_other;
    bool is_linked; /* Both mark the same record, or one record and the next. */
};

static enum raft_storage_state find_marks(struct raft_data file, struct marks *m) {
    struct mark found[2] = {0};
    uint32_t count = 0;
    bool is_other_format = false;
    for (uint32_t i = 0; i < 2; i++) {
        struct raft_data bytes = data_from(file, i * (uint64_t)RAFT_SECTOR);
        if (bytes.size > RAFT_SECTOR) bytes.size = RAFT_SECTOR;
        struct header h;
        if (header_get(bytes, &h) && h.fields.segment > 0) {
            found[i] = (struct mark){h, bytes};
            count++;
        }
        uint64_t version = h.fields.version;
        is_other_format |=
            version != FORMAT_1 && version != FORMAT_2 && version << 8 == FORMAT_2 << 8;
    }
    if (count == 0) return is_other_format ? RAFT_STORAGE_UNFIT : RAFT_STORAGE_LOST;
    uint32_t place = header_is_newer(&found[1].header, &found[0].header);
    *m = (struct marks){found[place], found[!place], place, .has_other = count == 2};
    m->is_linked = m->has_other && (header_is_same(&m->newest.header, &m->other.header) ||
                                    header_follows(&m->newest.header, &m->other.header));
    /* A foreign mark that holds a whole first record would otherwise become the node's state. */
    if (m->has_other && !m->is_linked) m->newest.copy = (struct raft_data){0};
    return RAFT_STORAGE_GOOD;
}

/* True if `h` begins a segment that this node wrote while these marks were on the disk. Its origin
 * proves that, unless it is the digest of a mark that cannot be read. */
static bool is_successor(const struct header *h, const struct marks *m) {
    const struct header *newest = &m->newest.header;
    if (h->fields.number != 1 || !header_is_newer(h, newest)) return false;
    if (!m->has_other) return h->fields.self == newest->fields.self && header_keeps_vote(h, newest);
    if (h->fields.version == FORMAT_1) return header_follows(h, newest);
    return h->origin == newest->digest || h->origin == m->other.header.digest;
}

/* The newest mark that can be read may be old, if the write of a later one was lost and a crash has
 * torn the other. A second record in a later segment shows it: both marks had named the segment
 * before that record was written. */
static struct mark find_later_mark(const struct raft_data files[RAFT_STORAGE_FILES],
                                   const struct marks *m) {
    struct mark mark = m->newest;
    for (uint32_t i = 1; i < RAFT_STORAGE_FILES; i++) {
        struct header first, second;
        if (header_get(files[i], &first) && is_successor(&first, m) &&
            header_get(data_from(files[i], padded_size(first.fields.size)), &second) &&
            header_follows(&second, &first) && header_is_newer(&second, &mark.header))
            mark = (struct mark){.header = second};
    }
    return mark;
}

/* A start cannot know whether the marks that it reads are durable:
 *   1. Segment 5 is durable. Its mark is written, and the process is killed before the sync.
 *   2. The next start reads that mark, and writes segment 6 over segment 4.
 *   3. The power fails. The marks name segment 4 again, which is gone.
 * A segment is durable before its mark is written, so each start leaves the one that it has read on
 * the disk. Of two whole successors the older one is taken, since the newer one may not be durable
 * yet. Neither holds anything acknowledged that the other lacks, or a mark would name it. */
static bool find_successor(const struct raft_data files[RAFT_STORAGE_FILES], const struct marks *m,
                           struct mark *found, struct raft_stored *scratch) {
    bool is_found = false;
    for (uint32_t i = 1; i < RAFT_STORAGE_FILES; i++) {
        struct mark next = {0};
        struct reading at;
        if (!header_get(files[i], &next.header) || !is_successor(&next.header, m)) continue;
        if (is_found && header_is_newer(&next.header, &found->header)) continue;
        if (!read_segment(&at, files, &next, scratch)) continue;
        *found = next;
        is_found = true;
    }
    return is_found;
}

/* True if the other mark and its intact segment show that the newest mark is not this node's. */
static bool is_newest_foreign(const struct raft_data files[RAFT_STORAGE_FILES],
                              const struct marks *m, struct raft_stored *scratch) {
    struct reading at;
    if (!m->has_other || m->is_linked || !read_segment(&at, files, &m->other, scratch))
        return false;
    return m->newest.header.fields.self != at.whole.fields.self ||
           !header_is_newer(&m->newest.header, &at.whole);
}

/* Returns the mark whose segment holds the node's state, and takes a foreign mark out of `m`. */
static struct mark choose_mark(const struct raft_data files[RAFT_STORAGE_FILES], struct marks *m,
                               struct raft_stored *scratch) {
    struct reading at;
    if (is_newest_foreign(files, m, scratch) && !read_segment(&at, files, &m->newest, scratch))
        *m = (struct marks){.newest = m->other, .place = !m->place};
    struct mark mark = find_later_mark(files, m), next = {0};
    if (!find_successor(files, m, &next, scratch) || header_is_newer(&mark.header, &next.header))
        return mark;
    /* An unreadable mark may have named a later record, which the successor then follows. */
    bool is_complete = read_segment(&at, files, &mark, scratch) && !at.is_repaired &&
                       (m->has_other || header_follows(&next.header, &at.whole));
    return is_complete ? mark : next;
}

/* A kill may have left the mark that was written last unsynced. If the other one were written next,
 * a power loss could tear both. So a start writes that mark first, unless a later record shows that
 * it is durable, or it is the only copy of its record. */
static uint32_t choose_first_mark(const struct marks *m, const struct reading *at) {
    const struct header *newest = &m->newest.header;
    if (!m->has_other || at->is_repaired || !header_is_same(&at->whole, newest)) return !m->place;
    return header_is_same(newest, &m->other.header) ? !newest->first_mark : m->place;
}

/* ---- corruption ---- */

/* Looks at the headers after the damage. Term and vote may have changed after the mark, if that of
 * the last record is lost. The data of a command may look like a header, so nothing that it says
 * takes a vote back. */
static void scan_rest(struct reading *at, struct header *newest) {
    for (; at->rest.size > 0; at->rest = data_from(at->rest, RAFT_SECTOR)) {
        struct header h;
        if (!header_get(at->rest, &h) || h.fields.segment != newest->fields.segment) continue;
        if (header_contradicts(&h, &at->used)) at->is_foreign = true;
        if (header_is_newer(&h, newest) && !header_contradicts(&h, newest) &&
            header_keeps_vote(&h, newest))
            *newest = h;
    }
}

/* If a record and its mark disagree, either may be the foreign one: the two disks can be equal byte
 * for byte. The later term and vote are safe in both cases. False: neither is later. */
static bool take_later_vote(struct header *newest, const struct header *other) {
    struct raft_storage_header *to = &newest->fields;
    if (other->fields.self != to->self) return true;
    if (other->fields.damages > to->damages) to->damages = other->fields.damages;
    if (header_keeps_vote(newest, other)) return true;
    if (!header_keeps_vote(other, newest)) return false;
    to->term = other->fields.term;
    to->vote = other->fields.vote;
    return true;
}

/* The segment of `mark` is not intact. Sets `newest` to a header with the term and vote to resume
 * from, and leaves in `out` what is known to be this node's. */
static enum raft_storage_state salvage(const struct raft_data files[RAFT_STORAGE_FILES],
                                       const struct marks *m, const struct mark *mark,
                                       struct header *newest, struct raft_stored *out) {
    struct reading at;
    bool is_other_intact = m->has_other && read_segment(&at, files, &m->other, out);
    const struct header other = is_other_intact ? at.whole : m->other.header;
    read_segment(&at, files, mark, out);
    *newest = mark->header;
    scan_rest(&at, newest);
    if (at.is_foreign || header_contradicts(&m->other.header, &at.used))
        memset(out, 0, sizeof *out);
    if (m->has_other && !take_later_vote(newest, &other)) return RAFT_STORAGE_LOST;
    /* The next segment must not replace the intact one, which may hold the only copy of the vote. */
    if (is_other_intact)
        newest->fields.segment += (newest->fields.segment ^ other.fields.segment) & 1;
    return RAFT_STORAGE_DAMAGED;
}

/* ---- loading ---- */

static bool is_fit(const struct raft_data files[RAFT_STORAGE_FILES], const struct header *h) {
    return h->fields.sessions_max == RAFT_SESSIONS_MAX && h->fields.entry_count <= RAFT_LOG_MAX &&
           files[1 + h->fields.segment % 2].size <= RAFT_SEGMENT_MAX;
}

enum raft_storage_state raft_storage_load(struct raft_storage *s,
                                          const struct raft_data files[RAFT_STORAGE_FILES],
                                          struct raft_stored *out) {
    *s = (struct raft_storage){0};
    memset(out, 0, sizeof *out);
    struct marks m;
    enum raft_storage_state state = find_marks(files[0], &m);
    if (state != RAFT_STORAGE_GOOD) return state;
    const struct mark mark = choose_mark(files, &m, out);
    if (!is_fit(files, &mark.header)) return RAFT_STORAGE_UNFIT;
    struct reading at;
    bool is_intact = read_segment(&at, files, &mark, out);
    struct header newest = at.whole;
    if (!is_intact) state = salvage(files, &m, &mark, &newest, out);
    s->mark = choose_first_mark(&m, &at);
    set_newest(s, &newest, (s->mark == m.place ? m.other : m.newest).header.digest);
    out->newest = newest.fields;
    out->durable.term = newest.fields.term;
    out->durable.vote = (raft_id)newest.fields.vote;
    out->durable.recovering = newest.fields.recovering;
    out->durable.damages = newest.fields.damages;
    out->durable.is_damaged = !is_intact;
    out->durable.entries = out->entries;
    return state;
}

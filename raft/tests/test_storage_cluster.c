/* test_storage_cluster.c - three nodes on disks of sectors, under random crashes, in the middle of a
 * write, too. While a node is down, a sector may lose its content, get that of another one, or have
 * a flipped bit. All nodes commit the same entries nevertheless, and a server that takes corruption for
 * a torn write is found out. */
#include <criterion/criterion.h>
#include <string.h>

#include "random_events.h"
#include "storage.h"

enum { NODES = 3, FILE_SECTORS = 128, FILE_SIZE = FILE_SECTORS * RAFT_SECTOR };
enum { QUEUE_MAX = 32, INDEX_MAX = 2048, STEPS = 3000, COMPACT_AFTER = RAFT_LOG_MAX / 4 };

struct server {
    struct raft raft;
    struct raft_effects effects;
    struct raft_storage storage;
    bool is_up, is_lost;
    uint8_t files[RAFT_STORAGE_FILES][FILE_SIZE];
    uint8_t earlier[RAFT_STORAGE_FILES][FILE_SIZE]; /* Their content at some time. */
};

struct tally {
    uint32_t commits, torn, corrupted, recovered, lost;
};

static struct server servers[NODES + 1]; /* By id. */
static struct raft_message queue[QUEUE_MAX];
static uint32_t queued;
static uint64_t random_source, commands;
static struct raft_entry committed[INDEX_MAX];
static bool is_careless, is_violated;
static struct tally tally;

static bool one_in(uint64_t bound) { return roll(&random_source, bound) == 0; }

/* ---- the disk ---- */

/* What the handle of a command stands for. */
static struct raft_data data_of(uint64_t command) {
    static const char text[] = "the command with this number, which is not always equally long";
    return (struct raft_data){text, command % sizeof text};
}

static const struct raft_contents *contents_of(const struct raft *r) {
    static struct raft_contents contents;
    contents.state = data_of(r->snapshot.state);
    for (raft_index i = r->snapshot.index + 1; i <= r->last; i++)
        contents.commands[i % RAFT_LOG_MAX] = data_of(raft_entry_at(r, i)->command);
    return &contents;
}

/* Of the write in which the server crashes, any sectors survive, and one holds noise. */
static void tear_write(struct server *s, const struct raft_storage_write *w) {
    uint8_t *to = s->files[w->file] + w->offset;
    for (uint64_t at = 0; at < w->size; at += RAFT_SECTOR)
        if (one_in(2)) memcpy(to + at, (const uint8_t *)w->bytes + at, RAFT_SECTOR);
    if (one_in(2))
        memset(to + roll(&random_source, w->size / RAFT_SECTOR) * RAFT_SECTOR, 0xa5, RAFT_SECTOR);
    s->is_up = false;
    tally.torn++;
}

static void save_server(struct server *s) {
    static uint8_t buffer[FILE_SIZE];
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    uint32_t count =
        raft_storage_save(&s->storage, &s->raft, contents_of(&s->raft), buffer, writes);
    for (uint32_t i = 0; i < count && s->is_up; i++) {
        cr_assert_leq(writes[i].offset + writes[i].size, FILE_SIZE);
        if (one_in(200)) tear_write(s, &writes[i]);
        else memcpy(s->files[writes[i].file] + writes[i].offset, writes[i].bytes, writes[i].size);
    }
    if (one_in(100)) memcpy(s->earlier, s->files, sizeof s->files);
}

static void corruption_sector(struct server *s) {
    uint32_t file = one_in(4) ? 0 : 1 + s->storage.newest.segment % 2;
    uint64_t sector = roll(&random_source, file == 0 ? 2 : s->storage.offset / RAFT_SECTOR + 1);
    uint8_t *at = s->files[file] + sector % FILE_SECTORS * RAFT_SECTOR;
    const uint8_t *other = s->files[roll(&random_source, RAFT_STORAGE_FILES)];
    switch (roll(&random_source, 4)) {
    case 0: memset(at, 0, RAFT_SECTOR); break;
    case 1: at[roll(&random_source, 400)] ^= (uint8_t)(1 << roll(&random_source, 8)); break;
    case 2: memcpy(at, s->earlier[file] + (at - s->files[file]), RAFT_SECTOR); break;
    default: memmove(at, other + roll(&random_source, 20) * RAFT_SECTOR, RAFT_SECTOR);
    }
}

/* ---- the servers ---- */

static void step_server(struct server *s, struct raft_event event);

static void send_messages(const struct server *s, bool is_saved) {
    for (uint32_t i = 0; i < s->effects.message_count; i++) {
        const struct raft_outgoing *m = &s->effects.messages[i];
        if ((m->after != 0) != is_saved) continue;
        queue[queued < QUEUE_MAX ? queued++ : roll(&random_source, QUEUE_MAX)] = m->message;
    }
}

static void commit_entries(const struct server *s) {
    for (raft_index i = s->effects.apply_from; i != 0 && i <= s->effects.apply_to; i++) {
        cr_assert_lt(i, INDEX_MAX);
        const struct raft_entry *entry = raft_entry_at(&s->raft, i);
        if (committed[i].term == 0) committed[i] = *entry;
        is_violated |= memcmp(&committed[i], entry, sizeof *entry) != 0;
        tally.commits++;
    }
}

static void step_server(struct server *s, struct raft_event event) {
    raft_term recovering = s->raft.recovering;
    raft_step(&s->raft, &event, &s->effects);
    tally.recovered += recovering != 0 && s->raft.recovering == 0;
    send_messages(s, false);
    save_server(s);
    if (!s->is_up) return;
    send_messages(s, true);
    commit_entries(s);
    if (s->raft.durable < s->raft.written)
        step_server(s, (struct raft_event){.type = RAFT_SAVED, .u.saved = s->raft.written});
}

static void start_server(struct server *s, raft_id id) {
    static struct raft_stored stored;
    static const struct raft_snapshot first = {.members.voters = 2 | 4 | 8};
    struct raft_config config = {
        .self = id, .batch_max = RAFT_BATCH_MAX, .patience = 3, .window = 64, .chunk_max = 1000};
    struct raft_data files[RAFT_STORAGE_FILES];
    for (int i = 0; i < RAFT_STORAGE_FILES; i++)
        files[i] = (struct raft_data){s->files[i], FILE_SIZE};
    stored.durable = (struct raft_durable){0};
    if (s->storage.offset > 0) {
        if (one_in(3)) corruption_sector(s);
        s->is_lost = raft_storage_load(&s->storage, files, &stored) == RAFT_STORAGE_LOST;
    }
    tally.lost += s->is_lost;
    if (s->is_lost) return;
    tally.corrupted += stored.durable.is_damaged;
    if (is_careless) stored.durable.is_damaged = false;
    if (stored.durable.snapshot == NULL) stored.durable.snapshot = &first;
    raft_init(&s->raft, &config, &stored.durable, &s->effects);
    for (raft_index i = s->raft.snapshot.index + 1; i <= s->raft.last; i++) {
        struct raft_data found = stored.contents.commands[i % RAFT_LOG_MAX];
        struct raft_data saved = data_of(raft_entry_at(&s->raft, i)->command);
        is_violated |=
            found.size != saved.size || memcmp(found.start, saved.start, found.size) != 0;
    }
    s->is_up = true;
    save_server(s);
}

/* ---- a run ---- */

static void deliver_message(void) {
    if (queued == 0) return;
    uint32_t i = (uint32_t)roll(&random_source, queued);
    struct raft_message m = queue[i];
    if (!one_in(20)) queue[i] = queue[--queued]; /* Otherwise it comes again. */
    struct server *s = &servers[m.target];
    if (s->is_up) step_server(s, (struct raft_event){.type = RAFT_RECEIVE, .u.message = &m});
}

static void disturb_server(struct server *s, raft_id id) {
    uint64_t pick = roll(&random_source, 40);
    raft_index commit = s->raft.commit;
    if (!s->is_up) {
        if (pick < 4 && !s->is_lost) start_server(s, id);
    } else if (pick == 0) {
        s->is_up = false;
    } else if (pick < 6) {
        if (s->raft.role == RAFT_LEADER || one_in(4))
            step_server(s, (struct raft_event){.type = RAFT_TIMEOUT});
    } else if (commit >= s->raft.snapshot.index + COMPACT_AFTER) {
        step_server(s, (struct raft_event){.type = RAFT_COMPACT, .u.compact = {commit, commit, 9}});
    } else {
        struct raft_event propose = {.type = RAFT_PROPOSE, .u.propose = {.type = RAFT_COMMAND}};
        propose.u.propose.command = ++commands;
        step_server(s, propose);
    }
}

/* Returns false if two nodes have committed different entries, or data was not what was saved. */
static bool run_cluster(uint64_t seed) {
    random_source = seed;
    queued = 0;
    commands = 0;
    is_violated = false;
    memset(committed, 0, sizeof committed);
    memset(servers, 0, sizeof servers);
    for (raft_id id = 1; id <= NODES; id++) start_server(&servers[id], id);
    for (uint32_t step = 0; step < STEPS && !is_violated; step++) {
        raft_id id = (raft_id)(1 + roll(&random_source, NODES));
        if (one_in(6)) disturb_server(&servers[id], id);
        else deliver_message();
    }
    return !is_violated;
}

Test(storage_cluster, nodes_agree_whatever_a_disk_does) {
    for (uint64_t seed = 1; seed <= 1000; seed++)
        cr_assert(run_cluster(seed), "seed %d", (int)seed);
    cr_log_info("%u %u %u %u %u", tally.commits, tally.torn, tally.corrupted, tally.recovered,
                tally.lost);
    cr_assert_gt(tally.commits, 10000);
    cr_assert_gt(tally.torn, 100);
    cr_assert_gt(tally.corrupted, 100);
    cr_assert_gt(tally.recovered, 100);
}

Test(storage_cluster, corruption_that_counts_as_torn_is_found) {
    is_careless = true;
    uint64_t seed = 1;
    while (seed <= 5000 && run_cluster(seed)) seed++;
    cr_assert_leq(seed, 5000);
}

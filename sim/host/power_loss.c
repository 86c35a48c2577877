/* power_loss.c - crashes of a simulated file system.
 *
 * A power loss visits the unsynced writes from the oldest one, and puts what survives into the
 * durable image. Whatever it loses freezes something for the later writes, so that the result obeys
 * the rules in files.h: some sectors, a whole file, or all names. It then undoes the whole journal,
 * which makes the current image the durable one. */
#include "inodes.h"

#include <assert.h>
#include <string.h>

bool files_tear(struct files *f, struct files_tear tear) {
    if (f->tear_count == FILES_TEARS_MAX) return false;
    f->tears[f->tear_count++] = tear;
    return true;
}

bool files_has_tears(const struct files *f) { return f->tear_count > 0; }
const char *files_lost(const struct files *f) { return f->lost; }

struct power_loss {
    struct files *files;
    uint32_t kept;
    uint32_t nth; /* The write that is being visited. */
    uint32_t lost_count, last_lost;
    /* Each tear adds at most one range, and an emptied file one. All names are INODE_NAMES. */
    uint32_t frozen_count;
    struct frozen {
        uint32_t inode, first, last;
    } frozen[FILES_TEARS_MAX + 1];
    uint32_t item_count;
    struct text words;
    /* The last item, if it is a range of bytes, and the words before its end. */
    struct {
        uint32_t inode, end;
        bool is_garbage;
        struct text words;
    } range;
};

/* ---- the report ---- */

static void count_lost(struct power_loss *p) {
    p->lost_count += p->last_lost != p->nth;
    p->last_lost = p->nth;
}

/* Counts the visited write as lost. False: the report has no room for another item. */
static bool begin_item(struct power_loss *p) {
    enum { ITEMS_MAX = 4 };
    count_lost(p);
    p->range.inode = INODE_NONE;
    if (p->item_count++ > ITEMS_MAX) return false;
    if (p->item_count > 1) text_add(&p->words, p->item_count > ITEMS_MAX ? "; ..." : "; ");
    return p->item_count <= ITEMS_MAX;
}

/* Bytes that continue the last item extend it. */
static void report_bytes(struct power_loss *p, const struct file_operation *write,
                         bool is_garbage) {
    if (p->range.inode == write->inode && p->range.end == write->offset &&
        p->range.is_garbage == is_garbage) {
        count_lost(p);
        p->words = p->range.words;
    } else if (begin_item(p)) {
        inodes_add_path(p->files, write->inode, &p->words);
        text_add(&p->words, " bytes %u..", write->offset);
        p->range.inode = write->inode;
        p->range.is_garbage = is_garbage;
        p->range.words = p->words;
    } else {
        return;
    }
    p->range.end = write->offset + write->size;
    text_add(&p->words, "%u%s", p->range.end, is_garbage ? " as garbage" : "");
}

static void report_change(struct power_loss *p, const struct file_operation *operation,
                          const uint8_t *data) {
    if (!begin_item(p)) return;
    if (operation->change == FILE_NAME && operation->parent != INODE_NONE) {
        text_add(&p->words, "the new name ");
        inodes_add_path(p->files, operation->parent, &p->words);
        if (operation->parent != INODE_ROOT) text_add(&p->words, "/");
        text_add_printable(&p->words, (const char *)data);
        return;
    }
    if (operation->change == FILE_NAME) text_add(&p->words, "the removal of ");
    inodes_add_path(p->files, operation->inode, &p->words);
    if (operation->change == FILE_RESIZE) text_add(&p->words, " size %u", operation->offset);
}

/* ---- one write ---- */

/* The tear of the visited write that hits this sector of it, from 1. With 0: that hits all. */
static const struct files_tear *find_tear(const struct power_loss *p, uint32_t sector) {
    for (uint32_t i = 0; i < p->files->tear_count; i++) {
        const struct files_tear *tear = &p->files->tears[i];
        if (tear->nth == p->nth && tear->sector == sector) return tear;
    }
    return NULL;
}

static void freeze(struct power_loss *p, uint32_t inode, uint32_t first, uint32_t last) {
    assert(p->frozen_count <= FILES_TEARS_MAX);
    p->frozen[p->frozen_count++] = (struct frozen){inode, first, last};
}

/* The sector UINT32_MAX asks whether the whole inode is frozen. */
static bool is_frozen(const struct power_loss *p, uint32_t inode, uint32_t sector) {
    for (const struct frozen *z = p->frozen; z < p->frozen + p->frozen_count; z++)
        if (z->inode == inode && z->first <= sector && sector <= z->last) return true;
    return false;
}

static void visit_undecided(struct power_loss *p, const struct undecided *u) {
    if (p->nth <= p->kept) {
        if (find_tear(p, 0) == NULL && find_tear(p, 1) == NULL) return;
        freeze(p, u->place.inode, u->place.sector, u->place.sector);
    }
    sector_replace(p->files, u->place, u->old);
    if (!begin_item(p)) return;
    files_describe(p->files, u->place, &p->words);
    text_add(&p->words, " of a failed sync");
}

static void visit_change(struct power_loss *p, const struct file_operation *operation,
                         const uint8_t *data) {
    const uint32_t inode = operation->change == FILE_NAME ? INODE_NAMES : operation->inode;
    const bool is_torn = find_tear(p, 0) != NULL;
    if (is_torn) freeze(p, inode, 0, UINT32_MAX);
    if (p->nth <= p->kept && !is_frozen(p, inode, UINT32_MAX)) {
        inodes_apply(p->files, IMAGE_DURABLE, operation, data);
        return;
    }
    report_change(p, operation, data);
    if (precedes_names(p->files, operation) && !is_frozen(p, INODE_NAMES, UINT32_MAX))
        freeze(p, INODE_NAMES, 0, UINT32_MAX);
}

/* The bytes depend only on their place, so that shrinking does not change them. */
static void write_garbage(struct files *f, const struct file_operation *write) {
    uint8_t *bytes = f->inodes[write->inode].contents[IMAGE_DURABLE].bytes;
    for (uint32_t at = write->offset; at < write->offset + write->size; at++)
        bytes[at] = (uint8_t)(random_next(&(uint64_t){at}) >> 56);
}

/* The part of a write that is in one sector. */
static struct file_operation part_of(const struct file_operation *write, uint32_t sector) {
    struct file_operation part = *write;
    const uint32_t end = write->offset + write->size, limit = (sector + 1) * FILES_SECTOR;
    if (sector > first_sector(write)) part.offset = sector * FILES_SECTOR;
    part.size = (end < limit ? end : limit) - part.offset;
    return part;
}

/* A write of which anything survives also extends its file. */
static void visit_write(struct power_loss *p, const struct file_operation *write,
                        const uint8_t *data) {
    struct files *f = p->files;
    const uint32_t inode = write->inode, first = first_sector(write), last = last_sector(write);
    const struct files_tear *whole = find_tear(p, 0);
    const bool is_reached = p->nth <= p->kept && !is_frozen(p, inode, UINT32_MAX);
    if (whole != NULL) freeze(p, inode, first, last);
    if (!is_reached || (whole != NULL && !whole->is_garbage)) {
        report_bytes(p, write, false);
        return;
    }
    const struct file_operation grow = {FILE_RESIZE, inode, .offset = write->offset + write->size};
    if (grow.offset > f->inodes[inode].contents[IMAGE_DURABLE].size)
        inodes_apply(f, IMAGE_DURABLE, &grow, NULL);
    if (whole != NULL) {
        write_garbage(f, write);
        report_bytes(p, write, true);
        return;
    }
    for (uint32_t sector = first; sector <= last; sector++) {
        const struct file_operation part = part_of(write, sector);
        const struct files_tear *tear = find_tear(p, 1 + sector - first);
        const bool is_garbage = tear != NULL && tear->is_garbage;
        if (tear != NULL) freeze(p, inode, sector, sector);
        if (is_garbage) write_garbage(f, &part);
        if (is_frozen(p, inode, sector)) report_bytes(p, &part, is_garbage);
        else inodes_apply(f, IMAGE_DURABLE, &part, data + (part.offset - write->offset));
    }
}

/* ---- all writes ---- */

static uint32_t lose_power(struct files *f, uint32_t kept) {
    struct power_loss p = {.files = f, .kept = kept, .words = text_begin(f->lost, sizeof f->lost)};
    for (p.nth = 1; p.nth <= f->undecided_count; p.nth++)
        visit_undecided(&p, &f->undecided[p.nth - 1]);
    f->undecided_count = 0;
    for (uint32_t i = f->operations[0].newer; i != 0; i = f->operations[i].newer, p.nth++) {
        const struct file_operation *operation = &f->operations[i];
        struct inode *queue = queue_of(f, operation);
        const uint8_t *data = queue->queued.bytes + queue->queued_start;
        queue->queued_start += operation->size;
        if (operation->change == FILE_WRITE) visit_write(&p, operation, data);
        else visit_change(&p, operation, data);
    }
    if (kept > 0) f->durable_version++;
    journal_undo(f, 0);
    return p.lost_count;
}

uint32_t files_crash(struct files *f, uint64_t issued, uint32_t kept) {
    for (int file = (int)f->open_count; file > 0; file--) files_close(f, file);
    journal_undo(f, issued);
    f->lost[0] = '\0';
    if (kept >= files_unsynced(f, issued) && f->tear_count == 0) return 0;
    const uint32_t lost = lose_power(f, kept);
    f->tear_count = 0;
    return lost;
}

/* ---- choosing ---- */

/* 0 if the nth unsynced write has no sectors of its own. */
static uint32_t count_sectors(const struct files *f, uint32_t nth) {
    if (nth <= f->undecided_count) return 0;
    const struct file_operation *operation = &f->operations[0];
    for (uint32_t i = f->undecided_count; i < nth; i++)
        operation = &f->operations[operation->newer];
    return operation->change == FILE_WRITE ? 1 + last_sector(operation) - first_sector(operation)
                                           : 0;
}

/* Most bugs need one or two tears, so each further one is half as likely. */
struct files_loss files_choose_loss(const struct files *f, uint64_t issued, struct choices *choices,
                                    uint16_t node) {
    enum { PREFIX, PROCESS_CRASH, TORN, TORN_PREFIX, KIND_COUNT };
    struct files_loss loss = {.kept = files_unsynced(f, issued)};
    if (loss.kept == 0) return loss;
    const uint32_t kind = choice_take(choices, CHOICE_TEAR, node, KIND_COUNT);
    if (kind == PREFIX) loss.kept = choice_take(choices, CHOICE_CRASH_KEEP, node, loss.kept + 1);
    if (kind == PREFIX || kind == PROCESS_CRASH) return loss;
    if (kind == TORN_PREFIX) loss.kept -= choice_take(choices, CHOICE_CRASH_KEEP, node, loss.kept);
    do {
        struct files_tear *tear = &loss.tears[loss.tear_count++];
        tear->nth = 1 + choice_take(choices, CHOICE_CRASH_KEEP, node, loss.kept);
        const uint32_t sectors = count_sectors(f, tear->nth);
        tear->sector = choice_take(choices, CHOICE_CRASH_KEEP, node, 1 + sectors);
        tear->is_garbage = f->model.has_garbage && sectors > 0 &&
                           choice_take(choices, CHOICE_CRASH_KEEP, node, 2) != 0;
    } while (loss.tear_count + f->tear_count < FILES_TEARS_MAX &&
             choice_take(choices, CHOICE_TEAR, node, 2) != 0);
    return loss;
}

uint32_t files_choose_crash(struct files *f, uint64_t issued, struct choices *choices,
                            uint16_t node) {
    const struct files_loss loss = files_choose_loss(f, issued, choices, node);
    for (uint32_t i = 0; i < loss.tear_count; i++) files_tear(f, loss.tears[i]);
    return loss.kept;
}

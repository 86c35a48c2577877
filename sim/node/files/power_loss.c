/* power_loss.c - crashes of a simulated file system.
 *
 * A power loss visits the unsynced writes from the oldest one, and puts what survives into the
 * durable image. Whatever it loses freezes something for the later writes, so that the result obeys
 * the rules in files.h: some sectors, the size of a file, or some names. It then undoes the whole
 * journal, which makes the current image the durable one. */
#include "inodes.h"
#include "lost_files.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

bool files_tear(struct files *f, struct files_tear tear) {
    if (tear.kind == FILES_TEAR_KILL) {
        f->kill_sector = tear.sector;
        return true;
    }
    if (f->tear_count == FILES_TEARS_MAX) return false;
    f->tears[f->tear_count++] = tear;
    return true;
}

bool files_has_tears(const struct files *f) { return f->tear_count > 0; }
const char *files_lost(const struct files *f) { return f->lost; }

/* A file whose size no longer changes. Its writes survive only below `limit`. If it has lost a
 * truncation, a sector from `cut` on reaches the disk with zeros wherever nothing was written since. */
struct frozen_size {
    uint32_t inode;
    uint64_t cut, limit;
    uint8_t zeroed; /* The sectors of the block of `cut` that have got their zeros, as bits. */
};
static_assert(FILES_BLOCK / FILES_SECTOR <= 8, "a block has a bit for each sector");

struct loss_report {
    const struct files *files;
    uint32_t nth; /* The write that is being visited. */
    uint32_t lost_count, last_lost;
    uint32_t item_count;
    bool has_range_sync; /* sync_file_range() was called on a file after a write that is lost. */
    bool has_inherited;  /* A lost write has outlasted a crash of the process. */
    uint32_t truncated;  /* The last file that has kept a truncation, or INODE_NONE. */
    uint32_t hollowed;   /* Such a file that has lost a later write, or INODE_NONE. */
    struct text words;
    /* The last item, if it is a range of bytes, and the words before its end. */
    struct {
        uint32_t inode;
        uint64_t end;
        bool is_garbage;
        struct text words;
    } range;
};

struct power_loss {
    struct files *files;
    uint32_t kept;
    /* Each tear freezes at most one range of sectors, and one size. */
    uint32_t frozen_count, size_count;
    struct frozen {
        uint32_t inode, first, last;
    } frozen[FILES_TEARS_MAX];
    struct frozen_size sizes[FILES_TEARS_MAX];
    /* The first lost operation that changes of names may follow. The directories that have lost a
     * change are marked. */
    uint64_t first_lost;
    struct loss_report report;
    /* The same for each file on its own, if lost files are watched. */
    uint32_t file_count;
    struct file_report {
        struct lost_file *file;
        struct loss_report report;
    } *by_file;
};

/* ---- the report ---- */

static struct loss_report begin_report(const struct files *f, struct text words) {
    return (struct loss_report){
        .files = f, .truncated = INODE_NONE, .hollowed = INODE_NONE, .words = words};
}

/* Adds what the list of the lost writes does not show about their cause. */
static void end_report(struct loss_report *r) {
    if (r->has_inherited) text_add(&r->words, " (unsynced since before an earlier crash)");
    if (r->hollowed != INODE_NONE) {
        text_add(&r->words, " (but the truncation of ");
        inodes_add_file(r->files, r->hollowed, &r->words);
        text_add(&r->words, " has survived)");
    }
    text_mark_cut(&r->words, "...");
}

static void count_lost(struct loss_report *r) {
    r->lost_count += r->last_lost != r->nth;
    r->last_lost = r->nth;
}

/* Counts the visited write as lost. False: the report has no room for another item. */
static bool begin_item(struct loss_report *r) {
    constexpr int ITEMS_MAX = 4;
    count_lost(r);
    r->range.inode = INODE_NONE;
    if (r->item_count++ > ITEMS_MAX) return false;
    if (r->item_count > 1) text_add(&r->words, r->item_count > ITEMS_MAX ? "; ..." : "; ");
    return r->item_count <= ITEMS_MAX;
}

/* Bytes that continue the last item extend it. */
static void report_bytes(struct loss_report *r, const struct file_operation *write,
                         bool is_garbage) {
    r->has_range_sync |= write->number <= r->files->inodes[write->inode].range_synced;
    r->has_inherited |= write->number <= r->files->last_of_crash;
    if (write->inode == r->truncated) r->hollowed = write->inode;
    if (r->range.inode == write->inode && r->range.end == write->offset &&
        r->range.is_garbage == is_garbage) {
        count_lost(r);
        r->words = r->range.words;
    } else if (begin_item(r)) {
        inodes_add_file(r->files, write->inode, &r->words);
        text_add(&r->words, " bytes %" PRIu64 "..", write->offset);
        r->range.inode = write->inode;
        r->range.is_garbage = is_garbage;
        r->range.words = r->words;
    } else {
        return;
    }
    r->range.end = write->offset + write->size;
    text_add(&r->words, "%" PRIu64 "%s", r->range.end, is_garbage ? " as garbage" : "");
}

static void report_change(struct loss_report *r, const struct file_operation *operation,
                          const uint8_t *data) {
    r->has_inherited |= operation->number <= r->files->last_of_crash;
    if (!begin_item(r)) return;
    const uint32_t target = operation->directories[DIRECTORY_TARGET];
    if (target != INODE_NONE) {
        text_add(&r->words, "the directory entry \"");
        inodes_add_path(r->files, target, &r->words);
        if (target != INODE_ROOT) text_add(&r->words, "/");
        text_add_printable(&r->words, (const char *)data);
        text_add(&r->words, "\"");
        return;
    }
    if (operation->change == FILE_NAME) {
        text_add(&r->words, "the removal of ");
        inodes_add_path(r->files, operation->inode, &r->words);
    } else {
        text_add(&r->words, "the resize of ");
        inodes_add_file(r->files, operation->inode, &r->words);
        text_add(&r->words, " to %" PRIu64 " bytes", operation->offset);
    }
}

static void report_undecided(struct loss_report *r, const struct undecided *u) {
    if (!begin_item(r)) return;
    undecided_describe(r->files, u, &r->words);
    text_add(&r->words, " of a failed sync");
}

static void report_memory(struct loss_report *r) {
    if (begin_item(r)) text_add(&r->words, "the files in memory");
}

void files_describe_unsynced(const struct files *f, uint32_t count, struct text *out) {
    struct loss_report r = begin_report(f, *out);
    for (r.nth = 1; r.nth <= f->undecided_count && r.nth <= count; r.nth++)
        report_undecided(&r, &f->undecided[r.nth - 1]);
    const struct inode *names = &f->inodes[INODE_NAMES];
    size_t name_at = names->queued_start;
    for (uint32_t i = f->operations[0].newer; i != 0 && r.nth <= count;
         i = f->operations[i].newer, r.nth++) {
        const struct file_operation *operation = &f->operations[i];
        bool is_name = operation->change == FILE_NAME;
        if (operation->change == FILE_WRITE) report_bytes(&r, operation, false);
        else report_change(&r, operation, is_name ? names->queued.bytes + name_at : nullptr);
        if (is_name) name_at += operation->size;
    }
    if (r.nth <= count) report_memory(&r);
    end_report(&r);
    *out = r.words;
}

/* nullptr: the file gets no report of its own. */
static struct file_report *report_of(struct power_loss *p, uint32_t inode) {
    for (uint32_t i = 0; i < p->file_count; i++)
        if (p->by_file[i].file->inode == inode) return &p->by_file[i];
    struct lost_file *file =
        p->file_count < LOST_FILES_MAX ? lost_files_add(p->files, inode) : nullptr;
    if (file == nullptr) return nullptr;
    p->by_file[p->file_count] = (struct file_report){
        file, begin_report(p->files, text_begin(file->words, sizeof file->words))};
    return &p->by_file[p->file_count++];
}

static void lose_bytes(struct power_loss *p, const struct file_operation *write, bool is_garbage) {
    struct file_report *own = report_of(p, write->inode);
    report_bytes(&p->report, write, is_garbage);
    if (own == nullptr) return;
    own->report.truncated = p->report.truncated;
    report_bytes(&own->report, write, is_garbage);
}

/* ---- one write ---- */

/* The tear of the visited write that hits this sector of it, from 1. With 0: that hits all. */
static const struct files_tear *find_tear(const struct power_loss *p, uint32_t sector) {
    for (uint32_t i = 0; i < p->files->tear_count; i++) {
        const struct files_tear *tear = &p->files->tears[i];
        if (tear->nth == p->report.nth && tear->sector == sector && tear->kind != FILES_TEAR_END)
            return tear;
    }
    return nullptr;
}

/* The number of sectors before the end that a tear gives the visited write, or UINT32_MAX. */
static uint32_t find_end(const struct power_loss *p) {
    uint32_t count = UINT32_MAX;
    for (uint32_t i = 0; i < p->files->tear_count; i++) {
        const struct files_tear *tear = &p->files->tears[i];
        if (tear->nth != p->report.nth || tear->kind != FILES_TEAR_END) continue;
        const uint32_t before = tear->sector > 0 ? tear->sector - 1 : 0;
        if (before < count) count = before;
    }
    return count;
}

/* True if the visited operation, which has at most one sector, is lost by a tear. */
static bool is_torn(const struct power_loss *p) {
    return find_tear(p, 0) != nullptr || find_end(p) == 0;
}

static void freeze(struct power_loss *p, uint32_t inode, uint32_t first, uint32_t last) {
    assert(p->frozen_count < FILES_TEARS_MAX);
    p->frozen[p->frozen_count++] = (struct frozen){inode, first, last};
}

static bool is_frozen(const struct power_loss *p, uint32_t inode, uint32_t sector) {
    for (const struct frozen *z = p->frozen; z < p->frozen + p->frozen_count; z++)
        if (z->inode == inode && z->first <= sector && sector <= z->last) return true;
    return false;
}

static struct frozen_size *find_frozen_size(struct power_loss *p, uint32_t inode) {
    for (struct frozen_size *z = p->sizes; z < p->sizes + p->size_count; z++)
        if (z->inode == inode) return z;
    return nullptr;
}

/* The blocks after that of `cut` are new ones, which the durable file does not refer to. */
static void freeze_size(struct power_loss *p, uint32_t inode, uint64_t cut) {
    const uint64_t size = p->files->inodes[inode].contents[IMAGE_DURABLE].size;
    const uint64_t block_end = (cut + FILES_BLOCK - 1) / FILES_BLOCK * FILES_BLOCK;
    assert(p->size_count < FILES_TEARS_MAX);
    p->sizes[p->size_count++] = (struct frozen_size){
        .inode = inode, .cut = cut, .limit = block_end < size ? block_end : size};
}

static void visit_undecided(struct power_loss *p, const struct undecided *u) {
    if (p->report.nth <= p->kept) {
        if (!is_torn(p) && find_tear(p, 1) == nullptr) return;
        freeze(p, u->place.inode, u->place.sector, u->place.sector);
    }
    undecided_revert(p->files, u);
    report_undecided(&p->report, u);
    struct file_report *own = report_of(p, u->place.inode);
    if (own != nullptr) report_undecided(&own->report, u);
}

static void lose_change(struct power_loss *p, const struct file_operation *operation,
                        const uint8_t *data) {
    struct file_report *own = report_of(p, operation->inode);
    report_change(&p->report, operation, data);
    if (own != nullptr) report_change(&own->report, operation, data);
    if (own != nullptr && operation->change == FILE_NAME) own->file->has_lost_name = true;
    const bool is_ordered = operation->change == FILE_NAME || precedes_names(p->files, operation);
    if (is_ordered && operation->number < p->first_lost) p->first_lost = operation->number;
}

static void visit_name(struct power_loss *p, const struct file_operation *name,
                       const uint8_t *data) {
    if (p->report.nth <= p->kept && !is_torn(p) && name->follows < p->first_lost &&
        !has_marked_directory(p->files, name)) {
        inodes_apply(p->files, IMAGE_DURABLE, name, data);
        return;
    }
    mark_directories(p->files, name);
    lose_change(p, name, data);
}

/* A file that loses a second change of its size loses all later writes, which is always legal. */
static void visit_resize(struct power_loss *p, const struct file_operation *resize) {
    struct frozen_size *frozen = find_frozen_size(p, resize->inode);
    if (p->report.nth <= p->kept && !is_torn(p) && frozen == nullptr) {
        if (resize->offset < p->files->inodes[resize->inode].contents[IMAGE_DURABLE].size)
            p->report.truncated = resize->inode;
        inodes_apply(p->files, IMAGE_DURABLE, resize, nullptr);
        return;
    }
    if (frozen != nullptr) frozen->limit = 0;
    else if (is_torn(p)) freeze_size(p, resize->inode, resize->offset);
    lose_change(p, resize, nullptr);
}

/* The bytes depend only on their place, so that shrinking does not change them. */
static void write_garbage(struct files *f, const struct file_operation *part) {
    uint8_t bytes[FILES_BLOCK];
    assert(part->size <= sizeof bytes);
    for (uint32_t i = 0; i < part->size; i++)
        bytes[i] = (uint8_t)(random_next(&(uint64_t){part->offset + i}) >> 56);
    inodes_apply(f, IMAGE_DURABLE, part, bytes);
}

static uint64_t sector_start(const struct files *f, uint32_t sector) {
    return (uint64_t)sector * sector_size(f);
}

/* The part of a write that is in one sector. */
static struct file_operation part_of(const struct files *f, const struct file_operation *write,
                                     uint32_t sector) {
    struct file_operation part = *write;
    const uint64_t end = write->offset + write->size, limit = sector_start(f, sector + 1);
    if (sector > first_sector(f, write)) part.offset = sector_start(f, sector);
    part.size = (uint32_t)((end < limit ? end : limit) - part.offset);
    return part;
}

/* Precedes a write to a sector of a file that has lost a truncation. */
static void zero_cut_bytes(struct files *f, struct frozen_size *frozen, uint32_t sector) {
    const uint64_t start = sector_start(f, sector), end = start + sector_size(f);
    const uint64_t from = frozen->cut > start ? frozen->cut : start;
    const uint64_t to = frozen->limit < end ? frozen->limit : end;
    const uint8_t bit = (uint8_t)(1 << start % FILES_BLOCK / FILES_SECTOR);
    if (from >= to || (frozen->zeroed & bit)) return;
    frozen->zeroed |= bit;
    static const uint8_t zeros[FILES_BLOCK];
    file_contents_write(&f->inodes[frozen->inode].contents[IMAGE_DURABLE], from, zeros, to - from);
    inodes_count_stored(f, &f->inodes[frozen->inode]);
}

/* Visits the part of a write in one sector, which is within the durable file. */
static void visit_part(struct power_loss *p, const struct file_operation *part, const uint8_t *data,
                       const struct files_tear *tear) {
    const uint32_t sector = first_sector(p->files, part);
    const bool is_garbage = tear != nullptr && tear->kind == FILES_TEAR_GARBAGE;
    const bool is_lost = tear != nullptr || is_frozen(p, part->inode, sector);
    struct frozen_size *frozen = find_frozen_size(p, part->inode);
    if (frozen != nullptr && !is_lost) zero_cut_bytes(p->files, frozen, sector);
    if (is_garbage) write_garbage(p->files, part);
    if (is_lost) lose_bytes(p, part, is_garbage);
    else inodes_apply(p->files, IMAGE_DURABLE, part, data);
}

/* The part of a write before this offset in its file. It may be empty. */
static struct file_operation head_of(const struct file_operation *write, uint64_t end) {
    struct file_operation head = *write;
    if (end < write->offset + write->size)
        head.size = end > write->offset ? (uint32_t)(end - write->offset) : 0;
    return head;
}

/* The file grows to the end of `head`, even if some of its sectors are torn. */
static void visit_head(struct power_loss *p, const struct file_operation *head,
                       const uint8_t *data) {
    const uint32_t inode = head->inode, first = first_sector(p->files, head);
    const struct files_tear *whole = find_tear(p, 0);
    const struct file_operation grow = {FILE_RESIZE, inode, .offset = head->offset + head->size};
    if (grow.offset > p->files->inodes[inode].contents[IMAGE_DURABLE].size)
        inodes_apply(p->files, IMAGE_DURABLE, &grow, nullptr);
    for (uint32_t sector = first; sector <= last_sector(p->files, head); sector++) {
        const struct file_operation part = part_of(p->files, head, sector);
        const struct files_tear *tear = whole != nullptr ? whole : find_tear(p, 1 + sector - first);
        visit_part(p, &part, data + (part.offset - head->offset), tear);
    }
}

static void freeze_torn_sectors(struct power_loss *p, const struct file_operation *write) {
    const uint32_t first = first_sector(p->files, write), last = last_sector(p->files, write);
    for (uint32_t i = 0; i < p->files->tear_count; i++) {
        const struct files_tear *tear = &p->files->tears[i];
        if (tear->nth != p->report.nth || tear->sector > 1 + last - first) continue;
        const uint32_t from = tear->sector > 0 ? first + tear->sector - 1 : first;
        const bool is_single = tear->sector > 0 && tear->kind != FILES_TEAR_END;
        freeze(p, write->inode, from, is_single ? from : last);
    }
}

/* A write is a head, which reaches the disk except for its torn sectors, and a tail, which does not. */
static void visit_write(struct power_loss *p, const struct file_operation *write,
                        const uint8_t *data) {
    const struct files_tear *whole = find_tear(p, 0);
    const struct frozen_size *frozen = find_frozen_size(p, write->inode);
    const uint32_t first = first_sector(p->files, write), before_end = find_end(p);
    const bool ends_early = before_end <= last_sector(p->files, write) - first;
    struct file_operation head = *write;
    if (p->report.nth > p->kept || (whole != nullptr && whole->kind == FILES_TEAR_OLD))
        head.size = 0;
    if (frozen != nullptr) head = head_of(&head, frozen->limit);
    if (ends_early) head = head_of(&head, sector_start(p->files, first + before_end));
    if (head.size > 0) visit_head(p, &head, data);

    struct file_operation tail = *write;
    tail.offset += head.size;
    tail.size -= head.size;
    if (tail.size > 0) lose_bytes(p, &tail, false);
    freeze_torn_sectors(p, write);
    if (ends_early && frozen == nullptr) freeze_size(p, write->inode, FILES_SIZE_MAX);
}

/* ---- all writes ---- */

static uint32_t lose_power(struct files *f, uint32_t kept) {
    struct file_report by_file[LOST_FILES_MAX];
    struct power_loss p = {.files = f,
                           .by_file = by_file,
                           .kept = kept,
                           .first_lost = UINT64_MAX,
                           .report = begin_report(f, text_begin(f->lost, sizeof f->lost))};
    f->pass++;
    for (p.report.nth = 1; p.report.nth <= f->undecided_count; p.report.nth++)
        visit_undecided(&p, &f->undecided[p.report.nth - 1]);
    f->undecided_count = 0;
    for (uint32_t i = 0; i < f->inode_count; i++) f->inodes[i].has_unseen_error = false;
    for (uint32_t i = f->operations[0].newer; i != 0; i = f->operations[i].newer, p.report.nth++) {
        const struct file_operation *operation = &f->operations[i];
        struct inode *queue = queue_of(f, operation);
        const uint8_t *data = queue->queued.bytes + queue->queued_start;
        queue->queued_start += operation->size;
        if (f->inodes[operation->inode].is_in_memory) continue;
        if (operation->change == FILE_WRITE) visit_write(&p, operation, data);
        else if (operation->change == FILE_RESIZE) visit_resize(&p, operation);
        else visit_name(&p, operation, data);
    }
    if (f->uses_memory) report_memory(&p.report);
    if (p.report.has_range_sync)
        text_add(&p.report.words, " (sync_file_range() makes nothing durable)");
    end_report(&p.report);
    for (uint32_t i = 0; i < p.file_count; i++) end_report(&by_file[i].report);
    if (kept > 0) f->durable_version++;
    journal_undo(f, 0);
    if (f->model.has_strict_names || f->uses_memory) inodes_remove_lost(f);
    f->uses_memory = false;
    return p.report.lost_count;
}

static bool is_process_crash(const struct files *f, uint64_t issued, uint32_t kept) {
    return kept >= files_unsynced(f, issued) && f->tear_count == 0;
}

uint32_t files_crash(struct files *f, uint64_t issued, uint32_t kept) {
    for (int file = (int)f->open_count; file > 0; file--) files_close(f, file);
    journal_undo(f, issued);
    f->lost[0] = '\0';
    f->crash_count++;
    f->kill_sector = 0;
    f->is_storing = false;
    const uint32_t lost = is_process_crash(f, issued, kept) ? 0 : lose_power(f, kept);
    lost_files_end_crash(f);
    f->last_of_crash = f->last;
    f->tear_count = 0;
    return lost;
}

/* ---- the write in progress ---- */

/* The number of aligned units of this size that an operation touches; 0 if it is no write. */
static uint32_t units_of(const struct file_operation *operation, uint32_t unit) {
    if (operation == nullptr || operation->change != FILE_WRITE) return 0;
    return (uint32_t)(1 + (operation->offset + operation->size - 1) / unit -
                      operation->offset / unit);
}

/* nullptr if there is no operation after `issued` that a kill can cut short. */
static const struct file_operation *in_progress(const struct files *f, uint64_t issued) {
    uint32_t i = f->operations[0].older;
    while (f->operations[i].number > issued + 1) i = f->operations[i].older;
    const struct file_operation *next = &f->operations[i];
    return next->number == issued + 1 && !next->is_store ? next : nullptr;
}

static uint32_t kill_unit(const struct files *f) {
    return f->model.has_pages ? FILES_BLOCK : sector_size(f);
}

/* The offset in its file at which the planned kill ends the write in progress, or 0 if there is none. */
static uint64_t kill_offset(const struct files *f, uint64_t issued) {
    const struct file_operation *write = in_progress(f, issued);
    const uint32_t sector = f->kill_sector, unit = kill_unit(f);
    if (sector < 2 || sector > units_of(write, sector_size(f))) return 0;
    const uint64_t start = sector_start(f, first_sector(f, write) + sector - 1);
    const uint64_t end = (start + unit - 1) / unit * unit;
    return end < write->offset + write->size ? end : 0;
}

uint32_t files_crash_writing(struct files *f, uint64_t issued, uint32_t kept) {
    const uint64_t end = is_process_crash(f, issued, kept) ? kill_offset(f, issued) : 0;
    if (end == 0) return files_crash(f, issued, kept);
    files_crash(f, issued + 1, UINT32_MAX);
    const struct file_operation *write = &f->operations[f->operations[0].older];
    struct text words = text_begin(f->lost, sizeof f->lost);
    inodes_add_file(f, write->inode, &words);
    text_add(&words, " bytes %" PRIu64 "..%" PRIu64 " of the write in progress", end,
             write->offset + write->size);
    struct lost_file *file = lost_files_add(f, write->inode);
    if (file != nullptr) memcpy(file->words, f->lost, sizeof file->words - 1);
    lost_files_end_crash(f);
    journal_shorten(f, (uint32_t)(end - write->offset));
    return 1;
}

/* ---- choosing ---- */

/* 0 if the nth unsynced write has no sectors of its own. */
static uint32_t count_sectors(const struct files *f, uint32_t nth) {
    if (nth <= f->undecided_count || nth > f->undecided_count + f->journal_count) return 0;
    const struct file_operation *operation = &f->operations[0];
    for (uint32_t i = f->undecided_count; i < nth; i++)
        operation = &f->operations[operation->newer];
    return units_of(operation, sector_size(f));
}

static struct files_tear choose_tear(const struct files *f, uint32_t kept, struct choices *choices,
                                     uint16_t node) {
    struct files_tear tear = {.nth = 1 + choice_take(choices, CHOICE_TEAR_WRITE, node, kept)};
    const uint32_t sectors = count_sectors(f, tear.nth);
    tear.sector = choice_take(choices, CHOICE_TEAR_SECTOR, node, 1 + sectors);
    const bool may_be_garbage = f->model.has_garbage && sectors > 0;
    if (may_be_garbage && choice_take(choices, CHOICE_TEAR_GARBAGE, node, 2) != 0)
        tear.kind = FILES_TEAR_GARBAGE;
    const uint32_t written = choice_take(choices, CHOICE_SHORT_WRITE, node, sectors);
    return written > 0 ? (struct files_tear){tear.nth, written + 1, FILES_TEAR_END} : tear;
}

/* Most bugs need one or two tears, so each further one is half as likely. The order and the bounds of
 * these choices must not change, because saved scenarios replay them from a seed (directory.h). */
struct files_loss files_choose_loss(const struct files *f, uint64_t issued, struct choices *choices,
                                    uint16_t node) {
    enum { PREFIX, PROCESS_CRASH, TORN, TORN_PREFIX, KIND_COUNT };
    struct files_loss loss = {.kept = files_unsynced(f, issued)};
    if (loss.kept == 0) return loss;
    const uint32_t kind = choice_take(choices, CHOICE_CRASH_KIND, node, KIND_COUNT);
    if (kind == PREFIX) loss.kept = choice_take(choices, CHOICE_CRASH_KEEP, node, loss.kept + 1);
    if (kind == PREFIX || kind == PROCESS_CRASH) return loss;
    if (kind == TORN_PREFIX) loss.kept -= choice_take(choices, CHOICE_CRASH_LOSE, node, loss.kept);
    do {
        loss.tears[loss.tear_count++] = choose_tear(f, loss.kept, choices, node);
    } while (loss.tear_count + f->tear_count < FILES_TEARS_MAX &&
             choice_take(choices, CHOICE_TEAR_AGAIN, node, 2) != 0);
    return loss;
}

struct files_loss files_choose_loss_writing(const struct files *f, uint64_t issued,
                                            struct choices *choices, uint16_t node) {
    struct files_loss loss = files_choose_loss(f, issued, choices, node);
    if (loss.tear_count > 0 || !is_process_crash(f, issued, loss.kept)) return loss;
    const struct file_operation *write = in_progress(f, issued);
    const uint32_t unit = kill_unit(f);
    const uint32_t written = choice_take(choices, CHOICE_SHORT_WRITE, node, units_of(write, unit));
    if (written == 0) return loss;
    const uint64_t end = (write->offset / unit + written) * unit;
    const uint32_t sector = 1 + (uint32_t)(end / sector_size(f)) - first_sector(f, write);
    loss.tears[loss.tear_count++] = (struct files_tear){0, sector, FILES_TEAR_KILL};
    return loss;
}

uint32_t files_choose_crash(struct files *f, uint64_t issued, struct choices *choices,
                            uint16_t node) {
    const struct files_loss loss = files_choose_loss(f, issued, choices, node);
    for (uint32_t i = 0; i < loss.tear_count; i++) files_tear(f, loss.tears[i]);
    return loss.kept;
}

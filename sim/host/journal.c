/* journal.c - the operations of a simulated file system that are not durable yet, and the syncs and
 * crashes that end them. */
#include "inodes.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* Bounds the memory of a node that changes files without end in one event. */
enum { JOURNAL_MAX = 1 << 20 };

static struct inode *queue_of(const struct files *f, const struct file_operation *operation) {
    return &f->inodes[operation->change == FILE_NAME ? INODE_NAMES : operation->inode];
}

static size_t written_size(const struct file_operation *operation) {
    return operation->change == FILE_WRITE ? operation->size : 0;
}

/* ---- adding ---- */

static bool reserve_operation(struct files *f) {
    if (f->free_operation != 0 || f->operation_count < f->operation_capacity) return true;
    struct file_operation *operations =
        realloc(f->operations, 2 * sizeof *operations * f->operation_capacity);
    if (!operations) return false;
    f->operations = operations;
    f->operation_capacity *= 2;
    return true;
}

static bool reserve_data(struct inode *queue, size_t size) {
    struct file_bytes *b = &queue->queued;
    /* Moving the data only once half of it is obsolete keeps the cost linear. */
    if (queue->queued_start > 0 && queue->queued_start >= b->size - queue->queued_start) {
        b->size -= queue->queued_start;
        memmove(b->bytes, b->bytes + queue->queued_start, b->size);
        queue->queued_start = 0;
    }
    return file_bytes_reserve(b, b->size + size + 1); /* Never NULL, even without data. */
}

/* Reserves everything that the operation needs until it is durable. */
static int reserve(struct files *f, const struct file_operation *operation) {
    struct inode *n = &f->inodes[operation->inode];
    const size_t end = operation->offset + written_size(operation);
    const size_t peak = end > n->peak ? end : n->peak;
    const size_t growth = peak - n->peak + written_size(operation);
    if (growth > FILES_BYTES_MAX - f->used_bytes || f->journal_count == JOURNAL_MAX) return -ENOSPC;
    if (!reserve_operation(f) || !reserve_data(queue_of(f, operation), operation->size) ||
        !file_bytes_reserve(&n->contents[IMAGE_CURRENT], peak) ||
        !file_bytes_reserve(&n->contents[IMAGE_DURABLE], peak))
        return -ENOMEM;
    n->peak = peak;
    f->used_bytes += growth;
    return 0;
}

static void enqueue(struct files *f, uint32_t index) {
    struct inode *queue = queue_of(f, &f->operations[index]);
    f->operations[index].next_in_queue = 0;
    if (queue->first == 0) queue->first = index;
    else f->operations[queue->last].next_in_queue = index;
    queue->last = index;
}

int journal_add(struct files *f, struct file_operation operation, const void *data) {
    const int error = reserve(f, &operation);
    if (error < 0) return error;

    uint32_t index = f->free_operation;
    if (index != 0) f->free_operation = f->operations[index].newer;
    else index = f->operation_count++;
    operation.number = ++f->last;
    operation.older = f->operations[0].older;
    operation.newer = 0;
    f->operations[index] = operation;
    f->operations[operation.older].newer = index;
    f->operations[0].older = index;
    f->journal_count++;
    enqueue(f, index);
    f->inodes[operation.inode].references++;
    if (operation.replaced != INODE_NONE) f->inodes[operation.replaced].references++;

    struct file_bytes *queued = &queue_of(f, &operation)->queued;
    uint8_t *copy = queued->bytes + queued->size;
    if (operation.size > 0) memcpy(copy, data, operation.size);
    queued->size += operation.size;
    inodes_apply(f, IMAGE_CURRENT, &operation, copy);
    return 0;
}

uint64_t files_last(const struct files *f) { return f->last; }
uint64_t files_durable_version(const struct files *f) { return f->durable_version; }

/* ---- making durable ---- */

/* Takes an operation out of the journal. The caller takes it out of its queue. */
static void discard(struct files *f, uint32_t index) {
    struct file_operation *operation = &f->operations[index];
    f->operations[operation->older].newer = operation->newer;
    f->operations[operation->newer].older = operation->older;
    operation->newer = f->free_operation;
    f->free_operation = index;
    f->journal_count--;
    f->used_bytes -= written_size(operation);
    inodes_release(f, operation->inode);
    if (operation->replaced != INODE_NONE) inodes_release(f, operation->replaced);
}

/* The space of a file that has shrunk is free once no crash can bring it back. */
static void lower_peak(struct files *f, struct inode *n) {
    if (n->first != 0) return;
    f->used_bytes -= n->peak - n->contents[IMAGE_DURABLE].size;
    n->peak = n->contents[IMAGE_DURABLE].size;
}

static void persist_first(struct files *f, struct inode *queue) {
    const uint32_t index = queue->first;
    const struct file_operation *operation = &f->operations[index];
    inodes_apply(f, IMAGE_DURABLE, operation, queue->queued.bytes + queue->queued_start);
    f->durable_version++;
    queue->queued_start += operation->size;
    queue->first = operation->next_in_queue;
    lower_peak(f, queue);
    discard(f, index);
}

static void persist_queue(struct files *f, uint32_t inode, uint64_t last) {
    struct inode *queue = &f->inodes[inode];
    while (queue->first != 0 && f->operations[queue->first].number <= last) persist_first(f, queue);
}

static void persist_oldest(struct files *f, uint32_t count) {
    assert(count <= f->journal_count);
    for (uint32_t i = 0; i < count; i++)
        persist_first(f, queue_of(f, &f->operations[f->operations[0].newer]));
}

void files_complete(struct files *f, const struct files_sync *sync) {
    assert(sync->inode < f->inode_count);
    /* If the inode now belongs to another file, all its operations are later than `last`. */
    if (sync->inode != INODE_NONE) persist_queue(f, sync->inode, sync->last);
    persist_queue(f, INODE_NAMES, sync->last_name);
}

uint32_t files_unsynced(const struct files *f, uint64_t issued) {
    uint32_t count = f->journal_count;
    for (uint32_t i = f->operations[0].older; f->operations[i].number > issued;
         i = f->operations[i].older)
        count--;
    return count;
}

void files_write_back(struct files *f, uint64_t issued) {
    persist_oldest(f, files_unsynced(f, issued));
}

void files_limit(struct files *f, uint64_t issued) {
    if (f->journal_count <= FILES_UNSYNCED_MAX) return;
    const uint32_t unsynced = files_unsynced(f, issued);
    if (unsynced > FILES_UNSYNCED_MAX) persist_oldest(f, unsynced - FILES_UNSYNCED_MAX);
}

/* ---- crashes ---- */

/* Replaces what a queue changes in the current image by the durable image and the queue. */
static void replay(struct files *f, uint32_t inode) {
    struct inode *n = &f->inodes[inode];
    const struct file_bytes *durable = &n->contents[IMAGE_DURABLE];
    if (durable->size > 0) memcpy(n->contents[IMAGE_CURRENT].bytes, durable->bytes, durable->size);
    n->contents[IMAGE_CURRENT].size = durable->size;
    if (inode == INODE_NAMES) {
        for (uint32_t i = INODE_ROOT + 1; i < f->inode_count; i++) {
            f->inodes[i].names[IMAGE_CURRENT] = f->inodes[i].names[IMAGE_DURABLE];
            f->inodes[i].named_by = 0;
        }
        inodes_sort(f);
    }
    size_t at = n->queued_start;
    for (uint32_t i = n->first; i != 0; i = f->operations[i].next_in_queue) {
        inodes_apply(f, IMAGE_CURRENT, &f->operations[i], n->queued.bytes + at);
        at += f->operations[i].size;
    }
    n->queued.size = at;
    n->is_stale = false;
    lower_peak(f, n);
}

/* Undoes all operations but the oldest `count`. */
static void undo(struct files *f, uint32_t count) {
    if (count == f->journal_count) return;
    /* An extra reference keeps each inode until its name is settled. */
    for (uint32_t i = 0; i < f->inode_count; i++) {
        f->inodes[i].references++;
        f->inodes[i].first = 0;
    }
    while (f->journal_count > count) {
        const uint32_t newest = f->operations[0].older;
        queue_of(f, &f->operations[newest])->is_stale = true;
        discard(f, newest);
    }
    for (uint32_t i = f->operations[0].newer; i != 0; i = f->operations[i].newer) enqueue(f, i);
    for (uint32_t i = 0; i < f->inode_count; i++) {
        if (f->inodes[i].is_stale) replay(f, i);
        if (i > INODE_ROOT) inodes_release(f, i);
        else f->inodes[i].references--;
    }
}

void files_crash(struct files *f, uint64_t issued, uint32_t kept) {
    for (int file = (int)f->open_count; file > 0; file--) files_close(f, file);
    const uint32_t unsynced = files_unsynced(f, issued);
    if (kept >= unsynced) {
        undo(f, unsynced);
    } else {
        persist_oldest(f, kept);
        undo(f, 0);
    }
}

/* inodes.c - the storage of a simulated file system: its inodes, their contents and their names. */
#include "inodes.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/shortage.h"

void *files_reallocate(void *memory, size_t size) {
    return shortage_realloc(memory, size, "store a simulated file");
}

static void grow_inodes(struct files *f, uint32_t count) {
    if (count <= f->inode_capacity) return;
    f->inodes = files_reallocate(f->inodes, 2 * sizeof *f->inodes * count);
    f->sorted = files_reallocate(f->sorted, 2 * sizeof *f->sorted * count);
    memset(f->inodes + f->inode_capacity, 0, (2 * count - f->inode_capacity) * sizeof *f->inodes);
    f->inode_capacity = 2 * count;
}

static void reset_inode(struct inode *n) {
    for (int image = 0; image < IMAGE_COUNT; image++) {
        file_contents_resize(&n->contents[image], 0);
        n->names[image].parent = INODE_NONE;
        n->names[image].text[0] = '\0';
        n->modified_ns[image] = 0;
    }
    n->queued.size = n->queued_start = n->stored = 0;
    n->named_by = n->range_synced = 0;
    n->first = n->last = n->references = n->link_count = n->mode = n->reserved_count = 0;
    n->linked = INODE_NONE;
    n->locked_by = 0;
    n->is_directory = n->is_in_memory = n->is_memory_root = n->has_unseen_error = false;
}

struct files *files_new(void) {
    struct files *f = files_reallocate(nullptr, sizeof *f);
    *f = (struct files){.operation_capacity = 16};
    f->operations = files_reallocate(nullptr, f->operation_capacity * sizeof *f->operations);
    grow_inodes(f, INODE_ROOT + 1);
    files_clear(f);
    return f;
}

void files_free(struct files *f) {
    if (!f) return;
    for (uint32_t i = 0; i < f->inode_capacity; i++) {
        for (int image = 0; image < IMAGE_COUNT; image++)
            file_contents_free(&f->inodes[i].contents[image]);
        free(f->inodes[i].queued.bytes);
        free(f->inodes[i].reserved);
    }
    free(f->inodes);
    free(f->sorted);
    free(f->operations);
    free(f->undecided);
    free(f->lost_files);
    free(f);
}

void files_clear(struct files *f) {
    for (uint32_t i = 0; i < f->inode_count; i++) reset_inode(&f->inodes[i]);
    f->inodes[INODE_ROOT].is_directory = true;
    f->inode_count = INODE_ROOT + 1;
    f->operations[0] = (struct file_operation){0};
    f->operation_count = 1;
    f->free_operation = f->journal_count = f->open_count = f->name_count = 0;
    f->used_bytes = 0;
    f->last = f->last_of_crash = f->data_syncs = 0;
    f->durable_version++;
    f->undecided_count = f->lost_file_count = 0;
    f->limit = nullptr;
    f->is_storing = f->uses_memory = false;
    f->lost[0] = '\0';
    files_end_faults(f);
    files_end_lasting_error(f);
}

bool files_is_storing(const struct files *f) { return f->is_storing; }
void files_set_storing(struct files *f, bool is_storing) { f->is_storing = is_storing; }
const struct files_model *files_model(const struct files *f) { return &f->model; }
void files_set_model(struct files *f, struct files_model model) { f->model = model; }
void files_fail(struct files *f, enum files_call call, uint32_t nth) { f->failing[call] = nth; }
bool files_will_fail(const struct files *f, enum files_call call) { return f->failing[call] != 0; }
void files_set_full(struct files *f, bool is_full) { f->is_full = is_full; }
bool files_is_full(const struct files *f) { return f->is_full; }

const char *files_take_limit(struct files *f) {
    const char *limit = f->limit;
    f->limit = nullptr;
    return limit;
}

void files_end_faults(struct files *f) {
    f->is_full = false;
    f->failing[FILES_WRITE] = f->failing[FILES_SYNC] = f->failing[FILES_READ] = 0;
    f->tear_count = f->kill_sector = f->free_bytes = 0;
    f->full_size = 0;
}

void files_end_lasting_error(struct files *f) {
    f->failing[FILES_LASTING_READ] = 0;
    f->unreadable = INODE_NONE;
}

/* The space of a file that has shrunk is free once no crash can bring it back. */
void inodes_count_stored(struct files *f, struct inode *n) {
    const size_t current = file_contents_stored(&n->contents[IMAGE_CURRENT]);
    const size_t durable = file_contents_stored(&n->contents[IMAGE_DURABLE]);
    assert(f->used_bytes >= n->stored);
    f->used_bytes -= n->stored;
    n->stored = current > durable ? current : durable;
    f->used_bytes += n->stored;
}

static void insert_name(struct files *f, uint32_t inode);

static void copy_contents(struct files *f, uint32_t inode, const struct file_contents *contents) {
    struct inode *to = &f->inodes[inode];
    for (int image = 0; image < IMAGE_COUNT; image++)
        file_contents_share(&to->contents[image], contents);
    inodes_count_stored(f, to);
}

static bool has_path(const struct files *f, enum image image, uint32_t inode) {
    while (inode > INODE_ROOT) inode = f->inodes[inode].names[image].parent;
    return inode == INODE_ROOT;
}

void files_copy(struct files *to, const struct files *from, bool is_durable) {
    assert(to != from);
    const enum image source = is_durable ? IMAGE_DURABLE : IMAGE_CURRENT;
    files_clear(to);
    grow_inodes(to, from->inode_count);
    for (uint32_t i = INODE_ROOT + 1; i < from->inode_count; i++) {
        if (!has_path(from, source, i)) continue;
        const uint32_t file = file_of(from, i);
        if (file != i) inodes_link(to, i, file);
        copy_contents(to, file, &from->inodes[file].contents[source]);
        for (int image = 0; image < IMAGE_COUNT; image++)
            to->inodes[i].names[image] = from->inodes[i].names[source];
        to->inodes[i].is_directory = from->inodes[i].is_directory;
        insert_name(to, i);
    }
    to->inode_count = from->inode_count;
    to->model.has_large_sectors = from->model.has_large_sectors;
    for (uint32_t i = 0; is_durable && i < from->undecided_count; i++)
        undecided_revert(to, &from->undecided[i]);
}

static bool is_free(const struct inode *n) {
    return n->references == 0 && n->names[IMAGE_CURRENT].parent == INODE_NONE &&
           n->names[IMAGE_DURABLE].parent == INODE_NONE;
}

uint32_t inodes_find_free(struct files *f) {
    uint32_t i = INODE_ROOT + 1;
    while (i < f->inode_count && !is_free(&f->inodes[i])) i++;
    if (i == f->inode_count) grow_inodes(f, ++f->inode_count);
    reset_inode(&f->inodes[i]);
    return i;
}

void inodes_link(struct files *f, uint32_t link, uint32_t file) {
    f->inodes[link].linked = file;
    f->inodes[file].references++;
    f->inodes[file].link_count++;
}

uint32_t inodes_next_name(const struct files *f, uint32_t file, uint32_t previous) {
    const bool has_links = f->inodes[file].link_count > 0;
    const uint32_t first = previous == INODE_NONE && !has_links ? file : previous + 1;
    const uint32_t end = has_links ? f->inode_count : file + 1;
    for (uint32_t i = first; i < end; i++)
        if (file_of(f, i) == file && f->inodes[i].names[IMAGE_CURRENT].parent != INODE_NONE)
            return i;
    return INODE_NONE;
}

/* A link that becomes free drops its reference to its file. */
void inodes_release(struct files *f, uint32_t inode) {
    while (inode != INODE_NONE) {
        struct inode *n = &f->inodes[inode];
        assert(n->references > 0);
        n->references--;
        if (!is_free(n)) return;
        f->used_bytes -= n->stored;
        undecided_drop(f, inode, 0, UINT32_MAX);
        inode = n->linked;
        if (inode != INODE_NONE) f->inodes[inode].link_count--;
        reset_inode(n);
    }
}

uint32_t inodes_search(const struct files *f, uint32_t parent, const char *text) {
    uint32_t low = 0, high = f->name_count;
    while (low < high) {
        const uint32_t middle = (low + high) / 2;
        const struct file_name *name = &f->inodes[f->sorted[middle]].names[IMAGE_CURRENT];
        const bool is_less =
            name->parent == parent ? strcmp(name->text, text) < 0 : name->parent < parent;
        if (is_less) low = middle + 1;
        else high = middle;
    }
    return low;
}

static void insert_name(struct files *f, uint32_t inode) {
    const struct file_name *name = &f->inodes[inode].names[IMAGE_CURRENT];
    if (name->parent == INODE_NONE) return;
    assert(f->name_count < f->inode_capacity);
    const uint32_t at = inodes_search(f, name->parent, name->text);
    memmove(f->sorted + at + 1, f->sorted + at, (f->name_count++ - at) * sizeof *f->sorted);
    f->sorted[at] = inode;
}

static void remove_name(struct files *f, enum image image, uint32_t inode) {
    struct file_name *name = &f->inodes[inode].names[image];
    if (image == IMAGE_CURRENT && name->parent != INODE_NONE) {
        const uint32_t at = inodes_search(f, name->parent, name->text);
        assert(f->sorted[at] == inode);
        memmove(f->sorted + at, f->sorted + at + 1, (--f->name_count - at) * sizeof *f->sorted);
    }
    name->parent = INODE_NONE;
}

static void restore_name(struct files *f, uint32_t inode) {
    struct inode *n = &f->inodes[inode];
    if (n->names[IMAGE_CURRENT].parent != INODE_NONE) return;
    n->names[IMAGE_CURRENT] = n->names[IMAGE_DURABLE];
    n->named_by = 0;
    insert_name(f, inode);
}

/* All names are removed first, because one inode may get the name that another one has now. */
void inodes_revert_names(struct files *f, uint32_t first_operation) {
    for (uint32_t i = first_operation; i != 0; i = f->operations[i].next_in_queue)
        remove_name(f, IMAGE_CURRENT, f->operations[i].inode);
    for (uint32_t i = first_operation; i != 0; i = f->operations[i].next_in_queue) {
        restore_name(f, f->operations[i].inode);
        restore_name(f, f->operations[i].replaced);
    }
}

void inodes_remove_lost(struct files *f) {
    assert(f->journal_count == 0);
    for (uint32_t i = INODE_ROOT + 1; i < f->inode_count; i++) {
        const bool survives = !f->inodes[i].is_in_memory && has_path(f, IMAGE_DURABLE, i);
        if (is_free(&f->inodes[i]) || survives) continue;
        for (enum image image = 0; image < IMAGE_COUNT; image++) remove_name(f, image, i);
        f->inodes[i].references++;
        inodes_release(f, i);
    }
}

/* A file that has been removed goes by its last name. */
void inodes_add_path(const struct files *f, uint32_t inode, struct text *out) {
    constexpr int DEPTH_MAX = 8;
    uint32_t chain[DEPTH_MAX], depth = 0;
    for (; inode > INODE_ROOT && depth < DEPTH_MAX;
         inode = f->inodes[inode].names[IMAGE_CURRENT].parent)
        chain[depth++] = inode;
    while (depth-- > 0) {
        text_add_printable(out, f->inodes[chain[depth]].names[IMAGE_CURRENT].text);
        if (depth > 0) text_add(out, "/");
    }
}

void inodes_add_file(const struct files *f, uint32_t file, struct text *out) {
    const uint32_t named = inodes_next_name(f, file, INODE_NONE);
    inodes_add_path(f, named != INODE_NONE ? named : file, out);
}

void inodes_apply(struct files *f, enum image image, const struct file_operation *operation,
                  const uint8_t *data) {
    struct inode *n = &f->inodes[operation->inode];
    if (operation->time_ns != 0 && operation->change != FILE_NAME)
        n->modified_ns[image] = operation->time_ns;
    switch (operation->change) {
    case FILE_WRITE:
        file_contents_write(&n->contents[image], operation->offset, data, operation->size);
        inodes_count_stored(f, n);
        return;
    case FILE_RESIZE:
        file_contents_resize(&n->contents[image], operation->offset);
        inodes_count_stored(f, n);
        return;
    case FILE_NAME:
        for (int i = DIRECTORY_SOURCE; i <= DIRECTORY_TARGET; i++)
            f->inodes[operation->directories[i]].modified_ns[image] = operation->time_ns;
        remove_name(f, image, operation->replaced);
        remove_name(f, image, operation->inode);
        n->names[image].parent = operation->directories[DIRECTORY_TARGET];
        if (n->names[image].parent == INODE_NONE) return;
        memcpy(n->names[image].text, data, operation->size);
        if (image == IMAGE_CURRENT) {
            n->named_by = operation->number;
            insert_name(f, operation->inode);
        } else if (n->named_by == operation->number) {
            n->named_by = 0;
        }
        return;
    }
    assert(false);
}

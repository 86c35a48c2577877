/* lost_files.c - follows the calls on the paths of files that have lost writes. */
#include "lost_files.h"

#include <stdlib.h>
#include <string.h>

#include "inodes.h"

void lost_files_watch(struct files *f, bool is_on) {
    if (is_on == (f->lost_files != nullptr)) return;
    free(f->lost_files);
    f->lost_files =
        is_on ? files_reallocate(nullptr, LOST_FILES_MAX * sizeof *f->lost_files) : nullptr;
    f->lost_file_count = 0;
}

uint64_t lost_files_last_crash(const struct files *f) { return f->crash_count; }

static uint32_t oldest(const struct files *f) {
    return f->lost_file_count > LOST_FILES_MAX ? f->lost_file_count - LOST_FILES_MAX : 0;
}

static struct lost_file *record_at(const struct files *f, uint32_t number) {
    return &f->lost_files[number % LOST_FILES_MAX];
}

/* ---- a crash ---- */

static void find_path(const struct files *f, struct lost_file *file) {
    struct text path = text_begin(file->path, sizeof file->path);
    const bool has_name = f->inodes[file->inode].names[IMAGE_CURRENT].parent != INODE_NONE;
    if (has_name || inodes_next_name(f, file->inode, INODE_NONE) != INODE_NONE)
        inodes_add_file(f, file->inode, &path);
}

static bool has_durable_child(const struct files *f, uint32_t directory) {
    for (uint32_t i = INODE_ROOT + 1; i < f->inode_count; i++)
        if (f->inodes[i].names[IMAGE_DURABLE].parent == directory) return true;
    return false;
}

/* A directory matters if it takes files along that have no record of their own. */
struct lost_file *lost_files_add(struct files *f, uint32_t inode) {
    if (f->lost_files == nullptr) return nullptr;
    struct lost_file *file = record_at(f, f->lost_file_count++);
    *file = (struct lost_file){.crash = f->crash_count, .inode = inode};
    file->is_settled = f->inodes[inode].is_directory;
    file->looks = file->is_settled && has_durable_child(f, inode);
    find_path(f, file);
    return file;
}

/* A file whose removal is lost has a path only now. One that still has none has left no trace. */
void lost_files_end_crash(struct files *f) {
    for (uint32_t i = oldest(f); i < f->lost_file_count; i++) {
        struct lost_file *file = record_at(f, i);
        if (file->crash == f->crash_count && file->path[0] == 0) find_path(f, file);
        if (file->path[0] == 0) file->is_settled = true;
        file->inode = INODE_NONE;
    }
}

/* ---- later calls ---- */

static bool is_in_directory(const char *path, const char *directory) {
    const char *slash = strrchr(path, '/');
    if (slash == nullptr) return directory[0] == 0 || strcmp(directory, ".") == 0;
    const size_t length = (size_t)(slash - path);
    return strncmp(path, directory, length) == 0 &&
           directory[length + (directory[length] == '/')] == 0;
}

static bool is_used(const struct lost_file *file, enum file_use use, const char *path,
                    uint32_t inode) {
    if (path == nullptr) return file->inode == inode;
    while (strncmp(path, "./", 2) == 0) path += 2;
    if (use == USE_LIST) return file->has_lost_name && is_in_directory(file->path, path);
    return strcmp(file->path, path) == 0;
}

/* The runtimes call stat() as a part of opening or removing a file. */
static void count_use(struct lost_file *file, enum file_use use, uint32_t inode) {
    if (use != USE_OPEN && use != USE_REPLACE) file->looks++;
    else if (file->follows_stat) file->looks--;
    if (use == USE_OPEN) file->inode = inode;
    file->follows_stat = use == USE_STAT;
    file->is_settled = use != USE_OPEN && use != USE_STAT;
}

void lost_files_note(struct files *f, enum file_use use, const char *path, uint32_t inode) {
    for (uint32_t i = oldest(f); i < f->lost_file_count; i++) {
        struct lost_file *file = record_at(f, i);
        if (!file->is_settled && is_used(file, use, path, inode)) count_use(file, use, inode);
    }
}

void lost_files_add_missed(const struct files *f, uint64_t crash, struct text *out) {
    const char *separator = "";
    for (uint32_t i = oldest(f); i < f->lost_file_count; i++) {
        const struct lost_file *file = record_at(f, i);
        if (file->crash != crash || file->looks == 0) continue;
        text_add(out, "%s%s", separator, file->words);
        separator = "; ";
    }
}

/* node_dump.c - runs the job, and writes the dump in its child, where the nodes are. */
#include "node_dump.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/store.h"
#include "base/os/confinement/restriction.h"
#include "base/os/exit_code.h"
#include "base/os/shared_memory.h"
#include "base/os/terminal/output.h"
#include "node/files/files.h"
#include "node/server/core_file.h"
#include "node/server/server_node.h"

struct dump {
    const char *directory;
    bool is_complete;
    struct store_error error;
};
static struct dump *dump; /* It is in shared memory. */

static bool fail_to_dump(const char *path, int error) {
    snprintf(dump->error.text, sizeof dump->error.text, "%.200s: %s", path, strerror(error));
    return false;
}

/* The holes of the file stay holes. */
static bool copy_blocks(struct files *files, int file, size_t size, int out) {
    char block[FILES_BLOCK];
    for (uint64_t at = 0; (at = files_next_data(files, file, at)) < size; at += sizeof block) {
        const int64_t count = files_pread(files, file, block, sizeof block, at);
        errno = ENOSPC; /* A short write does not set errno. */
        if (pwrite(out, block, (size_t)count, (off_t)at) != count) return false;
    }
    return ftruncate(out, (off_t)size) == 0;
}

static bool copy_file(struct files *files, const char *from, size_t size, const char *to) {
    struct store store;
    if (!store_begin(&store, to, STORE_NEW, &dump->error)) return false;
    const int file = files_open(files, from, 0);
    assert(file > 0);
    const bool is_copied = copy_blocks(files, file, size, store.fd);
    if (!is_copied) store_abandon(&store, errno, &dump->error);
    files_close(files, file);
    return is_copied && store_commit(&store, &dump->error);
}

/* `path` is a real one. From `root` on, it is also that on the node's disk. */
static bool copy_directory(struct files *files, const char *path, size_t root) {
    char name[NAME_MAX + 1], child[PATH_MAX];
    if (mkdir(path, 0777) != 0) return fail_to_dump(path, errno);
    for (uint32_t i = 0;
         files_list(files, strlen(path) > root ? path + root : ".", i, name, sizeof name) > 0;
         i++) {
        struct host_stat about = {0};
        if (snprintf(child, sizeof child, "%s/%s", path, name) >= PATH_MAX)
            return fail_to_dump(path, ENAMETOOLONG);
        files_stat(files, child + root, &about);
        if (about.is_directory ? !copy_directory(files, child, root)
                               : !copy_file(files, child + root, about.size, child))
            return false;
    }
    return true;
}

static bool save_core(node_id id) {
    char path[PATH_MAX];
    struct store store;
    snprintf(path, sizeof path, "%s/n%u.core", dump->directory, id);
    if (!store_begin(&store, path, STORE_NEW, &dump->error)) return false;
    if (core_file_write(server_process_of(id), store.fd)) return store_commit(&store, &dump->error);
    store_abandon(&store, errno, &dump->error);
    return false;
}

/* A copy of the files has none of the node's open descriptors and planned errors. */
static void save_nodes(struct observer *observer, const struct cluster *c,
                       const struct run_result *result) {
    (void)observer, (void)result;
    struct files *copy = exit_if_null(files_new());
    bool is_saved = true;
    for (node_id id = 1; is_saved && id <= cluster_count(c); id++) {
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%s/n%u", dump->directory, id);
        files_copy(copy, c->disk_driver->files(c, id), false);
        is_saved =
            copy_directory(copy, path, strlen(path) + 1) &&
            (!c->processes[id].is_alive || server_process_of(id) == nullptr || save_core(id));
    }
    dump->is_complete = is_saved;
    files_free(copy);
}

bool node_dump_run(struct job job, const char *directory, struct verdict *v) {
    static struct job_result result;
    if (!node_facts(job.impl)->has_own_files)
        return output_fail("--dump: the node %s has no files", job.impl->name);
    if (mkdir(directory, 0777) != 0)
        return output_fail("--dump: cannot create %s: %s", directory, strerror(errno));
    dump = exit_if_null(shared_memory_new(sizeof *dump));
    *dump = (struct dump){directory, .error = {"the process has ended before the run did"}};
    restriction_allow(directory);
    job.is_unforked = false; /* A thread that is already confined could not write there. */
    job.conclude = save_nodes;
    const bool is_saved = (job_run(&job, &result) && dump->is_complete) ||
                          output_fail("--dump: %s", dump->error.text);
    if (result.has_finding) v->failed_option = "--dump";
    shared_memory_free(dump, sizeof *dump);
    return is_saved;
}

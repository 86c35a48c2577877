#include "disk_sync.h"

#include "descriptors.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/host_proxy.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The files and directories of the disk at one moment, each directory before its entries. */
struct census {
    struct item {
        char path[PATH_LENGTH_MAX + 2];
        struct host_stat status;
    } *items;
    size_t count;
};

static void add_item(struct census *census, struct item item) {
    if (kernel_host->stat(kernel_host, item.path, &item.status) < 0) return;
    census->items = reallocarray(census->items, census->count + 1, sizeof item);
    census->items[census->count++] = item;
}

static struct census take_census(void) {
    struct census census = {0};
    add_item(&census, (struct item){.path = "."});
    for (size_t i = 0; i < census.count; i++) {
        if (!census.items[i].status.is_directory) continue;
        struct item item = census.items[i];
        const size_t base = i > 0 ? strlen(item.path) + 1 : 0;
        if (i > 0) item.path[base - 1] = '/';
        for (uint32_t nth = 0; kernel_host->list(kernel_host, census.items[i].path, nth,
                                                 item.path + base, sizeof item.path - base) > 0;
             nth++)
            add_item(&census, item);
    }
    return census;
}

/* Another thread may have renamed it during an earlier sync. Returns false if it has been removed. */
static bool follow(struct item *item) {
    struct host_stat now;
    if (kernel_host->stat(kernel_host, item->path, &now) == 0 && now.id == item->status.id)
        return true;
    const struct census census = take_census();
    size_t i = 0;
    while (i < census.count && census.items[i].status.id != item->status.id) i++;
    if (i < census.count) *item = census.items[i];
    free(census.items);
    return i < census.count;
}

/* It uses no descriptor, because closing one would release the process's locks of the file. */
static int sync_item(const struct item *item) {
    if (item->status.is_directory) return kernel_host->sync_directory(kernel_host, item->path);
    const int file = kernel_host->open(kernel_host, item->path, OPEN_FOR_WRITE_BACK);
    if (file < 0) return file;
    const int error = kernel_host->sync(kernel_host, file);
    kernel_host->close(kernel_host, file);
    return error;
}

/* Going backwards, it syncs each directory after its entries. It returns the first error, but continues after it. */
static int sync_disk(void) {
    if (kernel_host == nullptr) return 0;
    const struct census census = take_census();
    int error = 0;
    for (size_t i = census.count; i-- > 0;) {
        const int result = follow(&census.items[i]) ? sync_item(&census.items[i]) : 0;
        if (error == 0) error = result;
    }
    free(census.items);
    return error;
}

static uint32_t reported_syncs;

uint32_t disk_sync_reported(void) { return reported_syncs; }

REPLACES int syncfs(int descriptor) {
    struct description *d = description_of(descriptor);
    if (d == nullptr || (d->flags & O_PATH)) return int_result(-EBADF);
    if (d->kind != DESCRIPTION_FILE && d->kind != DESCRIPTION_DIRECTORY) return 0;
    description_hold(d);
    int error = sync_disk();
    if (d->reported_syncs < proxy_failed_syncs()) error = -EIO;
    reported_syncs = d->reported_syncs = proxy_failed_syncs();
    description_release(d);
    return int_result(error);
}

REPLACES void sync(void) { sync_disk(); }

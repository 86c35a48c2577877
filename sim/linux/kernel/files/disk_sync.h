/* disk_sync.h - sync() and syncfs(). As on Linux, syncfs() reports a failed sync of any file once to each description
 * that was open, and to later ones until one has reported it. */
#ifndef DISK_SYNC_H
#define DISK_SYNC_H

#include <stdint.h>

/* Returns the `reported_syncs` of a new description. */
uint32_t disk_sync_reported(void);

#endif

/* thread_storage.h - the thread-local variables and the keys of each simulated thread. */
#ifndef THREAD_STORAGE_H
#define THREAD_STORAGE_H

#include "linux/kernel/threads/scheduler.h"

/* Gives the constructors and destructors of the loaded libraries their variables. */
void storage_serve_constructors(void);
/* Lays out the variables of the loaded libraries. */
void storage_adopt(void);

/* The current thread calls these first and last. The second runs its destructors. */
void storage_create(void);
void storage_destroy(void);

void storage_enter(const struct thread_storage *);
void storage_leave(struct thread_storage *);

#endif

/* This program makes the code of pthread_mutex_lock() read-only after its first thread, and then keeps taking a lock. */
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

static void *return_at_once(void *argument) { return argument; }

int main(void) {
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    pthread_t thread;
    if (pthread_create(&thread, NULL, return_at_once, NULL) != 0) return 1;
    pthread_join(thread, NULL);
    if (mprotect((void *)((uintptr_t)pthread_mutex_lock / page * page), page, PROT_READ | PROT_EXEC) != 0) return 1;
    puts("protected");
    fflush(stdout);
    for (;; usleep(10000)) {
        pthread_mutex_lock(&mutex);
        pthread_mutex_unlock(&mutex);
    }
}

/* address_space.h - loads libraries under a limit of the address space (ulimit -v).
 *
 * The runtime of Go reserves more than 1 GiB of addresses as it is loaded, and ends the process if it
 * cannot. That must not look like a crash of the node. */
#ifndef ADDRESS_SPACE_H
#define ADDRESS_SPACE_H

/* False if the library dies or is refused for lack of memory, or leaves too little of it for a run.
 * Any other failure is left to the real attempt. If the limit is near, this loads it in a child. */
[[nodiscard]] bool address_space_fits(const char *path);

/* Under that limit, all later threads use one heap. Otherwise each takes 64 MiB if it can, which leaves none for a
 * runtime. */
void address_space_share_heap(void);

/* Without that limit, the heap keeps freed memory for the next run, which would otherwise fault the same pages in
 * again. */
void address_space_keep_heap(void);

#endif

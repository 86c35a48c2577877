/* process_hooks.c - what the kernel does for an executable. Each failure ends the real process at once. */
#include "process_hooks.h"

#include <stdlib.h>
#include <string.h>

#include "link_host.h"
#include "mounted_files.h"
#include "node/files/files.h"
#include "program_memory.h"
#include "program_signals.h"
#include "program_threads.h"

static void panic(const char *kind, const char *message, bool is_deadlock) {
    (void)is_deadlock;
    link_post_text(CALL(LINK_PANIC), kind, message);
    for (;;) link_exchange();
}

static void unsupported(const char *call, const char *advice) {
    if (strcmp(call, "fork") == 0 || strcmp(call, "execve") == 0)
        advice =
            "a program cannot start another one; list the call under absent-calls if it may fail";
    link_not_simulated("makes the unsupported call %s; %s", call,
                       advice != nullptr ? advice : "list it under absent-calls if it may fail");
}

[[noreturn]] static void shortage(const char *purpose) {
    link_not_simulated("has no memory to %s", purpose);
}

static void note_limit(const char *limit) { link_post_text(CALL(LINK_LIMIT), limit, ""); }

/* clang-format off */
const struct kernel_hooks kernel_hooks = {
    .panic = panic, .unsupported = unsupported, .shortage = shortage, .exit = task_exit_process,
    .fail = panic, .kill = signals_kill, .note_limit = note_limit,
    .try_allocate = malloc, .full_heap = "the heap is exhausted", .stack = memory_stack,
    .take_pages = memory_take_pages, .take_pages_at = memory_take_pages_at,
    .release_pages = memory_release_pages,
    .mappings_limit = "4 TiB in mappings of files", .file_mapping_max = FILES_SIZE_MAX,
    .next_data = link_next_data, .blocks = link_blocks, .note_implied_directory = mounted_note_directory,
    .change_attributes = link_change_attributes, .is_implied_directory = mounted_implies_directory,
    .counts_polls_across_waits = true, .prolong_poll = task_prolong_poll,
    .zero_pages = memory_replace_pages, .replace_pages = memory_replace_pages};
/* clang-format on */

/* That of the C library would print to the program's output, and blame it. */
void __assert_fail(const char *expression, const char *file, unsigned line, const char *function) {
    (void)file, (void)line;
    link_not_simulated("breaks the invariant '%s' of raftsim's kernel, in %s", expression,
                       function);
}

void *process_allocate(size_t size) {
    void *memory = calloc(1, size);
    if (memory == nullptr) shortage("serve a call");
    return memory;
}

char *process_copy_text(const char *text) {
    return memcpy(process_allocate(strlen(text) + 1), text, strlen(text));
}

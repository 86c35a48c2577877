/* tool_files.h - lets runtimes, profilers and coverage tools write their files from within confined code (confine.h).
 *
 * Landlock allows a whole directory or a single existing file, and a tool's directory may hold the user's other files.
 * So a tool that takes its place from a variable is sent to the outbox (temporary.h), and a file whose name is known in
 * advance is created and allowed by itself. */
#ifndef TOOL_FILES_H
#define TOOL_FILES_H

struct confined_program {
    bool is_jvm;
    bool writes_at_exit;     /* A tool fills a file only if the program ends in an orderly way. */
    bool has_simulated_disk; /* Its library's file calls reach that disk, and not the real one. */
};

/* Redirects the tools, and allows the devices. */
void tool_files_begin(void);
/* Allows the files of gcov that the loaded libraries name. */
void tool_files_add_libraries(void);
/* Allows the files that a program names, and the caches of its runtime. It sets `writes_at_exit`. */
void tool_files_add_program(const char *path, struct confined_program *program);
/* In the child that is about to execute a program: prepares its environment, and the files that have its id in their name. */
void tool_files_enter_program(struct confined_program);

#endif

/* loaded_files.h - keeps the build of a library that this process has loaded, whatever happens to its file.
 *
 * The dynamic linker maps the file. `cp` truncates that very file, upon which Linux drops even the pages that the process
 * has changed. So each mapping is replaced by a copy in memory. The library keeps its path, by which a debugger finds
 * its symbols, and by which it finds its own dependencies. */
#ifndef LOADED_FILES_H
#define LOADED_FILES_H

/* Returns the list of this process's mappings, for the next function. */
char *loaded_files_list(void);
/* Replaces each mapping of a file that the list lacks, and frees the list. The system's libraries are left alone, because
 * a package replaces a file by another. If other threads use the library, only what they cannot write is replaced. */
void loaded_files_detach(char *earlier, bool has_threads);

/* Copies the whole file into memory. Returns the descriptor, or -1 and sets errno. */
int loaded_files_copy(const char *path);
/* Keeps such a copy of the library with this path, for its symbols. */
void loaded_files_keep(const char *path);
/* Returns the path of that copy if the file has changed, and otherwise `path`. This allocates nothing. */
const char *loaded_files_path(const char *path);

#endif

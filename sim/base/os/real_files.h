/* real_files.h - notices that the code under test has a real file open for writing.
 *
 * All nodes would share such a file, and no crash would take its writes, so a missing sync would pass.
 * This looks at the descriptors of this process and of its programs (process_group.h). It therefore
 * misses a file that is closed again at once. */
#ifndef REAL_FILES_H
#define REAL_FILES_H

enum { REAL_FILE_PATH_SIZE = 256 };

/* Accepts the files that this process has open now as raftsim's own. */
void real_files_begin(void);
/* Call it after each run, while the nodes are alive. It looks only after 1, 2, 4 ... runs. Does nothing
 * without real_files_begin(). */
void real_files_look(void);
/* The path of the first file that it has found, or "". */
const char *real_files_found(void);

#endif

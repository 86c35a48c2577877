/* project_note.h - notes for a command that runs in a project of `new-node`, but not on its code. */
#ifndef PROJECT_NOTE_H
#define PROJECT_NOTE_H

/* Prints a note if the current directory has the source of such a project, and `node` is nullptr or the
 * project's build from before the last edit. Both would let a bug pass. */
void project_note_print(const char *node);
/* The same for a replay that names neither a file nor a node. */
void project_note_print_bundled(void);

#endif

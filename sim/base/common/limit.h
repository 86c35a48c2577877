/* limit.h - remembers that a call of the code under test has failed at a limit of raftsim.
 *
 * That code gets only an errno. It may panic at once, or fail much later and in any way, also at
 * another node. So every later finding of the run names the limit. It stays a finding, because it is
 * how a leak of files shows. The exception is the size of the disk, which a correct node exceeds if it
 * fills large files with zeros.
 *
 * Confinement (confine.h) is such a limit too, but Linux tells only the node of a refused call. raftsim learns of it from
 * the errno that an event leaves behind, or from the words of that error in a panic or a log. */
#ifndef LIMIT_H
#define LIMIT_H

#include <stddef.h>

/* It precedes the limit in the message of a finding. */
#define LIMIT_WORDS "a call has failed at raftsim's limit of "

#define LIMIT_DISK_SIZE "256 MiB in files and unsynced writes"

constexpr int LIMIT_TEXT_SIZE = 48;

/* `limit` is a phrase such as "256 open files". A run keeps the first one, and prefers any to a refused call. nullptr
 * changes nothing. */
void limit_note(const char *limit);
/* Returns that phrase, or "". */
const char *limit_noted(void);
/* Begins a new run. */
void limit_forget(void);
/* Keeps the phrase in this buffer from now on, where it can outlive a crash. nullptr: in its own. */
void limit_keep(char buffer[LIMIT_TEXT_SIZE]);

/* These return the limit of a refused call, if the errno or the text is that of one, and otherwise nullptr. The text may be nullptr. */
const char *limit_of_error(int number);
const char *limit_of_text(const char *text);
/* Returns a sentence that names the error and the ways out, or nullptr unless the limit is that of a refused call. */
const char *limit_advice(const char *limit);

/* Appends the limit to a message, which it shortens if necessary. An empty limit changes nothing. */
void limit_append(char *message, size_t size, const char *limit);

#endif

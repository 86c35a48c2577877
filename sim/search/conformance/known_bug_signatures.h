/* known_bug_signatures.h - the signatures with which each known bug shows in its scenario.
 *
 * The checks of a scenario also have rules that other bugs break, and it may meet such a bug first. */
#ifndef KNOWN_BUG_SIGNATURES_H
#define KNOWN_BUG_SIGNATURES_H

/* The name of the scenario's file starts with the id of the bug and a hyphen. */
bool known_bug_has_signature(const char *path, const char *signature);

#endif

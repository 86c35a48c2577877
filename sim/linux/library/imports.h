/* imports.h - keeps a node away from the real file system, network and processes.
 *
 * The dynamic linker has bound each function that a library of the node imports to one of these:
 *   - another of its libraries, or a replacement in the runtime;
 *   - a harmless function of the C library (harmless_functions.h);
 *   - any other function of the C library. Such an import is bound again, to a stub that reports it.
 * The library is not refused, because libstdc++ and RocksDB import much that they never call. */
#ifndef IMPORTS_H
#define IMPORTS_H

/* Checks the libraries that have been loaded since the last call, which must be with RTLD_NOW. */
void imports_check(void);

/* Says what a node can do instead of a function or a system call that is not simulated. */
const char *imports_advice(const char *name);

#endif

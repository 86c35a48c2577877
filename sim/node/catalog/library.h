/* library.h - implementations that come as shared libraries, which export `raftsim_node`. */
#ifndef LIBRARY_H
#define LIBRARY_H

#include "node/machine/shared_object.h"
#include "raftsim/node.h"

/* Loads the library, once, and keeps it until the process ends. The name of the implementation is
 * the path as it is given here. nullptr: `error` has the reason. */
const struct node_impl *library_open(const char *path, struct shared_error *error);
/* For a process that was forked, before it calls a node: the libraries of nodes and machines in which
 * that would not work (shared_object.h) are loaded again. The same implementations then have other
 * functions, which know no node that was started before. */
void libraries_renew(void);
/* True if the node is that of a library with threaded.h. */
bool library_is_threaded(const struct host_impl *host);

#endif

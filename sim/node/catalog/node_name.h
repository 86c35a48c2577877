/* node_name.h - the name of an implementation, as scenarios, saved runs and JSON record it.
 *
 *     NODE[->UPGRADE][+MACHINE[+MODEL]]    raft+kv    ./old.so->./new.so    raft+"./my store.so"
 *
 * A NODE that starts with "hosted:" includes its dialects, as in hosted:raft+tasks+forwards+kv.
 * A name is one word of a scenario. Paths are quoted if they would not be read back otherwise, and
 * within quotes \xNN stands for a byte. */
#ifndef NODE_NAME_H
#define NODE_NAME_H

#include "node/machine/shared_object.h"

#define HOSTED_PREFIX "hosted:"

constexpr int NODE_NAME_SIZE = 3 * SHARED_PATH_SIZE;

/* Each part is a built-in name or a path, without quotes; "" if the name has no such part. */
struct node_name {
    char node[SHARED_PATH_SIZE], upgrade[SHARED_PATH_SIZE], machine[SHARED_PATH_SIZE];
    char model[SHARED_PATH_SIZE];
};

/* Returns false if a part is empty, too long or lacks its closing quote. */
[[nodiscard]] bool node_name_parse(const char *name, struct node_name *out);
/* Writes the name that node_name_parse() reads as these parts. Returns false if it is too long. */
[[nodiscard]] bool node_name_format(const struct node_name *parts, char out[NODE_NAME_SIZE]);

#endif

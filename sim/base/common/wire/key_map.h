/* key_map.h - a hash map from three numbers to records of one size. Clearing keeps the memory, so that a run which
 * needs no more than the runs before it allocates nothing. All zeros is an empty map. */
#ifndef KEY_MAP_H
#define KEY_MAP_H

#include "base/common/sparse_array.h"

struct map_key {
    uint64_t words[3];
};

struct key_map {
    struct sparse_array keys, records; /* In the order of their insertion. */
    struct sparse_array slots;         /* Each is 0, or one more than a position in those two. */
};

/* Returns the record, or nullptr. It is valid until a record is added. */
void *key_map_find(const struct key_map *map, struct map_key key, size_t size);
/* The same, but it adds a record of zeros if there is none. */
void *key_map_at(struct key_map *map, struct map_key key, size_t size);
void key_map_clear(struct key_map *map);
void key_map_free(struct key_map *map);

#endif

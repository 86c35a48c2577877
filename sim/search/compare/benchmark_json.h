/* benchmark_json.h - the member "benchmarks" of a comparison. Each benchmark belongs to one shard. */
#ifndef BENCHMARK_JSON_H
#define BENCHMARK_JSON_H

#include "base/common/json_writer.h"
#include "benchmark_pair.h"

struct json_object;

void benchmark_pairs_put(struct json_writer *w, const struct benchmark_pairs *pairs);
/* Adds what such a member holds; it may be nullptr. Returns false if it is malformed. */
[[nodiscard]] bool benchmark_pairs_add_json(struct benchmark_pairs *pairs,
                                            struct json_object *member);

#endif

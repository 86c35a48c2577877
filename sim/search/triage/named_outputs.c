#include "named_outputs.h"

#include "base/common/store.h"

static bool probe(const char *option, const char *path, enum store_kind kind) {
    struct store_error error;
    return path == nullptr || store_probe_file(path, kind, &error) ||
           output_fail("%s: %s", option, error.text);
}

bool named_outputs_probe(const struct common_options *o) {
    return probe("--junit", o->junit, STORE_JUNIT) && probe("--export", o->export, STORE_EXPORT);
}

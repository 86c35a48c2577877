/* differential_merge.c - decides the status of each signature again. A shard has seen only a part
 * of the seeds, so the merge may overrule it in either direction. */
#include "differential_merge.h"

#include <string.h>

#include "base/common/encoding/json_reader.h"
#include "differential_json.h"

static bool add_shards(struct differential *d, struct merge *m) {
    for (const struct merged_shard *s = m->shards; s < m->shards + m->shard_count; s++) {
        if (s > m->shards && s[-1].shard == s->shard) continue;
        if (differential_add_json(d, json_member(s->record, "base"))) continue;
        verdict_add(&m->verdict, EXIT_USAGE, "input", "%s: the member \"base\" is malformed",
                    s->file);
        return false;
    }
    return true;
}

/* A finding without a row is one of nondeterminism, which no base excuses. That of a search shares the status of its warning. */
static bool keep(struct differential *d, const struct listed_finding *f) {
    for (struct compared *row = d->rows; row != differential_end(d); row++) {
        if (strcmp(row->signature, f->found_after != nullptr ? f->found_after : f->signature) != 0)
            continue;
        row->decision = differential_decide(d, row);
        row->is_shown = row->decision.status == DIFF_NEW;
        return row->is_shown;
    }
    return true;
}

bool differential_merge(struct differential *d, struct merge *m) {
    size_t kept = 0, others = 0;
    if (m->input->known->path != nullptr) {
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    "--known cannot be used with shards of --base");
        return false;
    }
    d->is_merged = true;
    if (!add_shards(d, m)) return false;
    for (size_t i = 0; i < m->finding_count; i++) {
        struct listed_finding *f = &m->findings[i];
        if (!keep(d, f)) {
            listed_finding_free(f);
            continue;
        }
        verdict_add_failure(&m->verdict, f->code);
        others += f->kind == OUTCOME_NONDETERMINISTIC;
        m->findings[kept++] = *f;
    }
    m->result.findings = m->finding_count = kept;
    merge_mark_listed(m);
    differential_conclude(d, others, &m->result);
    return true;
}

/* harmless.c - decides which findings a run continues past. */
#include "harmless.h"

const struct finding *harmless_loop_run(const struct harmless_loop *loop) {
    for (;;) {
        const struct finding *finding = loop->run(loop->context);
        if (finding == NULL || (finding->kind != FINDING_VIOLATED &&
                                (finding->kind != FINDING_STALLED || loop->ignores_all)))
            return finding;
        const struct known_entry *entry =
            loop->ignores_all ? NULL : known_find_harmless(loop->known, finding);
        if (loop->ignores_all ? !ignored_may_be_automatic(finding->result.violation.message)
                              : entry == NULL)
            return finding;
        if (!ignored_add(loop->ignored, &finding->result.violation)) return finding;
        if (loop->on_ignored != NULL && !loop->on_ignored(loop->context, entry)) return finding;
    }
}

/* requirement.c - adds the requirements of checks and disk faults to those of setup_missing(). */
#include "requirement.h"

#include "setup.h"
#include "violation.h"

/* These statements can run on any node, but they test nothing unless it declares the capability. */
static const char *missing_capability(const struct statement *s, uint32_t supports) {
    bool is_check = s->form == FORM_CHECK;
    bool needs_prompt = s->word == CHECK_CONTACT + 1 || s->word == CHECK_LEASE_PROMISE + 1;
    if (is_check && needs_prompt && !(supports & NODE_IS_PROMPT))
        return "prompt handling of packets (NODE_IS_PROMPT)";
    if (is_check && s->word == CHECK_NEXT_ABOVE_MATCH + 1 && !(supports & NODE_HAS_NEXT))
        return "that `next` is above `match` (NODE_HAS_NEXT)";
    if (s->form == FORM_OUTSIDE_HUNG && !(supports & NODE_HAS_PENDING_WRITES))
        return "asynchronous disk writes (NODE_HAS_PENDING_WRITES)";
    bool is_failure = s->form == FORM_SYNC_FULL || s->form == FORM_SYNC_FAIL;
    if (is_failure && !(supports & NODE_HEARS_FAILURES))
        return "handling of failed writes (NODE_HEARS_FAILURES)"; /* Otherwise its process just exits. */
    return NULL;
}

const char *requirement_missing(const struct scenario *s, uint32_t supports) {
    const char *missing = setup_missing(s, supports);
    for (size_t i = 0; i < s->statement_count && missing == NULL; i++)
        missing = missing_capability(&s->statements[i], supports);
    return missing;
}

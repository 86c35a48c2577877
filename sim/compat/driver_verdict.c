/* driver_verdict.c - the kinds that sdk/go/raftsim/server/history.go reports. */
#include "driver_verdict.h"

#include <string.h>

static const struct verdict {
    const char *kind;
    enum message_id message;
} verdicts[] = {{"server: the stored values have changed", MESSAGE_VALUE_CHANGED},
                {"server: two values have one position", MESSAGE_POSITION_SHARED},
                {"server: a value is corrupt", MESSAGE_VALUE_CORRUPT},
                {"server: a linearizable read lacks a value", MESSAGE_READ_LACKS_VALUE},
                {DRIVER_ASSERTION, MESSAGE_KV_ASSERTION},
                {0}};

enum message_id driver_verdict_message(const char *kind) {
    for (const struct verdict *v = verdicts; v->kind != NULL; v++)
        if (strcmp(v->kind, kind) == 0) return v->message;
    return MESSAGE_PANICKED;
}

bool driver_verdict_add_former(struct text *t, const char *signature) {
    for (const struct verdict *v = verdicts; v->kind != NULL; v++) {
        if (strcmp(message_signature(v->message).text, signature) != 0) continue;
        const struct violation former = violation_make(
            MESSAGE_PANICKED, 0, &(struct violation_fields){.kind = v->kind, .reason = ""});
        violation_add_signature(t, &former);
        return true;
    }
    return false;
}

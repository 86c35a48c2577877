/* model.c - the two checks of --model. */
#include "model.h"

#include "excerpt.h"

static const struct record *last_record(const struct replicas *r) {
    return &r->history.records[r->history.record_count - 1];
}

/* The model's reply is in r->again. */
static void compare(struct replicas *r, enum message_id message, const char *request,
                    size_t request_size, const char *reply, size_t size, size_t model_size) {
    if (size == model_size && memcmp(reply, r->again, size) == 0) return;
    struct excerpt asked = excerpt_of(request, request_size);
    struct excerpt_pair replies = excerpt_difference(reply, size, r->again, model_size);
    REPORT(r, message, .request = asked.text, .index = last_record(r)->entry.index,
           .actual = replies.actual.text, .expected = replies.expected.text);
}

void model_advance(struct replicas *r) {
    comparison_count(r, CASE_MODEL);
    const struct record *record = last_record(r);
    const struct history *h = &r->history;
    size_t size = comparison_apply(r, MODEL, record, &record->entry, r->again);
    compare(r, MESSAGE_MODEL_REPLY, history_data(h, record->command), record->command.size,
            history_data(h, record->reply), record->reply.size, size);
    struct request request;
    for (uint32_t i = 0; i < OWN_QUERIES && !comparison_is_over(r); i++)
        if (comparison_request(r, comparison_own_query(i), true, &request))
            model_query(r, &request);
}

void model_query(struct replicas *r, const struct request *request) {
    comparison_count(r, CASE_MODEL);
    size_t size = comparison_query(r, REFERENCE, request, r->reply);
    size_t model_size = comparison_query(r, MODEL, request, r->again);
    compare(r, MESSAGE_MODEL_QUERY_REPLY, request->bytes, request->size, r->reply, size,
            model_size);
}

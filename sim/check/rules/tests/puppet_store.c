/* puppet_store.c - the replies of a puppet that is a key-value store. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "puppet.h"

constexpr int REQUESTS_MAX = 1000;
constexpr int VALUES_MAX = 1000;
constexpr int VALUE_SIZE = 65;
constexpr int KEY_SIZE = 16;

static struct {
    uint64_t count, requests[REQUESTS_MAX + 1];
    char values[VALUES_MAX][VALUE_SIZE]; /* By number, with the padding that raftsim has added. */
} store;

void puppet_declare_store(struct host_impl *impl) {
    memset(&store, 0, sizeof store);
    impl->kv_types =
        HOST_KV_PUT | HOST_KV_GET | HOST_KV_DELETE | HOST_KV_COMPARE_AND_SET | HOST_KV_LOCAL_GET;
    snprintf(impl->kv_calls[0], sizeof impl->kv_calls[0], "%s", KV_CHECKSUM);
}

void puppet_note_request(const struct host_kv_request *request) {
    cr_assert_lt(store.count, REQUESTS_MAX);
    store.requests[++store.count] = request->id;
    if (request->value[0] == 'v')
        snprintf(store.values[strtoul(request->value + 1, nullptr, 10) % VALUES_MAX], VALUE_SIZE,
                 "%s", request->value);
}

bool puppet_answer(struct host *host, struct words *w) {
    const bool is_report = words_take(w, "report");
    if (!is_report && !words_take(w, "answer")) return false;
    uint64_t request = store.count, number = 1;
    words_take_number(w, "", &request);
    char key[KEY_SIZE];
    words_take_number(w, "k", &number);
    snprintf(key, sizeof key, "%s%lu", words_take(w, "garbage") ? "?" : "k", number);
    const bool has_key = !words_take(w, "progress");

    struct host_kv_result r = {.outcome = HOST_OK};
    if (!words_take(w, "absent") && words_take_number(w, "v", &number))
        r.value = store.values[number % VALUES_MAX];
    words_take_number(w, "@", &r.revision);
    if (words_take(w, "of")) r.store_revision = words_number(w, "");
    r.is_mismatch = words_take(w, "mismatch");
    if (words_take(w, "refused")) r.outcome = HOST_REFUSED;
    if (words_take(w, "unknown")) r.outcome = HOST_UNKNOWN;
    if (words_take(w, "hash")) r.value = words_any(w);
    r.value_size = r.value != nullptr ? strlen(r.value) : 0;

    const struct host_kv_event event = {has_key ? key : nullptr, r.value, r.value_size, r.revision};
    if (is_report) host->kv_event(host, store.requests[request], &event);
    else host->kv_reply(host, store.requests[request], &r);
    return true;
}

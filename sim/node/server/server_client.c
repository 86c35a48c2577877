#include "server_client.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/common/panic_text.h"
#include "base/common/parse.h"
#include "base/common/result_counts.h"
#include "key_value/history/kv_operation.h"

struct client_request {
    uint32_t operation; /* 0: it has been answered. */
    uint64_t id, asked_us;
    uint64_t revision, store_revision;
    char name[HOST_OPTION_NAME_SIZE];
};

static struct client_request *request_at(struct server_client *c, uint64_t number) {
    return sparse_array_at(&c->requests, (uint32_t)number, sizeof(struct client_request));
}

static uint32_t count_open(struct server_client *c, uint32_t operations) {
    uint32_t count = 0;
    for (uint64_t number = c->expired_number + 1; number <= c->last_number; number++)
        count += (request_at(c, number)->operation & operations) != 0;
    return count;
}

static bool begin(struct server_client *c, uint32_t operation, const char *name, uint64_t id,
                  struct text *out) {
    constexpr int OPEN_MAX = 32;
    if (count_open(c, UINT32_MAX) == OPEN_MAX) return false;
    struct client_request *r = request_at(c, ++c->last_number);
    *r = (struct client_request){operation, id, .asked_us = c->host->now_us};
    stpcpy(r->name, operation == HOST_KV_CALL ? name : description_operation_name(operation));
    text_add(out, "%" PRIu64 " %s", c->last_number, r->name);
    return true;
}

void server_client_request(struct server_client *c, const struct host_kv_request *request,
                           struct text *out) {
    if (!c->is_ready || !begin(c, request->type, request->key, request->id, out)) {
        const struct host_kv_result refusal = {
            HOST_REFUSED,
            .error = c->is_ready ? "the client has too many open requests" : c->not_ready_reason};
        c->host->kv_reply(c->host, request->id, &refusal);
        return;
    }
    if (request->type != HOST_KV_CALL) text_add(out, " %s", request->key);
    if (request->type == HOST_KV_COMPARE_AND_SET)
        text_add(out, " %s", request->expected[0] != 0 ? request->expected : "-");
    text_add(out, "%s%s\n", request->value[0] != 0 ? " " : "", request->value);
}

/* The value is "NODE" or "NODE TERM". */
static bool take_leader(struct server_client *c, const char *value) {
    uint64_t leader = 0;
    const char *rest = value != nullptr ? parse_number(value, c->config->node_count, &leader) : "";
    c->term = 0;
    if (rest != nullptr && *rest == ' ') rest = parse_number(rest + 1, UINT64_MAX, &c->term);
    c->leader = rest != nullptr ? (uint32_t)leader : 0;
    return rest != nullptr && *rest == 0;
}

/* The value is "INDEX HASH". */
static void take_checksum(struct host_kv_result *result) {
    const char *rest = result->value != nullptr
                           ? parse_number(result->value, UINT64_MAX, &result->revision)
                           : nullptr;
    if (rest != nullptr && rest[0] == ' ' && rest[1] != 0) result->value = rest + 1;
    else
        *result =
            (struct host_kv_result){HOST_UNKNOWN, .error = "the answer lacks an index and a hash"};
}

/* The text is "REVISION" or "REVISION STORE-REVISION". */
static bool take_revisions(struct client_request *r, const char *text) {
    const char *rest = text != nullptr ? parse_number(text, UINT64_MAX, &r->revision) : nullptr;
    if (rest != nullptr && *rest == ' ')
        rest = parse_number(rest + 1, UINT64_MAX, &r->store_revision);
    return rest != nullptr && *rest == 0;
}

static bool finish(struct server_client *c, struct client_request *r,
                   struct host_kv_result result) {
    const uint32_t operation = r->operation;
    r->operation = 0;
    if (result.is_mismatch && operation != HOST_KV_COMPARE_AND_SET) return false;
    if (result.error != nullptr && strlen(result.error) >= KV_NOTE_SIZE) {
        snprintf(c->long_error, sizeof c->long_error, "%s fails: %s", r->name, result.error);
        c->host->log(c->host, c->long_error);
    }
    if (operation == CLIENT_READY || operation == CLIENT_LEADER)
        c->host->count_result(c->host, r->name, result.error);
    if (operation == CLIENT_LEADER) return take_leader(c, result.value);
    if (operation == CLIENT_READY) {
        c->is_ready |= result.outcome == HOST_OK;
        if (!c->is_ready)
            snprintf(c->not_ready_reason, sizeof c->not_ready_reason, "ready: %s", result.error);
        return true;
    }
    const bool is_checksum = (c->operations & CLIENT_CHECKSUM) && strcmp(r->name, KV_CHECKSUM) == 0;
    result.revision = r->revision;
    result.store_revision = r->store_revision;
    if (is_checksum && result.outcome == HOST_OK) take_checksum(&result);
    else if (!(operation & (HOST_KV_GET | HOST_KV_LOCAL_GET))) result.value = nullptr;
    if (result.value != nullptr) result.value_size = strlen(result.value);
    if (result.outcome != HOST_OK && c->leader != c->config->id) result.leader = c->leader;
    c->has_succeeded |= result.outcome == HOST_OK;
    c->awaits_success &= result.outcome != HOST_OK;
    c->host->kv_reply(c->host, r->id, &result);
    return true;
}

void server_client_poll(struct server_client *c, struct text *out) {
    constexpr int PATIENCE_ELECTIONS = 5;
    for (; c->expired_number < c->last_number; c->expired_number++) {
        struct client_request *r = request_at(c, c->expired_number + 1);
        if (r->operation == 0) continue;
        if (c->host->now_us - r->asked_us < PATIENCE_ELECTIONS * c->config->election_min_us) break;
        c->host->count_result(c->host, r->name, "the client has not answered");
        if (r->operation != CLIENT_LEADER) continue;
        r->operation = 0; /* Its answer would be outdated. */
        c->leader = 0;
    }
    const uint32_t query = c->operations & (c->is_ready ? CLIENT_LEADER : CLIENT_READY);
    if (query != 0 && count_open(c, query) == 0 && begin(c, query, nullptr, 0, out))
        text_add(out, "\n");
}

/* Sets `rest` to what follows the word, or to nullptr if nothing does. */
static bool starts_with(const char *text, const char *word, const char **rest) {
    const size_t length = strlen(word);
    if (strncmp(text, word, length) != 0 || (text[length] != 0 && text[length] != ' '))
        return false;
    *rest = text[length] != 0 ? text + length + 1 : nullptr;
    return true;
}

static void report_violation(struct server_client *c, uint64_t number, const char *text) {
    char reason[400];
    snprintf(reason, sizeof reason, "%s: %s",
             number != 0 ? request_at(c, number)->name : "outside of a request",
             text != nullptr ? text : "no reason is given");
    c->host->panic(c->host, KIND_CLIENT_ASSERTION, reason);
}

bool server_client_take_answer(struct server_client *c, const char *line) {
    struct host_kv_result result = {.outcome = HOST_OK};
    uint64_t number;
    const char *text = parse_number(line, c->last_number, &number), *assertion, *revisions;
    if (text == nullptr) return false;
    if (starts_with(text, " violation", &assertion)) {
        report_violation(c, number, assertion);
        return true;
    }
    const bool is_uncounted = starts_with(text, " unknown AssertionError:", &assertion);
    if (is_uncounted)
        c->host->count_result(c->host, RESULT_UNCOUNTED_ASSERTION,
                              assertion != nullptr ? assertion : "");
    if (number == 0) return is_uncounted;
    struct client_request *r = request_at(c, number);
    if (starts_with(text, " revision", &revisions)) return take_revisions(r, revisions);
    if (starts_with(text, " refused", &result.error)) result.outcome = HOST_REFUSED;
    else if (starts_with(text, " unknown", &result.error)) result.outcome = HOST_UNKNOWN;
    else if (strcmp(text, " mismatch") == 0) result.is_mismatch = true;
    else if (!starts_with(text, " ok", &result.value)) return false;
    if (result.outcome != HOST_OK && result.error == nullptr) result.error = text + 1;
    return r->operation == 0 || finish(c, r, result);
}

/* request.h - a command or a query: how it is drawn, and how scenarios and traces write it.
 *
 * In that notation \xNN stands for a byte, and any other character for itself. */
#ifndef REQUEST_H
#define REQUEST_H

#include "raftsim/machine.h"

constexpr int REQUEST_SIZE_MAX = MACHINE_TEXT_MAX - 1;
constexpr int REQUEST_NOTATION_SIZE = 4 * REQUEST_SIZE_MAX + 1;

struct request {
    size_t size;
    char bytes[MACHINE_TEXT_MAX]; /* Followed by a NUL. */
};

/* The random source of one operation. It knows no earlier commands until `recall` is set. */
struct request_random {
    struct machine_dice random_source; /* First, because its functions receive this member. */
    uint64_t state;                    /* 0: every number is 0. */
    bool has_recalled;                 /* draw() has asked for an earlier command. */
    bool (*recall)(const void *context, uint32_t age, struct machine_exchange *out);
    const void *context;
};
/* `seed` is the setting node-seed; 0 gives the simplest request. */
struct request_random request_random(uint32_t seed, uint64_t operation, bool is_query);

/* Returns the size that the machine reports. If that is above REQUEST_SIZE_MAX, `out` is empty. */
size_t request_draw(const struct machine_impl *impl, struct machine_dice *random_source,
                    bool is_query, struct request *out);

void request_print(const struct request *request, char text[REQUEST_NOTATION_SIZE]);
/* False: the text has more than REQUEST_SIZE_MAX bytes, and `out` has only those. */
[[nodiscard]] bool request_parse(const char *text, struct request *out);
/* True if the two texts stand for the same bytes. */
bool request_notations_agree(const char *a, size_t a_size, const char *b, size_t b_size);

#endif

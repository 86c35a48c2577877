/* bank.c - a bank as a state machine for the simulator raftsim.
 *
 *     transfer a b 30   the new balance of a; refused, if a has less
 *     balance a         a query
 *     audit             the sum of all accounts and the number of transfers, for a query
 *
 * A transfer changes two accounts in one command: the sum of all accounts stays. raftsim/machine.h
 * explains the interface. */
#include "raftsim/machine.h"

#include <stdio.h>
#include <string.h>

enum { ACCOUNTS = 4, DEPOSIT = 100 };

/* All that a client must get again when it repeats its last command. */
struct receipt {
    uint64_t serial;
    int64_t balance; /* -1: refused. */
};

/* A plain value: the bytes of a snapshot are those of the structure. */
struct bank {
    int64_t balances[ACCOUNTS];
    uint64_t transfers; /* So many were not refused. */
    struct receipt receipts[MACHINE_CLIENTS_MAX];
};

static void start(void *machine) {
    struct bank *b = machine;
    for (int i = 0; i < ACCOUNTS; i++) b->balances[i] = DEPOSIT;
}

static bool is_account(char name) { return name >= 'a' && name < 'a' + ACCOUNTS; }

/* The new balance of the source; -1: refused. */
static int64_t transfer(struct bank *b, const char *line) {
    char source, target;
    unsigned amount;
    if (sscanf(line, "transfer %c %c %9u", &source, &target, &amount) != 3) return -1;
    if (!is_account(source) || !is_account(target)) return -1;
    if (b->balances[source - 'a'] < amount) return -1;
    b->balances[source - 'a'] -= amount;
    b->balances[target - 'a'] += amount;
    b->transfers++;
    return b->balances[source - 'a'];
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    struct bank *b = machine;
    struct receipt *receipt = &b->receipts[c->client];
    bool is_again = c->client != 0 && c->serial == receipt->serial;
    int64_t balance = is_again ? receipt->balance : transfer(b, c->text);
    if (c->client != 0) *receipt = (struct receipt){c->serial, balance};
    if (balance < 0) return (size_t)snprintf(reply, max, "refused");
    return (size_t)snprintf(reply, max, "%lld", (long long)balance);
}

static int64_t sum_of(const struct bank *b) {
    int64_t sum = 0;
    for (int i = 0; i < ACCOUNTS; i++) sum += b->balances[i];
    return sum;
}

static size_t query(void *machine, const char *text, char *reply, size_t max) {
    const struct bank *b = machine;
    char name;
    if (sscanf(text, "balance %c", &name) == 1 && is_account(name))
        return (size_t)snprintf(reply, max, "%lld", (long long)b->balances[name - 'a']);
    return (size_t)snprintf(reply, max, "%lld in all, %llu transfers", (long long)sum_of(b),
                            (unsigned long long)b->transfers);
}

static size_t save(void *machine, void *bytes, size_t max) {
    if (sizeof(struct bank) <= max) memcpy(bytes, machine, sizeof(struct bank));
    return sizeof(struct bank);
}

static bool load(void *machine, const void *bytes, size_t size) {
    if (size != sizeof(struct bank)) return false;
    memcpy(machine, bytes, size);
    return true;
}

static size_t invariant(void *machine, char *text, size_t max) {
    const struct bank *b = machine;
    int64_t sum = sum_of(b);
    if (sum == ACCOUNTS * DEPOSIT) return 0;
    return (size_t)snprintf(text, max, "the accounts hold %lld in all, not %d", (long long)sum,
                            ACCOUNTS * DEPOSIT);
}

static size_t describe(void *machine, char *text, size_t max) {
    const struct bank *b = machine;
    size_t size = 0;
    for (int i = 0; i < ACCOUNTS && size < max; i++)
        size += (size_t)snprintf(text + size, max - size, "%c=%lld ", 'a' + i,
                                 (long long)b->balances[i]);
    if (size >= max) return size;
    return size + (size_t)snprintf(text + size, max - size, "transfers=%llu",
                                   (unsigned long long)b->transfers);
}

static void draw(struct machine_dice *random_source, bool is_query, char *text, size_t max) {
    char source = (char)('a' + machine_roll(random_source, ACCOUNTS));
    if (!is_query) {
        char target =
            (char)('a' +
                   (source - 'a' + 1 + (char)machine_roll(random_source, ACCOUNTS - 1)) % ACCOUNTS);
        snprintf(text, max, "transfer %c %c %u", source, target,
                 1 + machine_roll(random_source, 60));
    } else if (machine_roll(random_source, 2) == 0) {
        snprintf(text, max, "balance %c", source);
    } else {
        snprintf(text, max, "audit");
    }
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_HAS_RETRIES,
    .size = sizeof(struct bank),
    .start = start,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
    .invariant = invariant,
    .describe = describe,
};

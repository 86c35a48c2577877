/* test_client.c - clients with a session perform one operation after the other, and repeat each
 * until it is answered (D 6.3). The nodes are actors that accept, refuse, crash or do not answer.
 */
#include <criterion/criterion.h>
#include <stdio.h>

#include "cluster/workload/client.h"
#include "node/catalog/nodes.h"
#include "world_fixture.h"

/* Begins a run with three nodes and one client with a session, which asks node 1 first. */
static void begin(void) {
    struct cluster_config config = quiet(3);
    config.clients = 1;
    begin_run(config);
}

static const struct client *client(void) { return &world->clients[1]; }

/* Makes the client send a request, which node `id` must get. */
static const struct node_event *asks(node_id id, const char *expected) {
    char line[64];
    const char *told = ask_as(1);
    uint64_t command = command_of(1, client()->number);
    snprintf(line, sizeof line, "%u %s:%llu", id, expected, (unsigned long long)command);
    cr_assert_str_eq(told, line);
    return &scripts[id].event;
}

/* Makes the client send a command that overtakes another one, to node 1. */
static const struct node_event *asks_ahead(void) {
    cr_assert(ask_as(1)[0] == '1');
    return &scripts[1].event;
}

static void is_silent(void) { cr_assert_str_eq(ask_as(1), ""); }

/* Makes the node apply the request as its entry at `index`, and answer. */
static const struct step_record *
answers(node_id id, uint64_t index, const struct node_event *request, enum node_verdict verdict) {
    struct node_entry entry = {.term = 7, .type = request->u.propose.type};
    entry.command = request->u.propose.command;
    entry.session = request->u.propose.session;
    entry.serial = request->u.propose.serial;
    script_set_entry(&scripts[id], index, entry);
    script_set_verdicts(&scripts[id], verdict);
    order_apply(id, index, index);
    scripts[id].effects.answer_from = index;
    return poke(id);
}

/* Opens a session, which gets the number 11. */
static void open_session(void) {
    struct node_event request = *asks(1, "propose");
    cr_assert(request.u.propose.type == NODE_SESSION);
    cr_assert(request.u.propose.session == 0 && request.u.propose.serial == 0);
    cr_assert_str_eq(facts(answers(1, 11, &request, NODE_EXECUTED)), "step apply:11 answer:11");
    cr_assert(client()->session == 11 && world->counts[COVERAGE_SESSION_OPENED] == 1);
}

static bool same_request(const struct node_event *a, const struct node_event *b) {
    return a->type == b->type && a->u.propose.type == b->u.propose.type &&
           a->u.propose.command == b->u.propose.command &&
           a->u.propose.session == b->u.propose.session &&
           a->u.propose.serial == b->u.propose.serial;
}

/* Goal: a client performs one operation after the other. Method: it opens a session, and then
 * writes. It waits for each answer; serial numbers start at 1, and each operation has its own
 * number. */
Test(cluster, client_works_in_its_session) {
    begin();
    open_session();
    for (uint64_t serial = 1; serial <= 3; serial++) {
        struct node_event request = *asks(1, "propose");
        cr_assert(request.u.propose.type == NODE_COMMAND);
        cr_assert(request.u.propose.session == 11 && request.u.propose.serial == serial);
        cr_assert(client_of(request.u.propose.command) == 1);
        cr_assert(number_of(request.u.propose.command) == 1 + serial);
        is_silent(); /* The client waits. */
        answers(1, 11 + serial, &request, NODE_EXECUTED);
    }
    cr_assert(world->counts[COVERAGE_ACKNOWLEDGED] == 3 && world->counts[COVERAGE_RETRY] == 0);
}

/* Goal: a lost answer neither loses a command nor executes it twice. Method: the first node applies
 * the command and crashes before the answer, or does not answer. After its wait, the client sends
 * the same command to the next node, and then to the one after that, until it gets an answer. */
Test(cluster, client_asks_again_for_the_same) {
    begin();
    open_session();
    struct node_event first = *asks(1, "propose");
    script_set_entry(&scripts[1], 12,
                     (struct node_entry){.term = 7, .type = NODE_COMMAND, .command = 1});
    order_apply(1, 12, 12);
    scripts[1].effects.answer_from = 12;
    world->processes[1].crash_before = 2;
    cr_assert_str_eq(facts(poke(1)), "step apply:12 crash");
    run_for(RETRY_US - 1);
    is_silent();
    run_for(1);
    cr_assert(same_request(asks(2, "propose"), &first) && world->counts[COVERAGE_RETRY] == 1);
    run_for(RETRY_US);
    cr_assert(same_request(asks(3, "propose"), &first) && world->counts[COVERAGE_RETRY] == 2);
    answers(3, 13, &first, NODE_DUPLICATE);
    cr_assert(client()->wait == CLIENT_IDLE && client()->session == 11);
    cr_assert(asks(3, "propose")->u.propose.serial == 2);
    answers(2, 14, &first, NODE_EXECUTED); /* A late answer: the client waits for another one. */
    cr_assert(client()->wait == CLIENT_COMMAND);
}

/* Goal: a client whose session has expired opens a new one. Method: the verdict on its command is
 * "expired". The client gives the command up; serial numbers begin again in the new session. */
Test(cluster, client_opens_another_session) {
    begin();
    open_session();
    struct node_event request = *asks(1, "propose");
    answers(1, 12, &request, NODE_EXPIRED);
    cr_assert(client()->session == 0 && world->counts[COVERAGE_SESSION_EXPIRED] == 1);
    cr_assert(world->counts[COVERAGE_ACKNOWLEDGED] == 0);
    request = *asks(1, "propose");
    cr_assert(request.u.propose.type == NODE_SESSION && number_of(request.u.propose.command) == 3);
    answers(1, 13, &request, NODE_EXECUTED);
    request = *asks(1, "propose");
    cr_assert(request.u.propose.session == 13 && request.u.propose.serial == 1);
}

/* Goal: a client that fails starts without its old session. Method: CHOICE_CLIENT_FORGET while the
 * client is idle or waits. It opens another session, and ignores a late answer. */
Test(cluster, client_forgets) {
    for (uint32_t waits = 0; waits < 2; waits++) {
        begin();
        open_session();
        struct node_event lost = {0};
        if (waits != 0) lost = *asks(1, "propose");
        forced[CHOICE_CLIENT_FORGET] = 1;
        struct node_event request = *asks(1, "propose");
        forced[CHOICE_CLIENT_FORGET] = 0;
        cr_assert(request.u.propose.type == NODE_SESSION);
        if (waits != 0) answers(1, 12, &lost, NODE_EXECUTED);
        cr_assert(client()->session == 0 && client()->wait == CLIENT_SESSION);
        answers(1, 13, &request, NODE_EXECUTED);
        cr_assert(client()->session == 13);
    }
}

/* Goal: a client may have two commands in flight, of which the later one comes first. Method:
 * CHOICE_CLIENT_AHEAD. The client proposes serial 2, then serial 1, and repeats serial 1 until it
 * is answered. If that command has expired, the session goes on with serial 3. */
Test(cluster, client_is_overtaken_by_its_next_command) {
    begin();
    open_session();
    forced[CHOICE_CLIENT_AHEAD] = 1;
    struct node_event later = *asks_ahead();
    forced[CHOICE_CLIENT_AHEAD] = 0;
    cr_assert(later.u.propose.session == 11 && later.u.propose.serial == 2);
    struct node_event earlier = *asks(1, "propose");
    cr_assert(earlier.u.propose.session == 11 && earlier.u.propose.serial == 1);
    cr_assert(earlier.u.propose.command == later.u.propose.command + 1);
    answers(1, 12, &later, NODE_EXECUTED);
    is_silent(); /* The client waits for the other answer. */
    run_for(RETRY_US);
    cr_assert(same_request(asks(2, "propose"), &earlier));
    answers(2, 13, &earlier, NODE_EXPIRED);
    cr_assert(client()->session == 11);
    cr_assert(asks(2, "propose")->u.propose.serial == 3);
}

static void end_read(node_id id, uint64_t handle, bool is_served, bool is_lease) {
    scripts[id].effects.read_count = 1;
    scripts[id].effects.reads[0] = (struct node_read){handle, is_served, is_lease};
}

/* Goal: facts show the beginning of a read, and its end with the last applied index. Method: reads
 * that end within the step or later, at a leader or not, by a lease or not; the facts and counters.
 */
Test(cluster, reads_are_told) {
    for (uint32_t bits = 0; bits < 8; bits++) {
        bool is_late = bits & 1, leads = bits & 2, is_lease = bits & 4;
        begin();
        open_session();
        forced[CHOICE_CLIENT_READ] = 1;
        scripts[1].view.role = leads ? NODE_LEADER : NODE_FOLLOWER;
        uint64_t handle = command_of(1, 2);
        if (!is_late) end_read(1, handle, true, is_lease);
        if (!is_late) order_apply(1, 12, 13);
        asks(1, "read");
        const struct step_record *record = &world->record;
        cr_assert(record->facts[0].type == FACT_READ && record->facts[0].u.read.handle == handle);
        cr_assert(record->facts[0].node == 0 && record->facts[1].type == FACT_STEP);
        if (is_late) {
            is_silent();
            end_read(1, handle, true, is_lease);
            order_apply(1, 12, 13);
            cr_assert_str_eq(facts(poke(1)), "step apply:12 apply:13 serve:13");
        }
        const struct fact *serve = &record->facts[record->fact_count - 1];
        cr_assert(serve->type == FACT_SERVE && serve->node == 1);
        cr_assert(serve->u.read.handle == handle && serve->u.read.index == 13);
        cr_assert(world->counts[COVERAGE_READ_SERVED] == 1);
        cr_assert(world->counts[COVERAGE_READ_LEASE] == is_lease);
        cr_assert(world->counts[COVERAGE_READ_FOLLOWER] == !leads);
        asks(1, "read"); /* The next read. */
    }
}

/* Goal: a read that fails is given up. Method: it is refused or never answered. The next read has
 * another handle, and the client ignores a late end of the first one. */
Test(cluster, reads_are_given_up) {
    begin();
    open_session();
    forced[CHOICE_CLIENT_READ] = 1;
    uint64_t first = asks(1, "read")->u.read;
    scripts[1].view.leader = 3;
    end_read(1, first, false, false);
    cr_assert_str_eq(facts(poke(1)), "step");
    cr_assert(world->counts[COVERAGE_READ_REFUSED] == 1);
    uint64_t second = asks(3, "read")->u.read;
    cr_assert(second != first);
    run_for(RETRY_US);
    uint64_t third = asks(1, "read")->u.read;
    cr_assert(third != second && world->counts[COVERAGE_RETRY] == 1);
    end_read(3, second, true, false);
    poke(3);
    cr_assert(client()->wait == CLIENT_READ && world->counts[COVERAGE_READ_SERVED] == 1);
}

/* Goal: the only client of a node without sessions repeats its read. Method: the fault is chosen
 * before the read, while it is pending, and after it has ended. */
Test(cluster, read_is_repeated_without_sessions) {
    static struct node_impl plain;
    plain = *world->impl;
    plain.supports = NODE_HAS_READS | NODE_REPEATS_READS;
    world->impl = &plain;
    begin();
    forced[CHOICE_CLIENT_READ] = forced[CHOICE_REPEAT] = 1;
    fault_now();
    cr_assert(heard_count == 0);
    cr_assert_str_eq(ask_client(1), "read:1");
    heard_count = 0;
    fault_now();
    cr_assert(heard_count == 1 && heard[0].type == NODE_READ && heard[0].value == 1);
    end_read(1, 1, true, false);
    poke(1);
    fault_now();
    cr_assert(world->counts[COVERAGE_READ_REPEATED] == 1);
}

/* Goal: clients find the leader, whatever other nodes answer. Method: two nodes always name each
 * other, or themselves, as the leader. The client still asks the third node, and then stays with
 * it. */
Test(cluster, client_is_not_sent_in_circles) {
    for (node_id named = 1; named <= 2; named++) {
        begin();
        uint32_t asked_of[4] = {0};
        for (uint32_t i = 0; i < 12; i++) {
            for (node_id id = 1; id <= 2; id++) {
                scripts[id].effects.refused = true;
                scripts[id].effects.leader = (node_id)(named == 1 ? 3 - id : id);
            }
            run_for(RETRY_US);
            char target = ask_as(1)[0];
            if (target != 0) asked_of[target - '0']++;
            if (target == '3') break;
        }
        cr_assert(asked_of[3] == 1 && asked_of[1] >= 1 && asked_of[2] >= 1, "%u", named);
        run_for(RETRY_US - 1);
        is_silent(); /* The client waits for node 3. */
    }
}

static uint64_t next_occasion(uint32_t number) {
    for (uint32_t i = 0; i < world->queue.count; i++) {
        struct event e = queue_at(&world->queue, i);
        if (e.key == event_key(EVENT_CLIENT, 0) && e.item == number) return e.due_us;
    }
    cr_assert(false);
    return 0;
}

/* Goal: clients ask rarely when there is no leader. Method: a refusal without a leader, a refusal
 * that names one, and no refusal. Only after the first one, the next event of the client is late.
 */
Test(cluster, lost_client_takes_its_time) {
    for (uint32_t variant = 0; variant < 3; variant++) {
        begin();
        scripts[1].effects.refused = variant < 2;
        scripts[1].effects.leader = variant == 1 ? 3 : 0;
        asks(1, "propose");
        uint64_t delay_us = next_occasion(1) - world->clock_us;
        cr_assert((delay_us > world->config.client_us * UINT64_C(2)) == (variant == 0), "%u",
                  variant);
    }
}

/* Goal: client 0 leaves a leader that does not answer. Method: the client proposes for a while,
 * with or without an answer in between. */
Test(cluster, client_0_moves_on) {
    for (uint32_t is_answered = 0; is_answered < 2; is_answered++) {
        begin();
        cr_assert(ask_as(0)[0] == '1');
        run_for(RETRY_US / 2);
        cr_assert(ask_as(0)[0] == '1');
        struct node_event request = scripts[1].event;
        if (is_answered) answers(1, 12, &request, NODE_EXECUTED);
        run_for(RETRY_US / 2);
        cr_assert(ask_as(0)[0] == (is_answered ? '1' : '2'), "%u", is_answered);
    }
}

/* Goal: CHOICE_CLIENT_STAY makes a client ask the same node again. Method: that node refuses and
 * names another one, is down, ends a read unserved, or does not answer for long. The client asks it
 * again if that is chosen, otherwise the next node. */
Test(cluster, client_stays_with_the_leader_it_knows) {
    enum { REFUSES, IS_DOWN, FAILS_READ, IS_SILENT, WAYS };
    for (uint32_t way = REFUSES; way < WAYS; way++)
        for (uint32_t stays = 0; stays < 2; stays++) {
            begin();
            open_session();
            forced[CHOICE_CLIENT_STAY] = stays;
            forced[CHOICE_CLIENT_READ] = way == FAILS_READ;
            scripts[1].effects.refused = way == REFUSES;
            scripts[1].effects.leader = 3;
            scripts[1].view.leader = 3;
            if (way == FAILS_READ) end_read(1, command_of(1, 2), false, false);
            if (way == IS_DOWN) crash_now(1);
            cr_assert(ask_as(1)[0] == (way == IS_DOWN ? '\0' : '1'));
            cr_assert(asked[CHOICE_CLIENT_STAY] == (way != IS_SILENT));
            run_for(RETRY_US);
            char next = way == REFUSES || way == FAILS_READ ? '3' : '2';
            cr_assert(ask_as(1)[0] == (stays ? '1' : next), "%u, %u", way, stays);
        }
}

/* Goal: in the calm phase client 0 proposes again while nothing can be committed without another
 * entry (5.4.2), although its own write was answered. Method: the last entry of the leader is of an
 * earlier term or of its own; there is no leader; or the leader is the node outside whose disk
 * hangs, and clients reach it or not. The other client sends nothing. */
Test(cluster, calm_client_0_proposes_while_it_is_needed) {
    enum { OLD_ENTRY, OWN_ENTRY, NO_LEADER, OUTSIDE, UNREACHED, WAYS };
    for (uint32_t way = OLD_ENTRY; way < WAYS; way++) {
        begin();
        cluster_begin_liveness(world);
        for (uint32_t i = 0; i < 2; i++) {
            world->clients[i].leader = 2;
            world->clients[i].has_written = world->clients[i].has_read = true;
        }
        if (way >= OUTSIDE) world->live_quorum &= ~node_bit(2);
        if (way == UNREACHED) world->reach &= ~node_bit(2);
        struct node_view *v = &world->processes[2].view;
        v->role = way == NO_LEADER ? NODE_CANDIDATE : NODE_LEADER;
        v->term = 5;
        v->last_term = way == OWN_ENTRY || way == OUTSIDE ? 5 : 4;
        bool is_needed = way == OLD_ENTRY || way == OUTSIDE;
        cr_assert_str_eq(ask_as(1), "");
        cr_assert_str_eq(ask_as(0), is_needed ? "2 propose:1" : "", "%u", way);
        cr_assert(world->counts[COVERAGE_UNHEARD] == 0, "nobody asks in vain");
    }
}

/* Goal: in the calm phase each client performs one write and one read. Method: the client first
 * finishes the operation that it waits for. After a write and a read it sends nothing more. */
Test(cluster, calm_client_writes_and_reads) {
    begin();
    world->clients[0].has_written = true;
    cluster_begin_liveness(world);
    open_session();
    cr_assert(!client_all_are_done(world));
    struct node_event request = *asks(1, "propose");
    answers(1, 12, &request, NODE_EXECUTED);
    cr_assert(client()->has_written && !client_all_are_done(world));
    end_read(1, asks(1, "read")->u.read, true, false);
    poke(1);
    cr_assert(client()->has_read && client_all_are_done(world));
    is_silent();
}

/* Goal: in the calm phase a client waits as long as an election may take. Method: a configuration
 * in which the time until a retry is shorter than that. */
Test(cluster, calm_client_is_patient) {
    begin();
    world->clients[0].has_written = true;
    cluster_begin_liveness(world);
    asks(1, "propose");
    run_for(QUIET_US);
    is_silent();
    run_for(QUIET_US);
    asks(2, "propose");
}

/* Goal: an implementation gets no requests that it does not support. Method: naive nodes in a
 * configuration with clients and an operator. Only client 0 is active. */
Test(cluster, unsupported_requests_are_not_made) {
    struct cluster *naive = cluster_new(&node_naive);
    cr_assert(naive != NULL);
    struct cluster_config config = quiet(3);
    config.clients = 2;
    config.operator_us = 1000;
    struct choices choices;
    choices_bytes(&choices, NULL, 0);
    cluster_reset(naive, &config, &choices);
    uint32_t clients = 0;
    for (uint32_t i = 0; i < naive->queue.count; i++) {
        cr_assert(event_type(queue_at(&naive->queue, i)) != EVENT_OPERATOR);
        clients += event_type(queue_at(&naive->queue, i)) == EVENT_CLIENT;
    }
    cr_assert(clients == 1);
    cluster_free(naive);
}

/* Goal: clients begin one after the other. Method: the first events of each client, for each number
 * of clients. */
Test(cluster, clients_come_one_by_one) {
    for (uint32_t n = 0; n <= CONFIG_CLIENTS_MAX; n++) {
        struct cluster_config config = quiet(3);
        config.clients = n;
        begin_run(config);
        uint64_t due[CONFIG_CLIENTS_MAX + 1] = {0};
        for (uint32_t i = 0; i < world->queue.count; i++) {
            struct event event = queue_at(&world->queue, i);
            if (event_type(event) != EVENT_CLIENT) continue;
            cr_assert(event.item <= n && due[event.item] == 0);
            due[event.item] = event.due_us;
        }
        for (uint32_t i = 0; i <= n; i++)
            for (uint32_t k = 0; k < i; k++) cr_assert(due[i] > due[k] && due[k] > 0);
    }
}

/* Goal: reads are tested without sessions, too. Method: client 0, which has none, alone and beside a
 * client with a session, when all clients that may read do. */
Test(cluster, client_without_session_reads) {
    for (uint32_t clients = 0; clients <= 1; clients++) {
        struct cluster_config config = quiet(3);
        config.clients = clients;
        begin_run(config);
        forced[CHOICE_CLIENT_READ] = 1;
        cr_assert_str_eq(ask_client(1), clients == 0 ? "read:1" : "propose:1");
    }
}

/* Goal: all clients pause together. Method: it is the turn of client 0, and the choice makes the
 * pause: until its end no node gets a request, and then all clients ask again. */
Test(cluster, clients_pause_together) {
    enum { PAUSE_US = 1000000 };
    struct cluster_config config = quiet(3);
    config.clients = 3;
    config.client_us = 1000;
    config.pause_us_max = PAUSE_US + 1;
    begin_run(config);
    run_for(10000);
    cr_assert(heard_count > 0);
    forced[CHOICE_CLIENT_PAUSE] = 1;
    forced[CHOICE_CLIENT_PAUSE_TIME] = PAUSE_US;
    while (world->counts[COVERAGE_CLIENTS_PAUSE] == 0) cluster_step(world);
    forced[CHOICE_CLIENT_PAUSE] = 0;
    heard_count = 0;
    run_for(PAUSE_US - 1);
    cr_assert(heard_count == 0);
    run_for(RETRY_US + 10000);
    node_set clients = 0;
    for (uint32_t i = 0; i < heard_count; i++)
        clients |= node_bit((node_id)client_of(heard[i].value));
    cr_assert(clients == 15, "%llx", (unsigned long long)clients);
}

// lost_writes.cpp - four ways in which NuRaft loses a committed write. It uses only NuRaft:
//
//     c++ -std=c++23 -IPREFIX/include lost_writes.cpp PREFIX/lib/libnuraft.a -pthread -o lost_writes
//     ./lost_writes stale-match | empty-log-vote | two-removals | old-term
//
// Exit status: 1 if the write is lost, 0 if not, 2 if an earlier step does not happen.
#include "cluster.hpp"

#include <iostream>

namespace {

// The servers' threads are still running, so the process ends without destructors.
[[noreturn]] void finish(int status, const std::string &text) {
    std::cout << text << '\n' << std::flush;
    std::_Exit(status);
}

// Lets a new leader commit a second write, and looks for the first one in its state machine.
[[noreturn]] void look_for_write(Cluster &c, int leader) {
    if (!c.write(leader, {"x=2"})) finish(2, "x=2 was not committed");
    for (const auto &[id, node] : c.nodes)
        std::cout << 'n' << id << " has applied:" << node.commands->applied().substr(0, 40) << '\n';
    if (c.nodes[leader].commands->applied().find("x=1") != std::string::npos)
        finish(0, "not reproduced");
    finish(1, "reproduced: x=1 was committed, and is lost");
}

// become_leader() keeps the match indexes of the node's earlier term. The parameters are the defaults,
// but for a short wait of the client.
[[noreturn]] void stale_match() {
    raft_params params;
    params.client_req_timeout_ = 300;
    Cluster &c = *new Cluster(5, params);
    c.elect(1);

    c.connected = {1, 2}; // n1 learns that n2 matches up to index 4.
    c.write(1, {"a=1", "a=2", "a=3"});
    c.replicate(1);

    c.connected = {3, 4, 5}; // The first entry of n3 replaces those of n1, but not those of n2.
    c.elect(3);
    c.connected = {1, 3, 4, 5};
    c.replicate(3);

    c.connected = {1, 4, 5};
    c.elect(1);
    c.connected = {1, 4}; // n1 counts n2 as the third copy of index 4.
    if (!c.write(1, {"x=1"})) finish(0, "not reproduced: two of five nodes do not commit x=1");

    c.connected = {2, 3, 5};
    c.elect(5);
    look_for_write(c, 5);
}

// handle_vote_req() takes the term of the last entry from last_entry(), which is 0 if a snapshot
// covers the whole log.
[[noreturn]] void empty_log_vote() {
    raft_params params;
    params.reserved_log_items_ = 0;
    Cluster &c = *new Cluster(3, params);
    c.elect(1);

    c.connected = {1, 2};
    if (!c.write(1, {"x=1"})) finish(2, "x=1 was not committed");
    raft_server &voter = *c.nodes[2].raft;
    c.run_until([&] { return voter.get_committed_log_idx() == 2; });
    voter.create_snapshot();

    c.connected = {2, 3}; // n3 lacks x=1, but gets the vote of n2.
    const raft_server &candidate = *c.nodes[3].raft;
    c.run_until([&] { return candidate.is_leader() || candidate.get_term() > 3; }, 3);
    if (!candidate.is_leader()) finish(0, "not reproduced: n2 does not vote for n3");

    c.connected = {1, 3};
    look_for_write(c, 3);
}

// A follower uses a configuration only once it knows of its commit, but the leader counts a server
// out as soon as it appends the removal. The parameters are the defaults.
[[noreturn]] void two_removals() {
    Cluster &c = *new Cluster(3, raft_params());
    c.elect(1);
    raft_server &leader = *c.nodes[1].raft;

    c.connected = {1, 3}; // n3 stores the removal of n2, but does not learn of its commit.
    c.run_until([&] { return leader.remove_srv(2)->get_accepted(); });
    c.run_until([&] { return leader.get_target_committed_log_idx() == 2; });

    c.connected = {1};
    c.run_until([&] { return leader.remove_srv(3)->get_accepted(); });
    c.run_until([&] { return leader.get_last_log_idx() == 3; });
    if (!c.write(1, {"x=1"})) finish(0, "not reproduced: n1 does not commit x=1 alone");

    c.connected = {2, 3}; // These two are still a quorum of the first configuration.
    c.run_until([&] { return c.nodes[3].raft->is_leader(); }, 3);
    c.connected = {1, 2, 3};
    look_for_write(c, 3);
}

// get_expected_committed_log_idx() ignores the term of the entry (figure 8 of the Raft paper). The
// parameters are the defaults, but for a short wait of the client, which gets no acknowledgement.
[[noreturn]] void old_term() {
    raft_params params;
    params.client_req_timeout_ = 300;
    Cluster &c = *new Cluster(3, params);
    c.elect(1);
    const raft_server &n1 = *c.nodes[1].raft, &n2 = *c.nodes[2].raft;

    c.connected = {1};
    c.write(1, std::vector<std::string>(150, "x=1")); // More than one request holds.

    c.connected = {2, 3}; // The first entry of n2 reaches nobody.
    c.run_until([&] { return n2.is_leader(); }, 2);

    c.connected = {1, 3}; // n1 commits the first request's entries, which are of term 1.
    c.run_until([&] { return n1.is_leader() && n1.get_term() > n2.get_term(); }, 1);
    c.run_until([&] { return n1.get_peer_info(3).last_log_idx_ > 1; });
    if (n1.get_target_committed_log_idx() == 1) finish(0, "not reproduced: n1 commits nothing");

    c.connected = {2, 3};
    c.run_until([&] { return n2.is_leader() && n2.get_term() > n1.get_term(); }, 2);
    look_for_write(c, 2);
}

} // namespace

int main(int argc, char **argv) try {
    const std::string name = argc == 2 ? argv[1] : "";
    if (name == "stale-match") stale_match();
    if (name == "empty-log-vote") empty_log_vote();
    if (name == "two-removals") two_removals();
    if (name == "old-term") old_term();
    finish(2, "usage: lost_writes stale-match | empty-log-vote | two-removals | old-term");
} catch (const std::exception &error) {
    finish(2, error.what());
}

// cluster.hpp - NuRaft servers in one process, with real threads and real time, but without raftsim.
// The main thread carries the messages and fires the timers. A partition only delays messages.
#pragma once

#include <libnuraft/nuraft.hxx>
#include <libnuraft/raft_server_handler.hxx>

#include <future>
#include <list>
#include <map>
#include <set>

using namespace nuraft;
using Clock = std::chrono::steady_clock;
using Guard = std::lock_guard<std::recursive_mutex>;

inline std::recursive_mutex global_lock; // For all that this file defines.

inline ptr<log_entry> copy_of(const log_entry &e) {
    return cs_new<log_entry>(e.get_term(), buffer::clone(e.get_buf()), e.get_val_type());
}

// It does what the comments of log_store.hxx say. No server joins here, so none needs a pack.
struct MemoryLog : log_store {
    std::map<ulong, ptr<log_entry>> entries;
    ulong start = 1;

    ulong next_slot() const override {
        const Guard guard(global_lock);
        return start + entries.size();
    }
    ulong start_index() const override {
        const Guard guard(global_lock);
        return start;
    }
    ptr<log_entry> at(ulong index) const {
        const Guard guard(global_lock);
        const auto found = entries.find(index);
        return found != entries.end() ? copy_of(*found->second)
                                      : cs_new<log_entry>(0, buffer::alloc(8));
    }
    ptr<log_entry> last_entry() const override { return at(next_slot() - 1); }
    ptr<log_entry> entry_at(ulong index) override { return at(index); }
    ulong term_at(ulong index) override { return at(index)->get_term(); }
    ptr<std::vector<ptr<log_entry>>> log_entries(ulong from, ulong to) override {
        auto range = cs_new<std::vector<ptr<log_entry>>>();
        while (from < to) range->push_back(at(from++));
        return range;
    }
    ulong append(ptr<log_entry> &entry) override {
        const Guard guard(global_lock);
        write_at(next_slot(), entry);
        return next_slot() - 1;
    }
    void write_at(ulong index, ptr<log_entry> &entry) override {
        const Guard guard(global_lock);
        entries.erase(entries.lower_bound(index), entries.end());
        entries[index] = copy_of(*entry);
    }
    bool compact(ulong index) override {
        const Guard guard(global_lock);
        entries.erase(entries.begin(), entries.upper_bound(index));
        start = std::max(start, index + 1);
        return true;
    }
    bool flush() override { return true; }
    ptr<buffer> pack(ulong /*index*/, int32 /*count*/) override { std::abort(); }
    void apply_pack(ulong /*index*/, buffer & /*pack*/) override { std::abort(); }
};

// It lists the commands that it has applied. No snapshot is sent here.
struct Commands : state_machine {
    std::string list;
    ptr<snapshot> last;

    std::string applied() const {
        const Guard guard(global_lock);
        return list;
    }
    ptr<buffer> commit(const ulong /*index*/, buffer &data) override {
        const Guard guard(global_lock);
        list += " " + std::string(reinterpret_cast<char *>(data.data_begin()), data.size());
        return nullptr;
    }
    void create_snapshot(snapshot &s, async_result<bool>::handler_type &done) override {
        last = snapshot::deserialize(*s.serialize());
        bool result = true;
        ptr<std::exception> error;
        done(result, error);
    }
    bool apply_snapshot(snapshot & /*s*/) override { std::abort(); }
    ptr<snapshot> last_snapshot() override { return last; }
    ulong last_commit_index() override { return 0; }
};

// No server restarts, so nothing is saved.
struct Manager : state_mgr {
    int id, count;
    ptr<MemoryLog> log = cs_new<MemoryLog>();

    Manager(int id, int count) : id(id), count(count) {}
    ptr<cluster_config> load_config() override {
        auto config = cs_new<cluster_config>();
        for (int i = 1; i <= count; i++)
            config->get_servers().push_back(cs_new<srv_config>(i, std::to_string(i)));
        return config;
    }
    void save_config(const cluster_config & /*config*/) override {}
    void save_state(const srv_state & /*state*/) override {}
    ptr<srv_state> read_state() override { return nullptr; }
    ptr<log_store> load_log_store() override { return log; }
    int32 server_id() override { return id; }
    void system_exit(const int /*code*/) override { std::abort(); }
};

struct Timers : delayed_task_scheduler {
    std::map<ptr<delayed_task>, Clock::time_point> due;

    void schedule(ptr<delayed_task> &task, int32 ms) override {
        const Guard guard(global_lock);
        task->reset();
        due[task] = Clock::now() + std::chrono::milliseconds(ms);
    }
    void cancel_impl(ptr<delayed_task> &task) override {
        const Guard guard(global_lock);
        due.erase(task);
    }
    ptr<delayed_task> take_due(bool with_election) {
        const Guard guard(global_lock);
        for (const auto &[task, time] : due)
            if (time <= Clock::now() && (with_election || task->get_type() != election_timer))
                return due.extract(task).key();
        return nullptr;
    }
};

struct Call {
    ptr<req_msg> request;
    rpc_handler done;
};
inline std::list<Call> calls;

struct Network : rpc_client_factory {
    struct Client : rpc_client {
        void send(ptr<req_msg> &request, rpc_handler &done, uint64_t /*timeout*/) override {
            const Guard guard(global_lock);
            calls.push_back({request, done});
        }
        uint64_t get_id() const override { return reinterpret_cast<uintptr_t>(this); }
        bool is_abandoned() const override { return false; }
    };
    ptr<rpc_client> create_client(const std::string & /*endpoint*/) override {
        return cs_new<Client>();
    }
};

class Cluster : raft_server_handler {
  public:
    struct Node {
        ptr<Commands> commands = cs_new<Commands>();
        ptr<Timers> timers = cs_new<Timers>();
        ptr<raft_server> raft;
    };
    std::map<int, Node> nodes;
    std::set<int> connected; // Only these nodes reach each other.

    Cluster(int count, const raft_params &params) {
        for (int id = 1; id <= count; id++) {
            Node &n = nodes[id];
            n.raft =
                cs_new<raft_server>(new context(cs_new<Manager>(id, count), n.commands, nullptr,
                                                nullptr, cs_new<Network>(), n.timers, params));
            connected.insert(id);
        }
    }

    // Only the election timer of `candidate` fires. The others are late.
    template <class Condition> void run_until(Condition holds, int candidate = 0) {
        for (const auto limit = Clock::now() + std::chrono::seconds(20); !holds();) {
            if (Clock::now() > limit) throw std::runtime_error("a step has not happened in 20 s");
            for (auto &[id, node] : nodes)
                while (const auto task = node.timers->take_due(id == candidate)) task->execute();
            if (!deliver_one()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
    }

    // Returns once all connected nodes have the new leader's first entry.
    void elect(int id) {
        run_until([&] { return nodes[id].raft->is_leader(); }, id);
        replicate(id);
    }
    void replicate(int leader) {
        const raft_server &raft = *nodes[leader].raft;
        for (const int id : connected)
            run_until([&] {
                return id == leader ||
                       (raft.get_peer_info(id).last_log_idx_ == raft.get_last_log_idx() &&
                        nodes[id].raft->get_last_log_term() == raft.get_term());
            });
    }

    // Returns true if NuRaft reports the commands as committed.
    bool write(int leader, const std::vector<std::string> &commands) {
        std::vector<ptr<buffer>> data;
        for (const std::string &command : commands) {
            data.push_back(buffer::alloc(command.size()));
            command.copy(reinterpret_cast<char *>(data.back()->data_begin()), command.size());
        }
        auto call = std::async(std::launch::async,
                               [&] { return nodes[leader].raft->append_entries(data); });
        run_until([&] { return call.wait_for(Clock::duration(0)) == std::future_status::ready; });
        const auto result = call.get();
        return result->get_accepted() && result->get_result_code() == OK;
    }

  private:
    bool deliver_one() {
        std::unique_lock<std::recursive_mutex> guard(global_lock);
        const auto next = std::find_if(calls.begin(), calls.end(), [&](const Call &c) {
            return connected.count(c.request->get_src()) && connected.count(c.request->get_dst());
        });
        if (next == calls.end()) return false;
        const Call call = std::move(*next);
        calls.erase(next);
        guard.unlock();
        ptr<resp_msg> response =
            process_req(nodes[call.request->get_dst()].raft.get(), *call.request);
        ptr<rpc_exception> error;
        call.done(response, error);
        return true;
    }
};

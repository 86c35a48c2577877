// machine.hpp - NuRaft's state_machine: the state machine of the host, with snapshots in the store.
#pragma once

#include "options.hpp"
#include "store.hpp"

#include <map>

namespace adapter {

class Machine : public nuraft::state_machine {
  public:
    explicit Machine(ptr<Store> store) : store_(std::move(store)) {
        Reader in{store_->value(Store::SNAPSHOT)};
        if (in.rest.empty()) return;
        const auto snapshot = deserialize<nuraft::snapshot>(in.text());
        saved_index_ = snapshot->get_last_log_idx();
        states_[saved_index_] = in.text();
        Machine::apply_snapshot(*snapshot);
        store_->continue_from(*snapshot);
    }

    // The last configuration that was applied, or that came with a snapshot.
    const raftsim::Members &members() const { return members_; }
    const ptr<nuraft::snapshot> &received() const { return received_; }

    // NuRaft also counts replies after it has stepped down, and the checks cannot continue past such
    // a commit. An application can prevent it, so that the run reaches other bugs.
    void commit_only_if(std::function<bool()> may_commit) { may_commit_ = std::move(may_commit); }

    // ---- entries ----

    uint64_t adjust_commit_index(const adjust_commit_index_params &params) override {
        return may_commit_() ? params.expected_commit_index_ : params.current_commit_index_;
    }
    ptr<nuraft::buffer> commit(const uint64_t index, nuraft::buffer &command) override {
        if (delay_.count() != 0) std::this_thread::sleep_for(delay_);
        host().apply(index, bytes_of(command));
        applied_ = index;
        return nullptr;
    }
    void commit_config(const uint64_t index, ptr<nuraft::cluster_config> &config) override {
        members_ = members_of(*config);
        applied_ = index;
    }
    uint64_t last_commit_index() override { return applied_; }
    int64_t get_next_batch_size_hint_in_bytes() override { return batch_size_hint_; }

    // ---- snapshots ----

    // The state is captured at once, and saved by another thread.
    void create_snapshot(nuraft::snapshot &snapshot,
                         nuraft::async_result<bool>::handler_type &done) override {
        const bool is_current =
            applied_ == snapshot.get_last_log_idx(); // Unless one was installed.
        std::thread([this, is_current, done, snapshot = copy(snapshot), state = host().snapshot()] {
            if (is_current) {
                save(*snapshot, state);
                adopt(*snapshot);
            }
            bool result = is_current;
            ptr<std::exception> error;
            done(result, error);
        }).detach();
    }
    ptr<nuraft::snapshot> last_snapshot() override { return last_; }

    // The last object holds the state. The others stand for metadata, as in NuRaft's example.
    int read_logical_snp_obj(nuraft::snapshot &snapshot, void *& /*context*/, uint64_t object,
                             ptr<nuraft::buffer> &data, bool &is_last) override {
        const auto state = states_.find(snapshot.get_last_log_idx());
        if (state == states_.end()) return -1;
        is_last = object + 1 >= object_count_;
        data = buffer_of(is_last ? state->second : "metadata");
        return 0;
    }
    void save_logical_snp_obj(nuraft::snapshot &snapshot, uint64_t &object, nuraft::buffer &data,
                              bool /*is_first*/, bool is_last) override {
        object++;
        if (!is_last) return;
        save(snapshot, std::string(bytes_of(data)));
        received_ = copy(snapshot);
        store_->expect_snapshot(snapshot.get_last_log_idx(), snapshot.get_last_log_term());
    }
    bool apply_snapshot(nuraft::snapshot &snapshot) override {
        applied_ = snapshot.get_last_log_idx();
        host().restore(applied_, states_.at(applied_));
        members_ = members_of(*snapshot.get_last_config());
        adopt(snapshot);
        return true;
    }

  private:
    static ptr<nuraft::snapshot> copy(nuraft::snapshot &snapshot) {
        return nuraft::snapshot::deserialize(*snapshot.serialize());
    }

    // A snapshot of this node and one of the leader can finish in either order. The later index wins.
    void save(nuraft::snapshot &snapshot, const std::string &state) {
        const Guard guard(save_lock_);
        const uint64_t index = snapshot.get_last_log_idx();
        states_[index] = state;
        if (index < saved_index_) return;
        saved_index_ = index;
        store_->save(Store::SNAPSHOT, (Writer() << serialize(snapshot) << state).bytes);
    }
    void adopt(nuraft::snapshot &snapshot) {
        if (!last_ || last_->get_last_log_idx() <= snapshot.get_last_log_idx())
            last_ = copy(snapshot);
    }

    const uint64_t object_count_ = host().option("snapshot-objects");
    const int64_t batch_size_hint_ = option("batch-size-hint");
    const std::chrono::milliseconds delay_{option("apply-delay-ms")};
    ptr<Store> store_;
    std::function<bool()> may_commit_ = [] { return true; };
    uint64_t applied_ = 0;
    raftsim::Members members_{};
    ptr<nuraft::snapshot> last_, received_;
    std::map<uint64_t, std::string> states_; // By index. A transfer may still read an earlier one.
    std::mutex save_lock_;
    uint64_t saved_index_ = 0;
};

} // namespace adapter

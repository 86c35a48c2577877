// store.hpp - all durable state of a node, in one journal: NuRaft's log_store, and three values.
// Each function of log_store does what its comment in log_store.hxx says, and no more.
#pragma once

#include "journal.hpp"

#include <array>
#include <deque>
#include <thread>

namespace adapter {

class Store : public nuraft::log_store {
  public:
    enum Key : uint8_t { STATE, CONFIG, SNAPSHOT, KEY_COUNT };

    Store() {
        journal_.open([this](Bytes record) { replay(record); });
        durable_ = last();
    }

    // ---- the values; each is empty until it is saved ----

    const std::string &value(Key key) const { return values_[key]; }
    void save(Key key, std::string value) {
        {
            const Guard guard(lock_);
            unwritten_ << SET << key << value;
            values_[key] = std::move(value);
        }
        flush();
    }

    // ---- the log, without a lock, for the node's status and its start ----

    uint64_t base() const { return base_; }
    uint64_t base_term() const { return base_term_; }
    uint64_t last() const { return base_ + entries_.size(); }
    const Record *find(uint64_t index) const {
        return index > base_ && index <= last() ? &entries_[index - base_ - 1] : nullptr;
    }

    // NuRaft does not pass the term to compact(), but raftsim needs it to identify the log.
    void expect_snapshot(uint64_t index, uint64_t term) { received_ = {index, term}; }

    // A crash can come after a received snapshot is saved, and before NuRaft has compacted the log
    // and saved the snapshot's configuration. NuRaft does neither when it starts.
    void continue_from(const nuraft::snapshot &snapshot) {
        const nuraft::cluster_config &config = *snapshot.get_last_config();
        if (values_[CONFIG].empty() ||
            deserialize<nuraft::cluster_config>(values_[CONFIG])->get_log_idx() <
                config.get_log_idx())
            save(CONFIG, serialize(config));
        const uint64_t index = snapshot.get_last_log_idx(), term = snapshot.get_last_log_term();
        if (index <= base_ || term_at(index) == term) return;
        unwritten_ << TRUNCATE << index << COMPACT << index << term;
        truncate(index);
        drop_through(index, term);
        flush();
    }

    // With parallel_log_appending_, a thread writes each batch, and then calls this function.
    void append_in_parallel(std::function<void()> on_durable) {
        on_durable_ = std::move(on_durable);
    }

    // ---- nuraft::log_store ----

    uint64_t next_slot() const override {
        const Guard guard(lock_);
        return last() + 1;
    }
    uint64_t start_index() const override { return base_ + 1; }
    uint64_t last_durable_index() override { return durable_; }

    ptr<nuraft::log_entry> last_entry() const override {
        const Guard guard(lock_);
        return entry_or_dummy(last());
    }
    ptr<nuraft::log_entry> entry_at(uint64_t index) override {
        const Guard guard(lock_);
        return index > last() ? nullptr : entry_or_dummy(index);
    }
    uint64_t term_at(uint64_t index) override {
        const Guard guard(lock_);
        const Record *record = find(index);
        return record != nullptr ? record->term : 0;
    }

    using Entries = std::vector<ptr<nuraft::log_entry>>;
    ptr<Entries> log_entries(uint64_t start, uint64_t end) override {
        return log_entries_ext(start, end, 0);
    }
    ptr<Entries> log_entries_ext(uint64_t start, uint64_t end, int64_t size_hint) override {
        const Guard guard(lock_);
        auto entries = cs_new<Entries>();
        int64_t size = 0;
        for (uint64_t index = start; index < end && (size_hint == 0 || size < size_hint); index++) {
            const Record *record = find(index);
            if (record == nullptr) return nullptr;
            entries->push_back(record->to_entry());
            size += static_cast<int64_t>(record->data.size());
        }
        return entries;
    }

    uint64_t append(ptr<nuraft::log_entry> &entry) override {
        const Guard guard(lock_);
        put(last() + 1, Record::of(*entry));
        return last();
    }
    void write_at(uint64_t index, ptr<nuraft::log_entry> &entry) override {
        const Guard guard(lock_);
        put(index, Record::of(*entry));
    }
    void end_of_append_batch(uint64_t /*start*/, uint64_t /*count*/) override {
        if (!on_durable_) {
            flush();
        } else if (!std::exchange(is_flush_queued_, true)) {
            std::thread([this] {
                flush();
                on_durable_();
            }).detach();
        }
    }

    ptr<nuraft::buffer> pack(uint64_t index, int32_t count) override {
        const Guard guard(lock_);
        Writer out;
        for (; count > 0 && find(index) != nullptr; count--) out << *find(index++);
        return buffer_of(out.bytes);
    }
    void apply_pack(uint64_t index, nuraft::buffer &pack) override {
        {
            const Guard guard(lock_);
            for (Reader in{bytes_of(pack)}; !in.rest.empty(); index++) {
                Record record = in.record();
                // A joining node that has restarted gets its entries again, and keeps the later ones.
                const Record *own = find(index);
                if (index > base_ && (own == nullptr || own->term != record.term))
                    put(index, std::move(record));
            }
        }
        flush();
    }

    bool compact(uint64_t index) override {
        {
            const Guard guard(lock_);
            if (index <= base_) return true;
            const uint64_t term = index == received_.first ? received_.second : find(index)->term;
            unwritten_ << COMPACT << index << term;
            drop_through(index, term);
        }
        return flush();
    }

    bool flush() override {
        const Guard disk_guard(disk_lock_);
        const bool rewrites = journal_.is_due_for_rewrite();
        Writer changes;
        {
            const Guard guard(lock_);
            std::swap(changes, unwritten_);
            if (rewrites) changes = encode_all();
            flushing_ = last();
            is_flush_queued_ = false;
        }
        if (rewrites) journal_.rewrite(changes.bytes);
        else if (!changes.bytes.empty()) journal_.append(changes.bytes);
        durable_ = flushing_;
        return true;
    }

  private:
    enum Change : uint8_t { SET, APPEND, TRUNCATE, COMPACT };

    ptr<nuraft::log_entry> entry_or_dummy(uint64_t index) const {
        const Record *record = find(index);
        return record != nullptr ? record->to_entry() : Record{}.to_entry();
    }

    void put(uint64_t index, Record record) {
        if (index <= base_) throw std::out_of_range("NuRaft overwrites a compacted entry");
        if (index > last() + 1) throw std::out_of_range("NuRaft leaves a gap in its log");
        if (index <= last()) unwritten_ << TRUNCATE << index;
        truncate(index);
        unwritten_ << APPEND << record;
        entries_.push_back(std::move(record));
    }
    void truncate(uint64_t from) {
        while (last() >= from) entries_.pop_back();
        durable_ = std::min(durable_, last());
        flushing_ = std::min(flushing_, last());
    }
    void drop_through(uint64_t index, uint64_t term) {
        for (; base_ < index && !entries_.empty(); base_++) entries_.pop_front();
        base_ = index;
        base_term_ = term;
    }

    Writer encode_all() const {
        Writer out;
        for (size_t key = 0; key < values_.size(); key++) out << SET << key << values_[key];
        out << COMPACT << base_ << base_term_;
        for (const Record &record : entries_) out << APPEND << record;
        return out;
    }
    void replay(Bytes changes) {
        for (Reader in{changes}; !in.rest.empty();) {
            const auto change = in.number<Change>();
            if (change == APPEND) {
                entries_.push_back(in.record());
                continue;
            }
            const uint64_t argument = in.number();
            if (change == SET) values_.at(argument) = in.text();
            else if (change == TRUNCATE) truncate(argument);
            else drop_through(argument, in.number());
        }
    }

    // disk_lock_ guards the journal, and is taken first. lock_ is never held during a sync. Threads
    // switch only where they lock or block, so a single word needs no lock.
    std::mutex disk_lock_;
    Journal journal_;
    mutable std::mutex lock_;
    std::array<std::string, KEY_COUNT> values_;
    std::deque<Record> entries_;
    uint64_t base_ = 0, base_term_ = 0;
    std::pair<uint64_t, uint64_t> received_; // The index and term of the last received snapshot.
    Writer unwritten_;
    uint64_t durable_ = 0, flushing_ = 0; // The log is durable up to here; it is about to be.
    std::function<void()> on_durable_;
    bool is_flush_queued_ = false;
};

// NuRaft's state_mgr: the term and vote, and the last committed configuration.
class StateManager : public nuraft::state_mgr {
  public:
    explicit StateManager(ptr<Store> store) : store_(std::move(store)) {}

    static bool is_founder() { return (host().config().voters >> host().config().id & 1) != 0; }

    // A node that waits to be added starts as a cluster of its own, as in NuRaft's examples.
    ptr<nuraft::cluster_config> load_config() override {
        const std::string &saved = store_->value(Store::CONFIG);
        if (!saved.empty()) return deserialize<nuraft::cluster_config>(saved);
        auto config = cs_new<nuraft::cluster_config>();
        const uint64_t servers = is_founder() ? host().config().voters : uint64_t{1} << server_id();
        for (int id = 1; id <= HOST_NODE_MAX; id++)
            if ((servers >> id & 1) != 0)
                config->get_servers().push_back(cs_new<nuraft::srv_config>(id, std::to_string(id)));
        return config;
    }
    void save_config(const nuraft::cluster_config &config) override {
        store_->save(Store::CONFIG, serialize(config));
    }
    ptr<nuraft::srv_state> read_state() override {
        const std::string &saved = store_->value(Store::STATE);
        return saved.empty() ? nullptr : deserialize<nuraft::srv_state>(saved);
    }
    void save_state(const nuraft::srv_state &state) override {
        store_->save(Store::STATE, serialize(state));
    }
    ptr<nuraft::log_store> load_log_store() override { return store_; }
    int32_t server_id() override { return static_cast<int32_t>(host().config().id); }

    // With N22, a node that cannot reach its peers asks for a restart. After any other code that can
    // occur here, NuRaft calls exit().
    void system_exit(const int code) override {
        if (code == nuraft::N22_unrecoverable_isolation) return host().exit();
        const std::string text = nuraft::raft_err_msg[-code];
        threaded_panic(("system_exit " + text.substr(0, text.find(':'))).c_str(), text.c_str());
    }

  private:
    ptr<Store> store_;
};

} // namespace adapter

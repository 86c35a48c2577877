// transport.hpp - what NuRaft's asio_service provides: connections and timers.
#pragma once

#include "codec.hpp"

namespace adapter {

using raftsim::threads::Message;

// ---- messages ----

inline const char *name_of(nuraft::msg_type request) {
    switch (request) {
    case nuraft::pre_vote_request: return "pre-vote";
    case nuraft::request_vote_request: return "vote";
    case nuraft::append_entries_request: return "append";
    case nuraft::install_snapshot_request: return "snapshot";
    case nuraft::join_cluster_request: return "join";
    case nuraft::sync_log_request: return "sync-log";
    case nuraft::leave_cluster_request: return "leave";
    case nuraft::reconnect_request: return "reconnect";
    case nuraft::custom_notification_request: return "notification";
    default: return "other";
    }
}

inline Message encode_request(nuraft::req_msg &m) {
    Writer out;
    out << m.get_term() << m.get_type() << m.get_src() << m.get_dst() << m.get_last_log_term()
        << m.get_last_log_idx() << m.get_commit_idx() << m.get_extra_flags();
    for (const auto &entry : m.log_entries()) out << Record::of(*entry);
    const bool is_append = m.get_type() == nuraft::append_entries_request;
    std::string label =
        host().label(name_of(m.get_type()), " term ", m.get_term(), is_append ? " prev " : " last ",
                     m.get_last_log_term(), '/', m.get_last_log_idx());
    if (is_append)
        label += host().label(" entries ", m.log_entries().size(), " commit ", m.get_commit_idx());
    return {std::move(out.bytes), std::move(label), std::nullopt};
}

inline ptr<nuraft::req_msg> decode_request(Bytes bytes) {
    Reader in{bytes};
    const uint64_t term = in.number();
    const auto type = in.number<nuraft::msg_type>();
    const auto source = in.number<int32_t>(), target = in.number<int32_t>();
    const uint64_t last_term = in.number(), last_index = in.number(), commit = in.number();
    auto m = cs_new<nuraft::req_msg>(term, type, source, target, last_term, last_index, commit);
    m->set_extra_flags(in.number());
    while (!in.rest.empty()) m->log_entries().push_back(in.record().to_entry());
    return m;
}

inline Message encode_response(const nuraft::resp_msg &m, nuraft::msg_type request) {
    Writer out;
    out << m.get_term() << m.get_type() << m.get_src() << m.get_dst() << m.get_next_idx()
        << static_cast<uint64_t>(m.get_accepted()) << m.get_next_batch_size_hint_in_bytes()
        << m.get_extra_flags();
    if (m.get_ctx()) out << bytes_of(*m.get_ctx());
    return {std::move(out.bytes),
            host().label(name_of(request), "-reply term ", m.get_term(),
                         m.get_accepted() ? " ok" : " refused", " next ", m.get_next_idx()),
            std::nullopt};
}

inline ptr<nuraft::resp_msg> decode_response(Bytes bytes) {
    Reader in{bytes};
    const uint64_t term = in.number();
    const auto type = in.number<nuraft::msg_type>();
    const auto source = in.number<int32_t>(), target = in.number<int32_t>();
    const uint64_t next = in.number();
    auto m = cs_new<nuraft::resp_msg>(term, type, source, target, next, in.number<bool>());
    m->set_next_batch_size_hint_in_bytes(in.number<int64_t>());
    m->set_extra_flags(in.number());
    if (!in.rest.empty()) m->set_ctx(buffer_of(in.text()));
    return m;
}

// ---- connections ----

// NuRaft sets no time limit on a request, and relies on TCP to report a broken connection. Here a
// connection breaks at a disconnect, or if a reply takes longer than the longest election timeout.
class Client : public nuraft::rpc_client {
  public:
    Client(uint32_t peer, uint64_t id)
        : connection_(peer, raftsim::Duration(host().config().election_max_us)), id_(id) {}

    void send(ptr<nuraft::req_msg> &request, nuraft::rpc_handler &done,
              uint64_t /*timeout_ms*/) override {
        connection_.start(encode_request(*request), [request, done](const auto &reply) {
            ptr<nuraft::resp_msg> response;
            ptr<nuraft::rpc_exception> error;
            if (reply) response = decode_response(*reply);
            else error = cs_new<nuraft::rpc_exception>("the connection has broken", request);
            done(response, error);
        });
    }
    uint64_t get_id() const override { return id_; }
    bool is_abandoned() const override { return connection_.is_broken(); }

  private:
    raftsim::threads::Connection connection_;
    uint64_t id_;
};

// The endpoint of a node is its id.
class ClientFactory : public nuraft::rpc_client_factory {
  public:
    ptr<nuraft::rpc_client> create_client(const std::string &endpoint) override {
        return cs_new<Client>(std::stoi(endpoint), ++count_);
    }

  private:
    uint64_t count_ = 0;
};

// ---- timers ----

class Scheduler : public nuraft::delayed_task_scheduler {
  public:
    void schedule(ptr<nuraft::delayed_task> &task, int32_t milliseconds) override {
        if (timer_of(*task) == nullptr)
            task->set_impl_context(new Timer,
                                   [](void *timer) { delete static_cast<Timer *>(timer); });
        task->reset();
        timer_of(*task)->set(std::chrono::milliseconds(milliseconds), [task] { task->execute(); });
    }

  private:
    using Timer = raftsim::threads::Timer;

    static Timer *timer_of(const nuraft::delayed_task &task) {
        return static_cast<Timer *>(task.get_impl_context());
    }
    void cancel_impl(ptr<nuraft::delayed_task> &task) override {
        if (timer_of(*task) != nullptr) timer_of(*task)->cancel();
    }
};

} // namespace adapter

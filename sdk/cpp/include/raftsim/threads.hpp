// threads.hpp - threaded.h for C++17, with timers and RPC. Derive a class from
// raftsim::threads::Node, and name it in RAFTSIM_EXPORT_THREADED.
//
// Each node has its own globals, and no thread is preempted while it changes those of this file, so
// nothing here needs a lock.
#ifndef RAFTSIM_THREADS_HPP
#define RAFTSIM_THREADS_HPP

#include <raftsim/sdk.hpp>
#include <raftsim/threaded.h>

#include <deque>
#include <exception>
#include <functional>
#include <map>
#include <optional>
#include <semaphore.h>
#include <tuple>

#pragma GCC visibility push(hidden)
namespace raftsim::threads {

// A request or a reply. `label` and `promise` are those of Host::send().
struct Message {
    std::string bytes;
    std::string label{};
    std::optional<Promise> promise{};
};

namespace detail {
inline Host *own_host;
inline uint64_t last_id;                                  // Of timers and connections.
inline std::map<uint64_t, std::function<void()>> actions; // Of the timers that are set.

// Allows or forbids preemption between basic blocks until the end of its scope.
class Preemption {
  public:
    explicit Preemption(bool is_allowed) : was_allowed_(threaded_preempt_blocks(is_allowed)) {}
    Preemption(const Preemption &) = delete;
    Preemption &operator=(const Preemption &) = delete;
    ~Preemption() { threaded_preempt_blocks(was_allowed_); }

  private:
    bool was_allowed_;
};

template <class Call> auto preemptibly(const Call &call) {
    const Preemption on(true);
    return call();
}
} // namespace detail

// The host of this node. Any thread may call it.
inline Host &host() { return *detail::own_host; }

// Runs an action once, in a new thread. The action may destroy the timer.
class Timer {
  public:
    Timer() = default;
    Timer(const Timer &) = delete;
    Timer &operator=(const Timer &) = delete;
    ~Timer() { cancel(); }

    // Restarts the timer if it is set.
    void set(Duration delay, std::function<void()> action) {
        const detail::Preemption off(false);
        host().set_timer(id_, delay);
        action.swap(detail::actions[id_]);
    }
    void cancel() {
        const detail::Preemption off(false);
        // The action may own this timer, so it is destroyed last.
        if (const auto action = detail::actions.extract(id_)) host().cancel_timer(id_);
    }

  private:
    uint64_t id_ = ++detail::last_id;
};

namespace detail {

enum Kind : uint64_t { Request, Response, Reset };

// The start of each packet. `incarnation` is the client's Config::seed, which differs after a restart.
struct Header {
    Kind kind;
    uint64_t incarnation, connection;
    uint64_t serial;   // Of the request, from 0.
    uint64_t answered; // The number of replies that the client had when it sent the request.
};

inline void send(uint32_t to, Kind kind, Header header, const Message &message) {
    header.kind = kind;
    const std::string packet =
        std::string(reinterpret_cast<const char *>(&header), sizeof header) + message.bytes;
    host().send(to, packet, message.label, message.promise ? &*message.promise : nullptr);
}

using Reply = std::optional<std::string>;

// The client's end of a connection.
struct Client : std::enable_shared_from_this<Client> {
    // The clients that have pending requests, by connection.
    static inline std::map<uint64_t, std::shared_ptr<Client>> waiting;

    Client(uint32_t peer, Duration limit) : to(peer), timeout(limit) {}

    void start(const Message &request, std::function<void(Reply)> done) {
        const Preemption off(false);
        pending.push_back(std::move(done));
        if (pending.size() == 1) watch();
        if (is_broken) return;
        send(to, Request, {Request, host().config().seed, id, sent++, answered}, request);
    }

    // A response that has overtaken another one waits for it.
    void receive(const Header &header, Bytes bytes) {
        if (header.kind == Reset) return fail();
        if (is_broken || header.serial < answered) return;
        responses.emplace(header.serial, bytes);
        if (header.serial > answered) return;
        while (auto response = responses.extract(answered)) {
            finish_oldest(std::move(response.mapped()));
            answered++;
        }
        watch();
        notify();
    }

    void fail() {
        const Preemption off(false);
        is_broken = true;
        while (!pending.empty()) finish_oldest(std::nullopt);
        watch();
        notify();
    }

    void finish_oldest(Reply reply) {
        finished.emplace_back(std::move(pending.front()), std::move(reply));
        pending.pop_front();
    }

    // Restarts the timeout for the oldest pending request.
    void watch() {
        if (pending.empty()) {
            timer.cancel();
            waiting.erase(id);
            return;
        }
        const auto self = waiting[id] = shared_from_this();
        timer.set(is_broken ? Duration::zero() : timeout, [self] { self->fail(); });
    }

    // A callback may block, so the thread that runs it also runs those that become due meanwhile.
    void notify() {
        if (std::exchange(is_notifying, true)) return;
        while (!finished.empty()) {
            auto [done, reply] = std::move(finished.front());
            finished.pop_front();
            const Preemption on(true);
            done(std::move(reply));
        }
        is_notifying = false;
    }

    const uint32_t to;
    const Duration timeout;
    const uint64_t id = ++last_id;
    uint64_t sent = 0, answered = 0;
    std::map<uint64_t, std::string> responses; // Those that wait, by serial number.
    bool is_broken = false, is_notifying = false;
    std::deque<std::function<void(Reply)>> pending;
    std::deque<std::pair<std::function<void(Reply)>, Reply>> finished;
    Timer timer;
};

} // namespace detail

// A connection to a peer, like one of TCP: an incarnation of the peer serves the requests in order
// and at most once, and the replies come in order. It breaks for good if a reply takes longer than
// `timeout`, which is the result of a lost packet, or if the peer resets it. With HOST_DISCONNECTS,
// a disconnect breaks it too, if a request is pending.
class Connection {
  public:
    // Empty if the connection is broken. The peer may still serve the request.
    using Reply = detail::Reply;

    Connection(uint32_t to, Duration timeout)
        : client_(std::make_shared<detail::Client>(to, timeout)) {}

    // Sends a request, and returns at once. `done` runs once, in another thread, even if this object
    // is gone by then. The callbacks of a connection run one after the other, so one of them must
    // not wait for a later one.
    void start(const Message &request, std::function<void(Reply)> done) {
        client_->start(request, std::move(done));
    }

    // Sends a request, and blocks this thread until its end.
    Reply call(const Message &request) {
        Reply result;
        sem_t is_done;
        sem_init(&is_done, 0, 0);
        start(request, [&](Reply reply) {
            result = std::move(reply);
            sem_post(&is_done);
        });
        sem_wait(&is_done);
        sem_destroy(&is_done);
        return result;
    }

    bool is_broken() const { return client_->is_broken; }

  private:
    std::shared_ptr<detail::Client> client_;
};

// A derived class also has a constructor without arguments, which is start() of host.h, and a function
// `static Declaration declaration()`. Its destructor never runs. Each call of serve(), and of an event
// of raftsim::Node, runs in a new thread and may block. threaded.h has the rules for the others.
// With HOST_DISCONNECTS, it need not be a DisconnectHandler, because its connections break anyway.
class Node : public raftsim::Node {
  public:
    // An exception reaches std::terminate(), where the stack still shows its origin.
    static constexpr bool catches_exceptions = false;

    // Answers a request of a peer's Connection. An empty result resets that connection.
    virtual std::optional<Message> serve(uint32_t from, Bytes request) = 0;

    void receive(uint32_t from, Bytes packet) final {
        const detail::Preemption off(false);
        detail::Header header{};
        packet.remove_prefix(packet.copy(reinterpret_cast<char *>(&header), sizeof header));
        if (header.kind == detail::Request) return accept(from, header, packet);
        const auto found = detail::Client::waiting.find(header.connection);
        if (header.incarnation != host().config().seed || found == detail::Client::waiting.end())
            return;
        const auto client = found->second; // It may leave the table.
        client->receive(header, packet);
    }

    void timer(uint64_t timer) final {
        if (const auto action = detail::actions.extract(timer))
            detail::preemptibly(action.mapped());
    }

  private:
    // The server's end of a connection. It is kept, so that a duplicated packet is never served.
    struct Stream {
        uint64_t taken = 0; // The requests that have been served, or are being served.
        bool is_serving = false, is_reset = false;
        std::map<uint64_t, std::string> requests; // Those that wait, by serial number.
    };

    void accept(uint32_t from, detail::Header header, Bytes packet) {
        const auto [found, is_new] =
            streams_.try_emplace({from, header.incarnation, header.connection});
        Stream &stream = found->second;
        if (is_new && header.answered > 0) stream.is_reset = true; // This node has restarted.
        if (stream.is_reset) return detail::send(from, detail::Reset, header, {{}, "reset"});
        if (header.serial >= stream.taken) stream.requests.emplace(header.serial, packet);
        if (std::exchange(stream.is_serving, true)) return; // That thread will serve this one, too.
        while (const auto request = stream.requests.extract(stream.taken)) {
            header.serial = stream.taken++;
            const std::optional<Message> reply =
                detail::preemptibly([&] { return serve(from, request.mapped()); });
            if (!reply) {
                stream.is_reset = true;
                stream.requests.clear();
                return detail::send(from, detail::Reset, header, {{}, "reset"});
            }
            detail::send(from, detail::Response, header, *reply);
        }
        stream.is_serving = false;
    }

    std::map<std::tuple<uint32_t, uint64_t, uint64_t>, Stream> streams_;
};

namespace detail {

// The panic has the exception's type and text, and the stack of its throw.
inline void report_termination() {
    if (!std::current_exception()) threaded_panic("terminate", "std::terminate() was called");
    const auto [type, text] = raftsim::detail::describe_exception();
    threaded_panic(type.c_str(), text.c_str());
}

struct SetsHost {
    explicit SetsHost(Host &own) {
        own_host = &own;
        std::set_terminate(report_termination);
    }
};

// The callbacks may block, so the timers of the clients run them, each in a thread of its own.
inline void break_connections(uint32_t peer) {
    const Preemption off(false);
    for (const auto &waiting : Client::waiting) {
        Client &client = *waiting.second;
        if (client.to != peer) continue;
        client.is_broken = true;
        client.watch(); // It has pending requests, so it stays in the table.
    }
}

template <class T> struct Started final : SetsHost, T {
    explicit Started(Host &own) : SetsHost(own) {}
};

template <class T> using Instance = raftsim::detail::Instance<Started<T>>;

// If the thread were delayed before it takes the action, it could take that of a later set().
template <class T> void run_timer(void *self, uint64_t timer) {
    threaded_preempt_blocks(false);
    Instance<T>::handle(self, "timer", [&](raftsim::Node &node) { node.timer(timer); });
}

template <class T> host_impl describe() noexcept {
    host_impl impl = Instance<T>::describe();
    impl.timer = run_timer<T>;
    impl.disconnected = [](void *self, uint32_t peer) {
        break_connections(peer);
        if constexpr (std::is_convertible_v<T *, DisconnectHandler *>) {
            DisconnectHandler &handler = *static_cast<Instance<T> *>(self)->derived;
            handler.disconnected_from(peer);
        } else {
            (void)self;
        }
    };
    return impl;
}

} // namespace detail
} // namespace raftsim::threads
#pragma GCC visibility pop

// Defines `raftsim_host` and `raftsim_threaded`. Use it once in a library, outside any namespace.
#define RAFTSIM_EXPORT_THREADED(Type)                                                              \
    THREADED_LIBRARY;                                                                              \
    const host_impl raftsim_host = raftsim::threads::detail::describe<Type>()

#endif

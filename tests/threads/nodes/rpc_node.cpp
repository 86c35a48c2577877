// rpc_node.cpp - sends bursts of requests to the next node, and asserts at both ends what threads.hpp
// promises. It is no Raft. With $THROW or $PANIC, one of its threads fails.
#include <raftsim/threads.hpp>

#include <cassert>
#include <condition_variable>
#include <cstdlib>
#include <mutex>
#include <thread>

namespace {

using namespace std::chrono_literals;
using raftsim::threads::Connection;
using raftsim::threads::host;
using raftsim::threads::Message;
using raftsim::threads::Timer;

constexpr uint64_t burst = 3, refused_serial = 7;

void pause_briefly() { std::this_thread::sleep_for(1ms * (host().random()() % 3)); }

// A request is the name of its connection, a colon, and its serial number.
Message request_of(const std::string &name, uint64_t serial) {
    return {name + ":" + std::to_string(serial), "request"};
}

// Uses a new connection until it breaks, which is at the refused request at the latest.
void use_connection(const std::string &name) {
    Connection connection(host().config().id % host().config().node_count + 1, 50ms);
    std::mutex mutex;
    std::condition_variable changed;
    uint64_t started = 0, finished = 0, answered = 0;
    const auto caller = std::this_thread::get_id();
    while (!connection.is_broken()) {
        for (uint64_t i = 0; i < burst; i++, started++)
            connection.start(request_of(name, started), [&, serial = started](auto reply) {
                assert(std::this_thread::get_id() != caller && serial == finished);
                assert(reply ? answered++ == serial : connection.is_broken());
                assert(!reply || *reply == request_of(name, serial).bytes + "!");
                pause_briefly();
                const std::lock_guard lock(mutex);
                finished++;
                changed.notify_one();
            });
        std::unique_lock lock(mutex);
        assert(changed.wait_for(lock, 500ms, [&] { return finished == started; }));
    }
    assert(answered <= refused_serial && !connection.call(request_of(name, started)));
    // The reset may overtake the replies of its burst.
    host().log(started > refused_serial ? "a connection was reset" : "a connection broke early");
}

void use_timers() {
    int sum = 0;
    Timer restarted, cancelled;
    auto owner = std::make_shared<Timer>();
    restarted.set(1ms, [&] { sum += 100; });
    restarted.set(2ms, [&] { sum += 1; });
    cancelled.set(1ms, [&] { sum += 100; });
    cancelled.cancel();
    Timer().set(1ms, [&] { sum += 100; });
    owner->set(1ms, [&sum, owner] { sum += 10; });
    owner.reset();
    std::this_thread::sleep_for(3ms);
    assert(sum == 11);
}

class Caller : public raftsim::threads::Node,
               public raftsim::DisconnectHandler,
               public raftsim::ShutdownHandler {
  public:
    static raftsim::Declaration declaration() {
        raftsim::Declaration d{};
        d.capabilities = HOST_DISCONNECTS | HOST_SHUTDOWNS;
        d.variations = HOST_STALL_POINTS;
        d.stall_points = 64;
        return d;
    }

    Caller() { std::thread(run).detach(); }

    std::optional<Message> serve(uint32_t /*from*/, raftsim::Bytes request) override {
        const size_t colon = request.find(':');
        uint64_t &served = served_[std::string(request.substr(0, colon))];
        assert(request.substr(colon + 1) == std::to_string(served) && served <= refused_serial);
        pause_briefly(); // A request that is served meanwhile has the wrong number.
        if (served++ == refused_serial) return std::nullopt;
        return Message{std::string(request) + "!", "reply"};
    }

    void propose(uint64_t request, raftsim::Bytes /*command*/) override {
        host().reply(request, HOST_REFUSED);
    }

    void disconnected_from(uint32_t peer) override { host().log("has lost n", peer); }

    void begin_shutdown() override {
        std::this_thread::sleep_for(5ms);
        host().exit();
    }

  private:
    static void run() {
        if (std::getenv("THROW") != nullptr) throw std::range_error("out of luck");
        if (std::getenv("PANIC") != nullptr) host().panic("own kind", "own message");
        use_timers();
        for (uint64_t number = 0;; number++)
            use_connection(std::to_string(host().config().seed) + "-" + std::to_string(number));
    }

    std::map<std::string, uint64_t> served_;
};

} // namespace

RAFTSIM_EXPORT_THREADED(Caller);

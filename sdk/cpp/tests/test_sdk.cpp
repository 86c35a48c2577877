// test_sdk.cpp - every event of host.h reaches a node, and every call reaches a fake host.
#include <raftsim/sdk.hpp>

#include <cassert>
#include <random>

#include "fake_host.h"

namespace {

using namespace std::chrono_literals;
using raftsim::Bytes;

fake_host fake;

class Echo : public raftsim::Node,
             public raftsim::DisconnectHandler,
             public raftsim::ShutdownHandler {
  public:
    static raftsim::Declaration declaration() {
        raftsim::Declaration d{};
        d.level = 3;
        d.capabilities = HOST_NEXT_INDEXES;
        d.commit_quorum[4] = 2;
        return d;
    }
    explicit Echo(raftsim::Host &host) : host_(host) {
        if (host.config().id == 2) throw std::runtime_error("no start");
        host.log("start at ", host.now().count());
    }
    ~Echo() override { host_.log("stop"); }

    void receive(uint32_t from, Bytes packet) override {
        const raftsim::Promise promise{HOST_PROMISE_APPEND, 0, 1, 8, 1};
        host_.send(from, packet, host_.label("echo ", from), &promise);
    }
    void timer(uint64_t timer) override {
        if (timer == 0) throw std::string("text");
        if (timer == 1) return host_.panic("kind", "message");
        host_.set_timer(timer, 2ms);
        host_.set_timer(timer, -2ms);
        host_.cancel_timer(timer);
        host_.exit();
    }
    void propose(uint64_t request, Bytes command) override {
        host_.apply(request, command, HOST_DUPLICATE);
    }
    void status(raftsim::Status &out) const override {
        out.match[HOST_NODE_MAX] = 5;
        out.next[HOST_NODE_MAX] = 6;
        out.is_recovering = true;
    }
    raftsim::Entry entry(uint64_t index) const override { return {index, 6, {1, 2, 3}}; }
    void synced(uint64_t token) override { host_.log("synced ", token); }
    void compact() override { host_.restore(3, host_.snapshot()); }
    void read(uint64_t request) override { host_.reply(request, HOST_BY_LEASE); }
    void open_session(uint64_t request) override { host_.reply(request, HOST_OK, 77); }
    void change(uint64_t request, const raftsim::Members &wanted, bool is_joint) override {
        host_.log("change ", request, " ", wanted.learners, " ", is_joint);
    }
    void transfer(uint64_t request, uint32_t target) override {
        host_.reply(request, HOST_REFUSED, target);
    }
    void disconnected_from(uint32_t peer) override { host_.log("disconnected from ", peer); }
    void begin_shutdown() override { host_.exit(); }
    std::string stacks() const noexcept override {
        return "waits " + std::to_string(host_.schedule().stall_us);
    }

  private:
    raftsim::Host &host_;
};

// The functions of a node that is no handler may have any name.
struct Plain : raftsim::Node {
    static raftsim::Declaration declaration() {
        raftsim::Declaration d{};
        d.capabilities = HOST_SHUTDOWNS;
        return d;
    }
    explicit Plain(raftsim::Host &) {}
    void receive(uint32_t, Bytes) override {}
    void timer(uint64_t) override {}
    void propose(uint64_t, Bytes) override {}
    using Node::read;
    static bool read(int file, size_t size) { return file >= 0 && size > 0; }
    static bool shutdown() { return false; }
    static bool begin_shutdown() { return shutdown(); }
};

raftsim::Config config(uint32_t id) {
    raftsim::Config c{};
    c.id = id;
    c.is_tracing = true;
    return c;
}

void expect_panic(const char *start) { assert(std::string(fake_calls(&fake)).rfind(start, 0) == 0); }

void test_events() {
    const host_impl &impl = raftsim_host;
    assert(impl.version == HOST_VERSION && impl.level == 3 && impl.commit_quorum[4] == 2);
    const raftsim::Config good = config(1), bad = config(2);
    const raftsim::Members wanted{2, 0, 4};
    void *node = impl.start(&fake.host, &good);
    impl.receive(node, 3, "abc", 2);
    impl.timer(node, 9);
    impl.propose(node, 10, "xyz", 3);
    impl.synced(node, 11);
    impl.compact(node);
    impl.read(node, 12);
    impl.open_session(node, 13);
    impl.change(node, 14, &wanted, true);
    impl.transfer(node, 15, 2);
    fake_expect(&fake, "start at 1234\n"
                       "send 3 (echo 3) promise append term 1 candidate 0 index 8 index_term 1 'ab'\n"
                       "set_timer 9 2000\nset_timer 9 0\ncancel_timer 9\nexit\n"
                       "apply 10 duplicate 'xyz'\nsynced 11\nrestore 3 [010002]\n"
                       "reply 12 by-lease 0\nreply 13 ok 77\nchange 14 4 1\nreply 15 refused 2\n");
    impl.disconnected(node, 4);
    impl.shutdown(node);
    fake_expect(&fake, "disconnected from 4\nexit\n");
    raftsim::Status status{};
    raftsim::Entry entry{};
    impl.status(node, &status);
    impl.entry(node, 4, &entry);
    assert(status.match[HOST_NODE_MAX] == 5 && entry.term == 4 && entry.members.learners == 3);
    assert(status.next[HOST_NODE_MAX] == 6 && status.is_recovering);
    fake.host.schedule = {1, 2, 3};
    assert(std::string(impl.stacks(node)) == "waits 3");

    impl.timer(node, 0);
    assert(strstr(fake_calls(&fake), "which is no std::exception\n"));
    impl.timer(node, 1);
    expect_panic("PANIC kind\nmessage\n");
    impl.stop(node);
    fake_expect(&fake, "stop\n");

    node = impl.start(&fake.host, &bad);
    expect_panic("PANIC std::runtime_error in start\nstd::runtime_error: no start\n");
    impl.timer(node, 9);
    impl.stop(node);
    fake_expect(&fake, "");
}

void test_missing_handler() {
    const host_impl impl = raftsim::detail::Instance<Plain>::describe();
    const raftsim::Config good = config(1);
    void *node = impl.start(&fake.host, &good);
    assert(!impl.read && !impl.open_session && !impl.change && !impl.transfer && !impl.stacks);
    impl.shutdown(node);
    assert(strstr(fake_calls(&fake), "is no raftsim::ShutdownHandler") && !Plain::begin_shutdown());
    impl.stop(node);
}

template <class Call> void expect_error(std::errc error, Call call) {
    try {
        call();
        assert(false);
    } catch (const std::system_error &e) {
        assert(e.code() == error);
    }
}

void test_files(raftsim::Host &host) {
    host.mkdir("d");
    raftsim::File file = host.open("d/b", HOST_CREATE | HOST_EXCLUSIVE);
    file.lock();
    expect_error(std::errc::resource_unavailable_try_again, [&] { host.open("d/b").lock(); });
    file.pwrite("abcdef", 0);
    file.truncate(4);
    file.allocate(5);
    assert(file.size() == 5 && file.pread(9, 2) == std::string("cd\0", 3));
    file.sync();
    file.sync_async(4);
    file = host.open("d/c", HOST_CREATE);
    host.open("d/b").lock(); // The assignment has closed the first file.
    host.rename("d/c", "d/a");
    host.sync_directory("d");
    assert((host.list("d") == std::vector<std::string>{"a", "b"}));
    host.unlink("d/a");
    expect_error(std::errc::no_such_file_or_directory, [&] { host.open("d/a"); });
    fake_expect(&fake, "sync\nsync_async 4\nrename d/c d/a\nsync_directory d\n");

    host.link("d/b", "d/a");
    host.sync_directory_async("d", 5);
    assert(host.stat("d/a").id == host.open("d/b").stat().id && host.stat("d/b").links == 2);
    fake_expect(&fake, "link d/b d/a\nsync_directory_async d 5\n");
}

void test_record_log(raftsim::Host &host) {
    expect_error(std::errc::no_such_file_or_directory, [&] { raftsim::RecordLog(host, "x/wal"); });
    {
        raftsim::RecordLog log(host, "wal");
        log.append("old");
        log.sync();
        log.rewrite({"a", "b"});
        log.append("c");
        log.sync_async(6);
        fake_expect(&fake, "sync\nsync_directory .\nsync\nsync\nrename wal.tmp wal\nsync_directory .\nsync_async 6\n");
    }
    assert((raftsim::RecordLog(host, "wal").records() == std::vector<Bytes>{"a", "b", "c"}));
}

} // namespace

RAFTSIM_EXPORT(Echo);

int main() try {
    fake_open(&fake, nullptr);
    fake.host.now_us = 1234;
    test_events();
    test_missing_handler();
    raftsim::Host host(&fake.host, config(1));
    assert(host.random()() == 0xe220a8397b1dcdaf); // SplitMix64 of the seed 0.
    assert(std::uniform_int_distribution(3, 3)(host.random()) == 3);
    fake.write_max = 2;
    test_files(host);
    test_record_log(host);
    fake_close(&fake);
    return 0;
} catch (const std::exception &e) {
    fprintf(stderr, "%s\n", e.what());
    return 1;
}

// cpp_exercise.cpp - uses the threads of C++20, and requires what the standard promises.
#include <atomic>
#include <barrier>
#include <condition_variable>
#include <cstring>
#include <future>
#include <mutex>
#include <random>
#include <semaphore>
#include <shared_mutex>
#include <stdexcept>
#include <thread>
#include <vector>

#include "exercise.h"

using namespace std::chrono_literals;

namespace {

constexpr int worker_count = 3;

template <class Function> void run_workers(Function function) {
    std::vector<std::jthread> workers;
    for (int id = 0; id < worker_count; id++) workers.emplace_back(function, id);
}

int destroyed;

struct Counted {
    int value = -1;
    ~Counted() { destroyed++; }
};

struct SleepsWhileUnwinding {
    ~SleepsWhileUnwinding() {
        std::this_thread::sleep_for(1ms);
        REQUIRE(std::uncaught_exceptions() == 1);
    }
};

// Each thread is suspended while its exception is in flight, and again while it is handled.
void check_exceptions() {
    destroyed = 0;
    run_workers([](int id) {
        thread_local Counted own;
        REQUIRE(own.value == -1);
        own.value = id;
        try {
            try {
                SleepsWhileUnwinding guard;
                throw id;
            } catch (...) {
                std::this_thread::sleep_for(1ms);
                throw;
            }
        } catch (int thrown) {
            REQUIRE(thrown == id && own.value == id);
        }
    });
    REQUIRE(destroyed == worker_count);
    std::jthread([] {
        Counted local;
        pthread_exit(nullptr);
    }).join();
    REQUIRE(destroyed == worker_count + 1);
}

int initializations;

int slow_value() {
    std::this_thread::sleep_for(1ms);
    return ++initializations;
}

void check_initialization() {
    std::once_flag once;
    int attempts = 0;
    run_workers([&](int) {
        static const int value = slow_value();
        REQUIRE(value == 1);
        try {
            std::call_once(once, [&] {
                std::this_thread::yield();
                if (++attempts == 1) throw std::runtime_error("the first attempt fails");
            });
        } catch (const std::runtime_error &) {
        }
    });
    REQUIRE(attempts == 2);
}

void check_waits() {
    std::barrier barrier(worker_count);
    std::counting_semaphore<> finished(0);
    std::atomic<int> turn = 0;
    std::shared_mutex mutex;
    int sum = 0;
    run_workers([&](int id) {
        for (int seen; (seen = turn) != worker_count - 1 - id;) turn.wait(seen);
        turn++;
        turn.notify_all();
        {
            const std::unique_lock lock(mutex);
            const int before = sum;
            std::this_thread::yield();
            sum = before + 1;
        }
        barrier.arrive_and_wait();
        const std::shared_lock lock(mutex);
        REQUIRE(sum == worker_count);
        finished.release();
    });
    for (int i = 0; i < worker_count; i++) finished.acquire();

    std::promise<int> promise;
    auto doubled = std::async(std::launch::async, [&] { return 2 * promise.get_future().get(); });
    REQUIRE(doubled.wait_for(1ms) == std::future_status::timeout);
    promise.set_value(21);
    while (doubled.wait_for(1ns) != std::future_status::ready) continue;
    REQUIRE(doubled.get() == 42);

    std::mutex plain;
    std::unique_lock lock(plain);
    const auto before = std::chrono::steady_clock::now();
    REQUIRE(!std::condition_variable().wait_for(lock, 1500us, [] { return false; }));
    REQUIRE(std::chrono::steady_clock::now() - before >= 1500us);
}

} // namespace

namespace store {

template <class Entry> struct Log {
    [[gnu::noinline]] void append(const Entry &) { throw std::out_of_range("the log is full"); }
};

} // namespace store

// The duration of the last sleep enters the digest.
void exercise(const char *name) {
    if (std::strcmp(name, "exception") == 0) store::Log<std::vector<int>>().append({});
    check_exceptions();
    check_initialization();
    check_waits();
    std::this_thread::sleep_for(1ms + 1us * (std::random_device()() % 997));
}

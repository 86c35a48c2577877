// asio_exercise.cpp - two threads run an io_context with timers, a strand and a pair of sockets. The
// order of the handlers decides how long the exercise takes, so it is part of the run.
#include <asio.hpp>

#include <chrono>
#include <string>
#include <thread>

#include "exercise.h"

using namespace std::chrono_literals;

void exercise(const char *) {
    asio::io_context context;
    auto strand = asio::make_strand(context);
    unsigned order = 0, handlers = 0;
    const auto note = [&](unsigned handler) {
        asio::post(strand, [&, handler] { order = order * 31 + handler, handlers++; });
    };

    // The message exceeds the buffer of a socket, so the writer must wait for the reader.
    asio::local::stream_protocol::socket writer(context), reader(context);
    asio::local::connect_pair(writer, reader);
    const std::string sent(250000, 'x');
    std::string received(sent.size() + 1, 0);
    const auto began = std::chrono::steady_clock::now();
    asio::steady_timer pause(context, 2ms), timeout(context, 1h);
    pause.async_wait([&](asio::error_code error) {
        REQUIRE(!error && std::chrono::steady_clock::now() - began >= 2ms);
        asio::async_write(writer, asio::buffer(sent), [&](asio::error_code error, size_t) {
            REQUIRE(!error);
            writer.shutdown(writer.shutdown_send);
            note(1);
        });
    });
    timeout.async_wait([&](asio::error_code error) {
        REQUIRE(error == asio::error::operation_aborted);
        note(2);
    });
    asio::async_read(reader, asio::buffer(received), [&](asio::error_code error, size_t size) {
        REQUIRE(error == asio::error::eof && received.compare(0, size, sent) == 0);
        timeout.cancel();
        note(3);
    });
    asio::post(context, [&] { note(4); });

    std::thread other([&] { context.run(); });
    context.run();
    other.join();
    REQUIRE(handlers == 4);
    std::this_thread::sleep_for(order % 1000 * 1us);
}

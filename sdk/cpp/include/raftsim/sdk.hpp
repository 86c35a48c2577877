// sdk.hpp - host.h for C++17. Derive a class from raftsim::Node, and name it in RAFTSIM_EXPORT.
// host.h documents the meaning of each call and event.
#ifndef RAFTSIM_SDK_HPP
#define RAFTSIM_SDK_HPP

#include <raftsim/record_log.h>
#include <raftsim/sdk.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <cxxabi.h>
#include <dlfcn.h>
#include <initializer_list>
#include <memory>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>
#include <typeinfo>
#include <utility>
#include <vector>

// Two builds of a node may be in one process, and must not share these definitions.
#pragma GCC visibility push(hidden)
namespace raftsim {

using Bytes = std::string_view; // Borrowed for the call.
using Duration = std::chrono::microseconds;
using Config = host_config;
using Declaration = host_impl; // A node fills in its fields, but not its functions.
using Entry = host_entry;
using Members = host_members;
using Promise = host_promise;
using Status = host_status;

namespace detail {
template <class Result> Result check(Result result, const char *action, const std::string &path) {
    if (result >= 0) return result;
    throw std::system_error(static_cast<int>(-result), std::generic_category(),
                            std::string("cannot ") + action + " " + path);
}
} // namespace detail

// Returns the id, session and serial number with which a command starts.
inline raftsim_command command_header(Bytes command) {
    if (command.size() < sizeof(raftsim_command)) throw std::length_error("not a command");
    return raftsim_command_header(command.data());
}

// Declares an option (struct host_option) for Host::option(). The first value is the default. raftsim
// refuses the node if the name or the values do not fit.
inline void add_option(Declaration &declaration, std::string_view name,
                       std::initializer_list<uint64_t> values) {
    for (host_option &option : declaration.options) {
        if (option.count != 0 || option.name[0] != 0) continue;
        name.copy(option.name, sizeof option.name);
        option.count = static_cast<uint32_t>(values.size());
        std::copy_n(values.begin(), std::min(values.size(), std::size(option.values)),
                    option.values);
        return;
    }
    throw std::length_error("a node has at most 32 options");
}

// An open file. Every failure throws std::system_error, as do those of Host and RecordLog.
class File {
  public:
    File(File &&other) noexcept
        : host_(other.host_), file_(std::exchange(other.file_, -1)), path_(std::move(other.path_)) {
    }
    File &operator=(File other) noexcept {
        std::swap(host_, other.host_);
        std::swap(file_, other.file_);
        std::swap(path_, other.path_);
        return *this;
    }
    ~File() {
        if (file_ >= 0) host_->close(host_, file_);
    }

    // The result is shorter at the end of the file.
    std::string pread(size_t size, uint64_t offset) const {
        std::string bytes(size, '\0');
        const int64_t count = host_->pread(host_, file_, bytes.data(), size, offset);
        bytes.resize(static_cast<size_t>(detail::check(count, "read", path_)));
        return bytes;
    }
    // Writes all bytes. If it throws, it may have written some.
    void pwrite(Bytes bytes, uint64_t offset) {
        detail::check(raftsim_write_all(host_, file_, bytes.data(), bytes.size(), offset), "write",
                      path_);
    }
    uint64_t size() const {
        return static_cast<uint64_t>(detail::check(host_->size(host_, file_), "stat", path_));
    }
    void truncate(uint64_t size) {
        detail::check(host_->truncate(host_, file_, size), "truncate", path_);
    }
    void allocate(uint64_t size) {
        detail::check(host_->allocate(host_, file_, size), "allocate", path_);
    }
    void sync() { detail::check(host_->sync(host_, file_), "sync", path_); }
    void sync_async(uint64_t token) {
        detail::check(host_->sync_async(host_, file_, token), "sync", path_);
    }
    void lock() { detail::check(host_->lock(host_, file_), "lock", path_); }
    host_stat stat() const {
        host_stat result{};
        detail::check(host_->fstat(host_, file_, &result), "stat", path_);
        return result;
    }

  private:
    friend class Host;
    File(host *h, int file, std::string path) : host_(h), file_(file), path_(std::move(path)) {}

    host *host_;
    int file_;
    std::string path_;
};

// The host of one node. It outlives the node.
class Host {
  public:
    // A UniformRandomBitGenerator. It shares its state with election_timeout().
    class Random {
      public:
        using result_type = uint64_t;
        static constexpr uint64_t min() { return 0; }
        static constexpr uint64_t max() { return UINT64_MAX; }
        uint64_t operator()() { return raftsim_random(sim_); }

      private:
        friend class Host;
        raftsim_context *sim_ = nullptr;
    };

    Host(host *h, const Config &config) {
        raftsim_init(&sim_, h, &config);
        random_.sim_ = &sim_;
    }
    Host(const Host &) = delete;
    Host &operator=(const Host &) = delete;

    const Config &config() const { return sim_.config; }
    // The value of an option of add_option() in this run. Any other name throws.
    uint64_t option(const std::string &name) const {
        const int position = raftsim_find_option(&sim_, name.c_str());
        if (position < 0) throw std::invalid_argument("the option " + name + " is not declared");
        return config().options[position];
    }
    Duration now() const { return Duration(raftsim_now(&sim_)); }
    // The time since 1970. This clock differs between nodes, and jumps both ways.
    Duration wall() const { return Duration(raftsim_wall(&sim_)); }
    // With HOST_TASKS: how to run the node's tasks during this event.
    host_schedule schedule() const { return raw()->schedule; }
    Random &random() { return random_; }
    Duration election_timeout() { return Duration(raftsim_election_timeout(&sim_)); }
    host *raw() const { return sim_.host; }

    // Streams its arguments into a string, but only if the run is traced.
    template <class... Parts> std::string label(const Parts &...parts) const {
        if (!config().is_tracing) return {};
        std::ostringstream text;
        (text << ... << parts);
        return text.str();
    }
    template <class... Parts> void log(const Parts &...parts) {
        if (config().is_tracing) raw()->log(raw(), label(parts...).c_str());
    }

    void send(uint32_t to, Bytes bytes, const std::string &label = {},
              const Promise *promise = nullptr) {
        raw()->send(raw(), to, bytes.data(), bytes.size(), label.empty() ? nullptr : label.c_str(),
                    promise);
    }
    // A delay below zero counts as zero.
    void set_timer(uint64_t timer, Duration delay) {
        raw()->set_timer(raw(), timer,
                         delay.count() < 0 ? 0 : static_cast<uint64_t>(delay.count()));
    }
    void cancel_timer(uint64_t timer) { raw()->cancel_timer(raw(), timer); }

    // Apply an entry that the node discards as void with HOST_EXPIRED. That needs no sessions.
    void apply(uint64_t index, Bytes command, host_verdict verdict = HOST_EXECUTED) {
        raw()->apply(raw(), index, command.data(), command.size(), verdict);
    }
    std::string snapshot() {
        size_t size = 0;
        const void *bytes = raw()->snapshot(raw(), &size);
        return size > 0 ? std::string(static_cast<const char *>(bytes), size) : std::string();
    }
    void restore(uint64_t index, Bytes snapshot) {
        raw()->restore(raw(), index, snapshot.data(), snapshot.size());
    }
    void reply(uint64_t request, host_outcome outcome, uint64_t value = 0) {
        raw()->reply(raw(), request, outcome, value);
    }
    // An exception that leaves an event does this, too.
    void panic(const std::string &kind, const std::string &message) {
        raftsim_backtrace where;
        raftsim_backtrace_take(&where);
        raftsim_panic_at(raw(), kind.c_str(), message.c_str(), &where);
    }
    void exit() { raw()->exit(raw()); }

    // `flags` are those of enum host_open.
    File open(const std::string &path, uint32_t flags = 0) {
        return {raw(), detail::check(raw()->open(raw(), path.c_str(), flags), "open", path), path};
    }
    void sync_directory(const std::string &path = ".") {
        detail::check(raw()->sync_directory(raw(), path.c_str()), "sync", path);
    }
    void sync_directory_async(const std::string &path, uint64_t token) {
        detail::check(raw()->sync_directory_async(raw(), path.c_str(), token), "sync", path);
    }
    void link(const std::string &from, const std::string &to) {
        detail::check(raw()->link(raw(), from.c_str(), to.c_str()), "link", from);
    }
    host_stat stat(const std::string &path) {
        host_stat result{};
        detail::check(raw()->stat(raw(), path.c_str(), &result), "stat", path);
        return result;
    }

    void rename(const std::string &from, const std::string &to) {
        detail::check(raw()->rename(raw(), from.c_str(), to.c_str()), "rename", from);
    }
    void unlink(const std::string &path) {
        detail::check(raw()->unlink(raw(), path.c_str()), "unlink", path);
    }
    void mkdir(const std::string &path) {
        detail::check(raw()->mkdir(raw(), path.c_str()), "create", path);
    }
    std::vector<std::string> list(const std::string &path = ".") {
        std::vector<std::string> names;
        for (char name[256];; names.emplace_back(name)) {
            const auto nth = static_cast<uint32_t>(names.size());
            const int length = raw()->list(raw(), path.c_str(), nth, name, sizeof name);
            if (detail::check(length, "list", path) == 0) return names;
        }
    }

  private:
    raftsim_context sim_;
    Random random_;
};

// The write-ahead log of record_log.h. The constructor cuts off a torn tail, and syncs.
class RecordLog {
  public:
    RecordLog(Host &host, std::string path) : path_(std::move(path)) {
        const int result = record_log_open(&log_, host.raw(), path_.c_str());
        if (result < 0) record_log_close(&log_);
        detail::check(result, "open", path_);
        for (record r; record_log_next(&log_, &r);)
            records_.emplace_back(static_cast<const char *>(r.bytes), r.size);
    }
    RecordLog(const RecordLog &) = delete;
    RecordLog &operator=(const RecordLog &) = delete;
    ~RecordLog() { record_log_close(&log_); }

    // The records that the file held when it was opened. They are valid as long as this object.
    const std::vector<Bytes> &records() const { return records_; }
    void append(Bytes bytes) {
        detail::check(record_log_append(&log_, bytes.data(), bytes.size()), "write", path_);
    }
    void sync() { detail::check(record_log_sync(&log_), "sync", path_); }
    void sync_async(uint64_t token) {
        detail::check(record_log_sync_async(&log_, token), "sync", path_);
    }
    // Atomically replaces all records, and blocks until the new ones are durable.
    void rewrite(const std::vector<Bytes> &records) {
        std::vector<record> raw;
        raw.reserve(records.size());
        for (const Bytes bytes : records) raw.push_back({bytes.data(), bytes.size()});
        detail::check(record_log_rewrite(&log_, raw.data(), raw.size()), "rewrite", path_);
    }

  private:
    std::string path_;
    record_log log_;
    std::vector<Bytes> records_;
};

// A derived class also has a constructor that takes a Host &, which is start() of host.h, and a
// function `static Declaration declaration()`. Its destructor is stop().
class Node {
  public:
    // An exception that leaves an event is caught, and reported as a panic.
    static constexpr bool catches_exceptions = true;

    virtual ~Node() = default;
    virtual void receive(uint32_t from, Bytes packet) = 0;
    virtual void timer(uint64_t timer) = 0;
    virtual void propose(uint64_t request, Bytes command) = 0;

    // Override those that the level, a capability or sync_async() needs.
    virtual void status(Status & /*out*/) const { missing("status"); }
    virtual Entry entry(uint64_t /*index*/) const { missing("entry"); }
    virtual void synced(uint64_t /*token*/) { missing("synced"); }
    virtual void compact() {}
    virtual void read(uint64_t /*request*/) { missing("read"); }
    virtual void open_session(uint64_t /*request*/) { missing("open_session"); }
    virtual void change(uint64_t /*request*/, const Members & /*wanted*/, bool /*is_joint*/) {
        missing("change");
    }
    virtual void transfer(uint64_t /*request*/, uint32_t /*target*/) { missing("transfer"); }
    // Says where the tasks wait, for the report of a liveness failure. It must not call the host.
    virtual std::string stacks() const noexcept { return {}; }

  private:
    [[noreturn]] static void missing(const std::string &event) {
        throw std::logic_error("the node does not override " + event + "()");
    }
};

// A node that declares one of these capabilities also derives from its class. They are no part of
// Node, where their names could clash with those of a derived class.
class DisconnectHandler { // HOST_DISCONNECTS
  public:
    virtual ~DisconnectHandler() = default;
    virtual void disconnected_from(uint32_t peer) = 0;
};

class ShutdownHandler { // HOST_SHUTDOWNS
  public:
    virtual ~ShutdownHandler() = default;
    virtual void begin_shutdown() = 0;
};

namespace detail {

inline thread_local raftsim_backtrace last_throw;

// Returns the type of the exception that is being handled, and that type with its message.
inline std::pair<std::string, std::string> describe_exception() {
    const std::type_info *type = abi::__cxa_current_exception_type();
    const std::unique_ptr<char, void (*)(void *)> name(
        type ? abi::__cxa_demangle(type->name(), nullptr, nullptr, nullptr) : nullptr, std::free);
    const std::string text = name ? name.get() : "exception";
    try {
        throw;
    } catch (const std::exception &e) {
        return {text, text + ": " + e.what()};
    } catch (...) {
        return {text, text + ", which is no std::exception"};
    }
}

inline void report_exception(host *h, const char *event) {
    const raftsim_backtrace where = last_throw;
    const auto [type, text] = describe_exception();
    raftsim_panic_at(h, (type + " in " + event).c_str(), text.c_str(), &where);
}

// Each is true if T has a public override of that method of Node.
#define RAFTSIM_DETECT(method, ...)                                                                \
    template <class Owner> Owner *owner_of_##method(void (Owner::*)(__VA_ARGS__));                 \
    template <class T, class = void> inline constexpr bool has_##method = false;                   \
    template <class T>                                                                             \
    inline constexpr bool has_##method<T, std::void_t<decltype(owner_of_##method(&T::method))>> =  \
        !std::is_same_v<decltype(owner_of_##method(&T::method)), Node *>
RAFTSIM_DETECT(read, uint64_t);
RAFTSIM_DETECT(open_session, uint64_t);
RAFTSIM_DETECT(change, uint64_t, const Members &, bool);
RAFTSIM_DETECT(transfer, uint64_t, uint32_t);
#undef RAFTSIM_DETECT

template <class T, class = void> inline constexpr bool lacks_stacks = false;
template <class T>
inline constexpr bool lacks_stacks<T, std::void_t<decltype(&T::stacks)>> =
    std::is_same_v<decltype(&T::stacks), decltype(&Node::stacks)>;

template <class T> struct Instance {
    Instance(host *h, const Config &config) : context(h, config) {}

    template <class Call> static void guard(host *h, const char *event, Call call) {
        if (!T::catches_exceptions) return call();
        try {
            call();
        } catch (...) {
            report_exception(h, event);
        }
    }

    template <class Call> static void handle(void *self, const char *event, Call call) {
        auto *instance = static_cast<Instance *>(self);
        if (instance->node)
            guard(instance->context.raw(), event, [&] { call(*instance->derived); });
    }

    template <class Handler>
    static Handler &as([[maybe_unused]] T &node, [[maybe_unused]] const char *missing) {
        if constexpr (std::is_convertible_v<T *, Handler *>) return node;
        else throw std::logic_error(missing);
    }

    static void *start(host *h, const Config *config) {
        auto instance = std::make_unique<Instance>(h, *config);
        guard(h, "start", [&] {
            auto node = std::make_unique<T>(instance->context);
            instance->derived = node.get();
            instance->node = std::move(node);
        });
        return instance.release();
    }

    static host_impl describe() noexcept {
        host_impl impl = T::declaration();
        impl.version = HOST_VERSION;
        if (impl.options[0].count != 0 || impl.options[0].name[0] != 0)
            impl.capabilities |= HOST_OPTIONS;
        impl.start = start;
        impl.stop = [](void *self) { delete static_cast<Instance *>(self); };
        impl.receive = [](void *self, uint32_t from, const void *bytes, size_t size) {
            const Bytes packet(static_cast<const char *>(bytes), size);
            handle(self, "receive", [&](Node &n) { n.receive(from, packet); });
        };
        impl.timer = [](void *self, uint64_t timer) {
            handle(self, "timer", [&](Node &n) { n.timer(timer); });
        };
        impl.propose = [](void *self, uint64_t request, const void *bytes, size_t size) {
            const Bytes command(static_cast<const char *>(bytes), size);
            handle(self, "propose", [&](Node &n) { n.propose(request, command); });
        };
        impl.status = [](void *self, Status *out) {
            handle(self, "status", [&](Node &n) { n.status(*out); });
        };
        impl.entry = [](void *self, uint64_t index, Entry *out) {
            handle(self, "entry", [&](Node &n) { *out = n.entry(index); });
        };
        impl.synced = [](void *self, uint64_t token) {
            handle(self, "synced", [&](Node &n) { n.synced(token); });
        };
        impl.compact = [](void *self) { handle(self, "compact", [](Node &n) { n.compact(); }); };
        impl.read = [](void *self, uint64_t request) {
            handle(self, "read", [&](Node &n) { n.read(request); });
        };
        impl.open_session = [](void *self, uint64_t request) {
            handle(self, "open_session", [&](Node &n) { n.open_session(request); });
        };
        impl.change = [](void *self, uint64_t request, const Members *wanted, bool is_joint) {
            handle(self, "change", [&](Node &n) { n.change(request, *wanted, is_joint); });
        };
        impl.transfer = [](void *self, uint64_t request, uint32_t target) {
            handle(self, "transfer", [&](Node &n) { n.transfer(request, target); });
        };
        impl.disconnected = [](void *self, uint32_t peer) {
            handle(self, "disconnected", [&](T &n) {
                as<DisconnectHandler>(n, "the node is no raftsim::DisconnectHandler")
                    .disconnected_from(peer);
            });
        };
        impl.shutdown = [](void *self) {
            handle(self, "shutdown", [](T &n) {
                as<ShutdownHandler>(n, "the node is no raftsim::ShutdownHandler").begin_shutdown();
            });
        };
        impl.stacks = [](void *self) {
            auto *instance = static_cast<Instance *>(self);
            instance->stacks = instance->node ? instance->node->stacks() : std::string();
            return instance->stacks.c_str();
        };
        // With only the callbacks that are in use, raftsim notices a method that lacks its flag.
        const auto lacks = [&](uint32_t flag) { return (impl.capabilities & flag) == 0; };
        if (!has_read<T> && lacks(HOST_READS)) impl.read = nullptr;
        if (!has_open_session<T> && lacks(HOST_SESSIONS)) impl.open_session = nullptr;
        if (!has_change<T> && lacks(HOST_MEMBERSHIP)) impl.change = nullptr;
        if (!has_transfer<T> && lacks(HOST_TRANSFERS)) impl.transfer = nullptr;
        if (!std::is_convertible_v<T *, ShutdownHandler *> && lacks(HOST_SHUTDOWNS))
            impl.shutdown = nullptr;
        if (lacks_stacks<T>) impl.stacks = nullptr;
        return impl;
    }

    Host context;
    std::unique_ptr<Node> node; // Empty if its constructor has thrown.
    T *derived = nullptr;       // The same object.
    std::string stacks;
};

} // namespace detail
} // namespace raftsim
#pragma GCC visibility pop

// By the time an exception is caught, the stack is unwound. So the library wraps the allocator of
// exceptions in the Itanium C++ ABI, and takes the backtrace there. It must be exported, to see
// the exceptions that the standard library throws, too.
#ifdef RAFTSIM_NO_THROW_HOOK
#define RAFTSIM_THROW_HOOK
#else
#define RAFTSIM_THROW_HOOK                                                                         \
    extern "C" __attribute__((visibility("default"))) void *__cxa_allocate_exception(              \
        size_t size) noexcept {                                                                    \
        static void *const real = dlsym(RTLD_NEXT, "__cxa_allocate_exception");                    \
        raftsim_backtrace_take(&raftsim::detail::last_throw);                                      \
        return reinterpret_cast<void *(*)(size_t)>(real)(size);                                    \
    }
#endif

// Defines `raftsim_host`. Use it once in a library, outside any namespace.
#define RAFTSIM_EXPORT(Type)                                                                       \
    RAFTSIM_THROW_HOOK                                                                             \
    const host_impl raftsim_host = raftsim::detail::Instance<Type>::describe()

#endif

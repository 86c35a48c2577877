// codec.hpp - the byte format of packets and of the journal, and conversions from NuRaft's types.
#pragma once

#include <libnuraft/nuraft.hxx>
#include <raftsim/threads.hpp>

namespace adapter {

using nuraft::cs_new;
using nuraft::ptr;
using raftsim::Bytes;
using raftsim::threads::host;
using Guard = std::lock_guard<std::mutex>;

inline Bytes bytes_of(const nuraft::buffer &buffer) {
    return {reinterpret_cast<const char *>(buffer.data_begin()), buffer.size()};
}

inline ptr<nuraft::buffer> buffer_of(Bytes bytes) {
    ptr<nuraft::buffer> buffer = nuraft::buffer::alloc(bytes.size());
    bytes.copy(reinterpret_cast<char *>(buffer->data_begin()), bytes.size());
    return buffer;
}

template <class T> std::string serialize(T &value) {
    return std::string(bytes_of(*value.serialize()));
}
template <class T> ptr<T> deserialize(Bytes bytes) { return T::deserialize(*buffer_of(bytes)); }

// A new joiner does not vote yet, so raftsim sees it as a learner.
inline raftsim::Members members_of(const nuraft::cluster_config &config) {
    raftsim::Members members{};
    for (const auto &server : config.get_servers()) {
        const bool votes = !server->is_learner() && !server->is_new_joiner();
        (votes ? members.voters : members.learners) |= uint64_t{1} << server->get_id();
    }
    return members;
}

// A log entry. NuRaft moves the read position of the buffers that it gets, so each call gets a copy.
struct Record {
    uint64_t term = 0;
    nuraft::log_val_type type = nuraft::app_log;
    std::string data;

    static Record of(const nuraft::log_entry &entry) {
        return {entry.get_term(), entry.get_val_type(), std::string(bytes_of(entry.get_buf()))};
    }
    ptr<nuraft::log_entry> to_entry() const {
        return cs_new<nuraft::log_entry>(term, buffer_of(data), type, /*log_timestamp=*/0,
                                         /*has_crc=*/false, /*crc32=*/0, /*compute_crc=*/false);
    }
};

struct Writer {
    std::string bytes;

    Writer &operator<<(uint64_t number) {
        bytes.append(reinterpret_cast<const char *>(&number), sizeof number);
        return *this;
    }
    Writer &operator<<(Bytes text) {
        *this << text.size();
        bytes += text;
        return *this;
    }
    Writer &operator<<(const Record &record) {
        return *this << record.term << record.type << record.data;
    }
};

struct Reader {
    Bytes rest;

    Bytes take(size_t size) {
        if (size > rest.size()) throw std::length_error("a packet or record is cut short");
        const Bytes front = rest.substr(0, size);
        rest.remove_prefix(size);
        return front;
    }
    template <class T = uint64_t> T number() {
        uint64_t value = 0;
        take(sizeof value).copy(reinterpret_cast<char *>(&value), sizeof value);
        return static_cast<T>(value);
    }
    Bytes text() { return take(number()); }
    Record record() { return {number(), number<nuraft::log_val_type>(), std::string(text())}; }
};

} // namespace adapter

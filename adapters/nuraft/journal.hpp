// journal.hpp - a file of records, through the C library: [size][checksum][bytes] ...
// After a crash, a record is either whole or absent, and so are all that follow an absent one.
#pragma once

#include "codec.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace adapter {

// One thread at a time may use it. Each call is durable when it returns.
class Journal {
  public:
    // Calls `replay` with each intact record, and cuts off a torn tail. It then syncs, because what
    // it has read after a process crash need not be durable.
    template <class Replay> void open(Replay replay) {
        file_ = check(::open(path, O_RDWR | O_CREAT, 0644), "open");
        struct stat status{};
        check(fstat(file_, &status), "stat");
        std::string contents(static_cast<size_t>(status.st_size), '\0');
        for (size_t done = 0; done < contents.size();)
            done += check(read(file_, &contents[done], contents.size() - done), "read");

        for (Reader in{contents}; in.rest.size() >= header_size;) {
            const uint64_t size = in.number(), sum = in.number();
            if (size > in.rest.size() || sum != checksum(in.rest.substr(0, size))) break;
            replay(in.take(size));
            size_ += header_size + size;
        }
        if (size_ < contents.size()) check(ftruncate(file_, static_cast<off_t>(size_)), "truncate");
        check(fsync(file_), "sync");
        sync_directory();
    }

    void append(Bytes record) {
        Writer out;
        out << record.size() << checksum(record);
        out.bytes += record;
        for (Bytes rest = out.bytes; !rest.empty();) {
            const ssize_t count =
                pwrite(file_, rest.data(), rest.size(), static_cast<off_t>(size_));
            rest.remove_prefix(check(count, "write"));
            size_ += count;
        }
        check(fdatasync(file_), "sync");
    }

    // Atomically replaces all records by this one.
    void rewrite(Bytes record) {
        close(file_);
        file_ = check(::open(new_path, O_RDWR | O_CREAT | O_TRUNC, 0644), "create");
        size_ = 0;
        append(record);
        check(rename(new_path, path), "rename");
        sync_directory();
        rewritten_size_ = size_;
    }

    // Every probe reads the whole file, so it is kept short.
    bool is_due_for_rewrite() const { return size_ > 2 * rewritten_size_ + 16384; }

  private:
    static constexpr const char *path = "journal", *new_path = "journal.new";
    static constexpr size_t header_size = 16;

    template <class Result> static Result check(Result result, const char *action) {
        if (result >= 0) return result;
        throw std::system_error(errno, std::generic_category(),
                                std::string("cannot ") + action + " the journal");
    }
    // It is never 0, which a lost sector reads as.
    static uint64_t checksum(Bytes bytes) { return std::hash<Bytes>()(bytes) | 1; }
    static void sync_directory() {
        const int directory = check(::open(".", O_RDONLY | O_DIRECTORY), "open the directory of");
        check(fsync(directory), "sync the directory of");
        close(directory);
    }

    int file_ = -1;
    size_t size_ = 0, rewritten_size_ = 0;
};

} // namespace adapter

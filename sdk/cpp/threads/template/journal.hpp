// journal.hpp - a file of checksummed records. It uses only the C library, whose calls raftsim
// directs to the node's simulated disk. Every failure throws std::system_error.
#ifndef JOURNAL_HPP
#define JOURNAL_HPP

#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <fcntl.h>
#include <string>
#include <string_view>
#include <system_error>
#include <unistd.h>
#include <vector>

class Journal {
  public:
    // Returns the records up to the first one that a crash has torn.
    static std::vector<std::string> load() {
        const std::string content = read_file();
        std::vector<std::string> records;
        for (std::string_view rest = content; rest.size() >= sizeof(Header);) {
            Header header{};
            rest.remove_prefix(rest.copy(reinterpret_cast<char *>(&header), sizeof header));
            const std::string_view record = rest.substr(0, header.size);
            if (record.size() < header.size || checksum(record) != header.checksum) break;
            records.emplace_back(record);
            rest.remove_prefix(record.size());
        }
        return records;
    }

    // Atomically and durably replaces all records. This must precede the first append().
    void rewrite(const std::vector<std::string> &records) {
        if (file_ >= 0) close(file_);
        file_ = check(open(temporary, O_WRONLY | O_CREAT | O_TRUNC, 0666), "open");
        for (const std::string &record : records) write_record(record);
        check(fsync(file_), "fsync");
        check(rename(temporary, path), "rename");
        const int directory = check(open(".", O_RDONLY | O_DIRECTORY), "open");
        check(fsync(directory), "fsync");
        close(directory);
    }

    // Returns once the record is durable.
    void append(const std::string &record) const {
        write_record(record);
        check(fdatasync(file_), "fdatasync");
    }

  private:
    static constexpr const char *path = "journal", *temporary = "journal.tmp";

    struct Header {
        uint64_t size, checksum;
    };

    template <class Result> static Result check(Result result, const char *call) {
        if (result < 0) throw std::system_error(errno, std::generic_category(), call);
        return result;
    }

    // FNV-1a. It is not 0 for an empty record, so zeros are no records.
    static uint64_t checksum(std::string_view bytes) {
        uint64_t hash = 0xcbf29ce484222325;
        for (const unsigned char byte : bytes) hash = (hash ^ byte) * 0x100000001b3;
        return hash;
    }

    static std::string read_file() {
        std::string content;
        const int file = open(path, O_RDONLY);
        if (file < 0 && errno == ENOENT) return content;
        check(file, "open");
        char buffer[4096];
        while (const ssize_t size = check(read(file, buffer, sizeof buffer), "read"))
            content.append(buffer, static_cast<size_t>(size));
        close(file);
        return content;
    }

    void write_record(const std::string &record) const {
        const Header header{record.size(), checksum(record)};
        const std::string bytes =
            std::string(reinterpret_cast<const char *>(&header), sizeof header) + record;
        for (std::string_view rest = bytes; !rest.empty();)
            rest.remove_prefix(
                static_cast<size_t>(check(write(file_, rest.data(), rest.size()), "write")));
    }

    int file_ = -1;
};

#endif

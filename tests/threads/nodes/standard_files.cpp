// standard_files.cpp - prints the results of std::filesystem and the file streams, which must be the
// same on the real kernel and in the simulator.
#include <filesystem>
#include <fstream>
#include <iostream>
#include <locale>
#include <set>
#include <string>

namespace fs = std::filesystem;

static void show_tree(const fs::path &top) {
    std::set<std::string> lines;
    for (const auto &entry : fs::recursive_directory_iterator(top))
        lines.insert(entry.path().string() +
                     (entry.is_directory() ? "/" : " " + std::to_string(entry.file_size())));
    for (const auto &line : lines) std::cout << line << '\n';
}

extern "C" void exercise() {
    std::cout << std::locale("").name().empty() << fs::create_directories("data/raft/log") << '\n';
    std::ofstream("data/raft/log/1") << "term " << 7 << '\n' << std::string(20000, 'x');
    std::ofstream("data/raft/log/1", std::ios::app) << "\nend";
    {
        std::fstream file("data/raft/log/1", std::ios::in | std::ios::out);
        std::string word;
        int term = 0;
        std::cout << file.rdbuf()->in_avail() << '\n';
        file >> word >> term;
        file.seekp(0);
        file << "TERM" << std::flush;
        file.seekg(-3, std::ios::end);
        file >> word;
        std::cout << term << ' ' << word << ' ' << file.eof() << '\n';
    }
    fs::copy("data", "backup", fs::copy_options::recursive);
    fs::create_hard_link("data/raft/log/1", "data/link");
    fs::resize_file("data/link", 6);
    fs::rename("backup/raft", "data/old");
    show_tree("data");
    std::cout << std::ifstream("data/link").rdbuf() << '\n'
              << fs::equivalent("data/link", "data/raft/log/1") << fs::hard_link_count("data/link")
              << fs::is_empty("backup") << (fs::space(".").available > 0) << '\n'
              << fs::relative(fs::canonical("data/old/../raft")) << '\n';
    try {
        fs::remove("data");
    } catch (const fs::filesystem_error &error) {
        std::cout << error.code().message() << '\n';
    }
    std::cout << fs::remove_all("data") << fs::exists("data") << std::ifstream("data").fail() << '\n';
}

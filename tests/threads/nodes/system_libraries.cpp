// system_libraries.cpp - uses glog with its default log files, and mimalloc from several threads.
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <thread>
#include <vector>

#include <glog/logging.h>
#include <mimalloc.h>

static bool is_logged(const std::string &text) {
    namespace fs = std::filesystem;
    for (const auto &entry : fs::directory_iterator(fs::temp_directory_path())) {
        std::ifstream file(entry.path());
        for (std::string line; std::getline(file, line);)
            if (line.find(text) != std::string::npos) return true;
    }
    return false;
}

// Each block is freed by another thread than the one that has allocated it. mimalloc gives each
// thread a heap of its own only if their thread pointers differ.
static bool keeps_blocks() {
    std::vector<char *> blocks[3];
    mi_heap_t *heaps[3];
    std::vector<std::thread> threads;
    for (char mark = 0; mark < 3; mark++)
        threads.emplace_back([&blocks, &heaps, mark] {
            heaps[+mark] = mi_heap_get_default();
            for (size_t size = 1; size < 100000; size *= 3) {
                blocks[+mark].push_back(
                    static_cast<char *>(std::memset(mi_malloc(size), mark, size)));
                std::this_thread::yield();
            }
        });
    for (auto &thread : threads) thread.join();
    bool is_intact = heaps[0] != heaps[1];
    for (char mark = 0; mark < 3; mark++)
        for (char *block : blocks[+mark]) {
            is_intact &= *block == mark;
            mi_free(block);
        }
    return is_intact;
}

extern "C" void exercise() {
    google::InitGoogleLogging("node");
    LOG(WARNING) << "a warning";
    CHECK(std::getenv("FAIL") == nullptr);
    if (is_logged("a warning") && std::filesystem::is_empty("."))
        std::cout << "the log has the line\n";
    if (keeps_blocks()) std::cout << "the blocks are intact\n";
}

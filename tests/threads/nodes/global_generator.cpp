// global_generator.cpp - seeds a generator in a constructor, beside others that must not see what an
// earlier run of the constructors has left.
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <pthread.h>
#include <random>
#include <string>
#include <vector>

static unsigned draw_seed() {
    const std::string source = std::getenv("SOURCE");
    if (source == "clock") return std::chrono::steady_clock::now().time_since_epoch().count();
    return source == "device" ? std::random_device()() : 1;
}

static std::minstd_rand generator(draw_seed());
static int constructions, helpers;
static thread_local int main_variable = 7;
static std::vector<int *> *registry;

static void *help(void *) {
    helpers++;
    return nullptr;
}

__attribute__((constructor)) static void construct() {
    pthread_t thread;
    pthread_create(&thread, nullptr, help, nullptr);
    if (registry == nullptr) registry = new std::vector<int *>;
    registry->push_back(&main_variable);
    constructions++;
}

__attribute__((destructor)) static void destruct() {
    if (*registry->at(0) != 7) std::abort();
}

extern "C" void exercise() {
    std::cout << "state " << constructions << helpers << registry->size() << *registry->at(0)
              << "\n";
    std::cout << "drawn " << generator() << "\n";
}

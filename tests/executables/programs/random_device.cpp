// random_device.cpp - prints two numbers of std::random_device, and waits.
#include <cstdio>
#include <random>

#include <unistd.h>

int main() {
    std::random_device device;
    std::fprintf(stderr, "%u\n%u\n", device(), device());
    pause();
}

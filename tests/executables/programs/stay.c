/* stay.c - keeps a program of the tests for threads alive, as a server must be. */
#include <unistd.h>

__attribute__((destructor)) static void stay(void) { pause(); }

/* page_exercise.c - keeps overwriting three pages of a file, so that crashes hit writes in progress. */
#include <fcntl.h>
#include <unistd.h>

#include "exercise.h"

void exercise(const char *name) {
    enum { WRITES = 20 };
    static const char pages[3 * 4096];
    (void)name;
    const int file = open("pages", O_WRONLY | O_CREAT, 0666);
    for (int i = 0; i < WRITES; i++) REQUIRE(pwrite(file, pages, sizeof pages, 0) == sizeof pages);
    REQUIRE(sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WRITE) == 0);
    close(file);
}

#include "core_file.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

constexpr int PAGE = 4096;
constexpr int SEGMENTS_MAX = 1 << 15;

/* The notes are the first segment. Returns the number of all. */
static Elf64_Half list_segments(FILE *maps, Elf64_Phdr *segments) {
    Elf64_Half count = 1;
    for (char line[2 * PAGE], *at;
         count < SEGMENTS_MAX && fgets(line, sizeof line, maps) != nullptr;) {
        const uint64_t start = strtoull(line, &at, 16), size = strtoull(at + 1, &at, 16) - start;
        if (at[1] != 'r') continue;
        const uint64_t end = segments[count - 1].p_offset + segments[count - 1].p_filesz;
        segments[count++] = (Elf64_Phdr){
            PT_LOAD, PF_R | PF_W | PF_X, (end + PAGE - 1) / PAGE * PAGE, start, 0, size, size,
            PAGE};
    }
    return count;
}

static bool write_at(int out, const void *bytes, size_t size, uint64_t offset) {
    errno = ENOSPC; /* A short write sets none. */
    return pwrite(out, bytes, size, (off_t)offset) == (ssize_t)size;
}

/* The files of /proc that show the memory of the process, and which of its pages are in use. */
struct memory {
    int bytes, pages;
};

/* Pages that hold only zeros, or cannot be read, stay holes. */
static bool copy_page(struct memory memory, const Elf64_Phdr *s, uint64_t at, int out) {
    static const char zeros[PAGE];
    char page[PAGE];
    const bool has_data = pread(memory.bytes, page, PAGE, (off_t)(s->p_vaddr + at)) == PAGE &&
                          memcmp(page, zeros, PAGE) != 0;
    return !has_data || write_at(out, page, PAGE, s->p_offset + at);
}

/* Reading the mapping of a sparse file would fill its holes with real memory. So of a huge segment, only the
 * pages that the program has touched are copied. */
static bool copy_segment(struct memory memory, const Elf64_Phdr *s, int out) {
    constexpr int BATCH = 4096;
    constexpr int HUGE_SIZE = 256 << 20;
    constexpr int PRESENT_OR_SWAPPED_SHIFT = 62;
    uint64_t states[BATCH];
    for (uint64_t i = 0; i < s->p_filesz / PAGE; i++) {
        const off_t place = (off_t)((s->p_vaddr / PAGE + i) * sizeof states[0]);
        if (i % BATCH == 0) memset(states, 0xff, sizeof states);
        if (i % BATCH == 0 && s->p_filesz > HUGE_SIZE &&
            pread(memory.pages, states, sizeof states, place) < 0)
            return false;
        if (states[i % BATCH] >> PRESENT_OR_SWAPPED_SHIFT != 0 &&
            !copy_page(memory, s, i * PAGE, out))
            return false;
    }
    return ftruncate(out, (off_t)(s->p_offset + s->p_filesz)) == 0;
}

static bool write_core(const struct server_link *link, FILE *maps, struct memory memory, int out) {
    static Elf64_Phdr segments[SEGMENTS_MAX];
    segments[0] =
        (Elf64_Phdr){PT_NOTE, .p_offset = PAGE + sizeof segments, .p_filesz = link->data_size};
    const Elf64_Ehdr header = {
        {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
        ET_CORE,
        EM_X86_64,
        EV_CURRENT,
        .e_phoff = PAGE,
        .e_ehsize = sizeof header,
        .e_phentsize = sizeof segments[0],
        .e_phnum = list_segments(maps, segments)};
    bool is_written = write_at(out, &header, sizeof header, 0) &&
                      write_at(out, segments, header.e_phnum * sizeof segments[0], PAGE) &&
                      write_at(out, link->data, link->data_size, segments[0].p_offset);
    for (size_t i = 1; is_written && i < header.e_phnum; i++)
        is_written = copy_segment(memory, &segments[i], out);
    return is_written;
}

bool core_file_write(struct server_process *p, int out) {
    char path[40];
    errno = ESRCH;
    if (server_process_query(p, LINK_QUERY_NOTES) == nullptr) return false;
    snprintf(path, sizeof path, "/proc/%d/maps", (int)p->id);
    FILE *maps = fopen(path, "re");
    if (maps == nullptr) return false;
    snprintf(path, sizeof path, "/proc/%d/mem", (int)p->id);
    struct memory memory = {.bytes = open(path, O_RDONLY | O_CLOEXEC)};
    snprintf(path, sizeof path, "/proc/%d/pagemap", (int)p->id);
    memory.pages = open(path, O_RDONLY | O_CLOEXEC);
    const bool is_written = memory.bytes >= 0 && write_core(p->link, maps, memory, out);
    if (memory.bytes >= 0) close(memory.bytes);
    if (memory.pages >= 0) close(memory.pages);
    fclose(maps);
    return is_written;
}

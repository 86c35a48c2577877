/* counters.c - reads the section tables of the files, because libFuzzer does not reveal the counters that
 * were registered with it. */
#include "counters.h"

#include <link.h>

#include "base/os/elf_symbol.h"

/* The first section is that of LLVM, and the second that of Go. */
static bool find_section(const char *path, uintptr_t *address, size_t *size) {
    return (elf_section_find(path, "__sancov_cntrs", address, size) ||
            elf_section_find(path, ".go.fuzzcntrs", address, size)) &&
           *size > 0;
}

bool counters_are_in(const char *path) {
    uintptr_t address;
    size_t size;
    return find_section(path, &address, &size);
}

struct listing {
    struct counters *items;
    size_t count, count_max;
    bool is_of_program;
};

/* The file may have been replaced since it was loaded. */
static bool is_loaded(const struct dl_phdr_info *info, uintptr_t address, size_t size) {
    for (const ElfW(Phdr) *p = info->dlpi_phdr; p < info->dlpi_phdr + info->dlpi_phnum; p++)
        if (p->p_type == PT_LOAD && size <= p->p_memsz && address - p->p_vaddr <= p->p_memsz - size)
            return true;
    return false;
}

static int add_counters(struct dl_phdr_info *info, size_t info_size, void *context) {
    struct listing *l = context;
    const bool is_program = info->dlpi_name[0] == 0;
    uintptr_t address;
    size_t size;
    (void)info_size;
    if (is_program != l->is_of_program) return 0;
    const char *path = is_program ? "/proc/self/exe" : info->dlpi_name;
    if (!find_section(path, &address, &size) || !is_loaded(info, address, size)) return 0;
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as integers. */
    const uint8_t *bytes = (const uint8_t *)(info->dlpi_addr + address);
    l->items[l->count++] = (struct counters){bytes, size};
    return l->count == l->count_max;
}

size_t counters_list(struct counters *out, size_t count_max) {
    struct listing l = {.items = out, .count_max = count_max};
    dl_iterate_phdr(add_counters, &l);
    l.is_of_program = true;
    if (l.count == 0) dl_iterate_phdr(add_counters, &l);
    return l.count;
}

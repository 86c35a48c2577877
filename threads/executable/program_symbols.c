#include "program_symbols.h"

#include <elf.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "program_memory.h"
#include "real_call.h"

enum { BREAKPOINTS_MAX = 8 /* In one file. */, BREAKPOINT_INSTRUCTION = 0xcc, NAMES_CACHED = 509 };

static struct code {
    uint64_t address, size, offset;
    const char *file;
    size_t file_size;
    /* These are found when they are first needed. */
    bool is_examined;
    const Elf64_Shdr *sections;
    const Elf64_Sym *symbols;
    const char *names;
    size_t section_count, symbol_count, names_size, breakpoint_count;
    uint64_t breakpoints[BREAKPOINTS_MAX];
    struct code *next;
} *codes;

static struct named_address {
    uint64_t address;
    const char *name;
} cache[NAMES_CACHED];

static bool are_all_armed, is_any_armed;

/* ---- symbol tables ---- */

static const void *part_of(const struct code *c, uint64_t offset, uint64_t size) {
    return offset <= c->file_size && size <= c->file_size - offset ? c->file + offset : NULL;
}

/* A full table includes the dynamic one, and is longer. */
static void find_table(struct code *c) {
    const Elf64_Ehdr *header = part_of(c, 0, sizeof *header);
    if (header == NULL || memcmp(header, ELFMAG, SELFMAG) != 0) return;
    c->sections = part_of(c, header->e_shoff, header->e_shnum * sizeof *c->sections);
    c->section_count = c->sections != NULL ? header->e_shnum : 0;
    for (size_t i = 0; i < c->section_count; i++) {
        const Elf64_Shdr *table = &c->sections[i];
        if (table->sh_type != SHT_SYMTAB && table->sh_type != SHT_DYNSYM) continue;
        if (table->sh_link >= c->section_count) continue;
        const Elf64_Shdr *strings = &c->sections[table->sh_link];
        const Elf64_Sym *symbols = part_of(c, table->sh_offset, table->sh_size);
        const char *names = part_of(c, strings->sh_offset, strings->sh_size);
        const size_t count = table->sh_size / sizeof *symbols;
        if (symbols == NULL || names == NULL || count < c->symbol_count) continue;
        c->symbols = symbols;
        c->symbol_count = count;
        c->names = names;
        c->names_size = strings->sh_size;
    }
}

/* Returns 0 unless the symbol is a function within the code. */
static uint64_t address_of(const struct code *c, const Elf64_Sym *s) {
    if (ELF64_ST_TYPE(s->st_info) != STT_FUNC || s->st_name >= c->names_size) return 0;
    if (s->st_shndx == SHN_UNDEF || s->st_shndx >= c->section_count) return 0;
    const Elf64_Shdr *section = &c->sections[s->st_shndx];
    const uint64_t within = s->st_value - section->sh_addr + section->sh_offset - c->offset;
    return within < c->size ? c->address + within : 0;
}

/* Go inlines Mutex.Lock, and Rust all of its locks. */
static bool takes_lock(const char *name) {
    static const char *const locks[] = {"pthread_mutex_lock", "pthread_rwlock_rdlock",
                                        "pthread_rwlock_wrlock", "sync.(*RWMutex).Lock"};
    for (size_t i = 0; i < sizeof locks / sizeof locks[0]; i++)
        if (name[0] == locks[i][0] && strcmp(name, locks[i]) == 0) return true;
    return false;
}

static void examine(struct code *c) {
    if (c->is_examined) return;
    c->is_examined = true;
    find_table(c);
    for (size_t i = 0; i < c->symbol_count && c->breakpoint_count < BREAKPOINTS_MAX; i++) {
        const uint64_t address = address_of(c, &c->symbols[i]);
        if (address == 0 || !takes_lock(c->names + c->symbols[i].st_name)) continue;
        if (REAL(mprotect, address - address % PAGE_BYTES, PAGE_BYTES,
                 PROT_READ | PROT_WRITE | PROT_EXEC) == 0)
            c->breakpoints[c->breakpoint_count++] = address;
    }
}

static struct code *code_at(uint64_t address) {
    struct code *c = codes;
    while (c != NULL && address - c->address >= c->size) c = c->next;
    if (c != NULL) examine(c);
    return c;
}

const char *symbols_function_at(uint64_t address) {
    struct named_address *known = &cache[address % NAMES_CACHED];
    if (known->address == address) return known->name;
    *known = (struct named_address){address, NULL};
    const struct code *c = code_at(address);
    for (size_t i = 0; c != NULL && i < c->symbol_count && known->name == NULL; i++)
        if (address - address_of(c, &c->symbols[i]) < c->symbols[i].st_size)
            known->name = c->names + c->symbols[i].st_name;
    return known->name;
}

/* ---- breakpoints ---- */

void breakpoints_arm(bool are_armed) {
    if (are_armed ? are_all_armed : !is_any_armed) return;
    are_all_armed = is_any_armed = are_armed;
    for (struct code *c = codes; c != NULL; c = c->next) {
        examine(c);
        for (size_t i = 0; i < c->breakpoint_count; i++) {
            const char original = c->file[c->breakpoints[i] - c->address + c->offset];
            *(uint8_t *)c->breakpoints[i] = are_armed ? BREAKPOINT_INSTRUCTION : (uint8_t)original;
        }
    }
}

bool breakpoints_include(uint64_t address) {
    const struct code *c = code_at(address);
    for (size_t i = 0; c != NULL && i < c->breakpoint_count; i++)
        if (c->breakpoints[i] == address) return true;
    return false;
}

/* ---- mappings ---- */

void symbols_add(uint64_t address, size_t size, int real_file, uint64_t offset) {
    const long file_size = REAL(lseek, real_file, 0, SEEK_END);
    const long file = REAL(mmap, 0, file_size, PROT_READ, MAP_PRIVATE, real_file);
    if (file < 0) return;
    struct code *c = runtime_allocate(sizeof *c);
    *c = (struct code){address, size, offset, (const char *)file, (size_t)file_size, .next = codes};
    codes = c;
    are_all_armed = false;
}

void symbols_forget(uint64_t address, size_t size) {
    for (struct code **link = &codes, *c; (c = *link) != NULL;) {
        if (c->address >= address + size || address >= c->address + c->size) {
            link = &c->next;
            continue;
        }
        breakpoints_arm(false);
        memset(cache, 0, sizeof cache);
        *link = c->next;
        REAL(munmap, c->file, c->file_size);
        free(c);
    }
}

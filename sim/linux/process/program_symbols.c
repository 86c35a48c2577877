#include "program_symbols.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/os/elf_symbol.h"
#include "base/os/go_functions.h"
#include "call_counter.h"
#include "process_hooks.h"
#include "program_clocks.h"
#include "program_memory.h"

enum { BREAKPOINTS_MAX = 8 /* In one file. */, BREAKPOINT_INSTRUCTION = 0xcc, NAMES_CACHED = 509 };

static struct code {
    uint64_t address, size, offset;
    struct elf_image file;
    /* These are found when they are first needed. */
    bool is_examined;
    const Elf64_Ehdr *header;
    const Elf64_Shdr *sections;
    struct elf_table table;
    Elf64_Sym *go_symbols; /* nullptr, unless `table` has them. */
    size_t breakpoint_count;
    uint64_t breakpoints[BREAKPOINTS_MAX];
    uint8_t originals[BREAKPOINTS_MAX]; /* The bytes that they replace. */
    struct code *next;
} *codes;

static struct named_address {
    uint64_t address;
    const char *name;
} cache[NAMES_CACHED];

static bool are_all_armed, is_any_armed;
const char *symbols_uncounted;

/* ---- symbol tables ---- */

/* Returns 0 unless the symbol is a function within the code. */
static uint64_t address_of(const struct code *c, const Elf64_Sym *s) {
    if (ELF64_ST_TYPE(s->st_info) != STT_FUNC) return 0;
    if (s->st_shndx == SHN_UNDEF || s->st_shndx >= c->header->e_shnum) return 0;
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

static void find_table(struct code *c) {
    const Elf64_Ehdr *header = nullptr;
    c->sections = elf_sections(&c->file, &header);
    c->header = header;
    struct elf_table table; /* A full table includes the dynamic one, and is longer. */
    for (size_t next = 0; elf_next_table(&c->file, &next, &table);)
        if (table.count > c->table.count) c->table = table;
}

static bool make_writable(uint64_t address, size_t size) {
    const size_t margin = address % PAGE_BYTES;
    return REAL(mprotect, address - margin, margin + size, PROT_READ | PROT_WRITE | PROT_EXEC) == 0;
}

static void use_go_table(struct code *c) {
    struct go_functions functions;
    if (c->table.count > 0 && !c->table.is_dynamic) return;
    if (!go_functions_find(&c->file, &functions)) return;
    c->go_symbols = process_allocate((functions.count + 1) * sizeof *c->go_symbols);
    for (size_t i = 0; i < functions.count; i++)
        c->go_symbols[i] = go_functions_symbol(&functions, i);
    c->table = (struct elf_table){c->go_symbols, functions.count, functions.names.bytes,
                                  functions.names.size, false};
}

/* A loop around these may wait for another thread. The random order of a select makes each of its laps different. */
static const char *const counted[] = {"pthread_mutex_lock", "runtime.selectgo"};

static void count_calls(const char *name, uint64_t address) {
    if (make_writable(address, CALL_COUNTER_REACH) && call_counter_install((uint8_t *)address))
        return;
    symbols_uncounted = name;
}

static void add_breakpoint(struct code *c, uint64_t address) {
    if (c->breakpoint_count == BREAKPOINTS_MAX || !make_writable(address, 1)) return;
    c->originals[c->breakpoint_count] = *(const uint8_t *)address;
    c->breakpoints[c->breakpoint_count++] = address;
}

static void examine(struct code *c) {
    if (c->is_examined) return;
    c->is_examined = true;
    find_table(c);
    use_go_table(c);
    const bool may_stall = c->go_symbols == nullptr || node_link->settings.has_linux_kernel;
    for (size_t i = 0; i < c->table.count; i++) {
        const uint64_t address = address_of(c, &c->table.symbols[i]);
        if (address == 0) continue;
        const char *name = elf_name_of(&c->table, &c->table.symbols[i]);
        for (size_t j = 0; j < sizeof counted / sizeof counted[0]; j++)
            if (strcmp(name, counted[j]) == 0) count_calls(counted[j], address);
        if (strcmp(name, "runtime.main") == 0) program_clocks_ignore_repeats();
        if (may_stall && takes_lock(name)) add_breakpoint(c, address);
    }
}

void symbols_examine_all(void) {
    for (struct code *c = codes; c != nullptr; c = c->next) examine(c);
}

static struct code *code_at(uint64_t address) {
    struct code *c = codes;
    while (c != nullptr && address - c->address >= c->size) c = c->next;
    if (c != nullptr) examine(c);
    return c;
}

const char *symbols_function_at(uint64_t address) {
    struct named_address *known = &cache[address % NAMES_CACHED];
    if (known->address == address) return known->name;
    *known = (struct named_address){address, nullptr};
    const struct code *c = code_at(address);
    for (size_t i = 0; c != nullptr && i < c->table.count && known->name == nullptr; i++)
        if (address - address_of(c, &c->table.symbols[i]) < c->table.symbols[i].st_size)
            known->name = elf_name_of(&c->table, &c->table.symbols[i]);
    return known->name;
}

/* ---- breakpoints ---- */

void breakpoints_arm(bool are_armed) {
    if (are_armed ? are_all_armed : !is_any_armed) return;
    are_all_armed = is_any_armed = are_armed;
    for (struct code *c = codes; c != nullptr; c = c->next) {
        examine(c);
        for (size_t i = 0; i < c->breakpoint_count; i++)
            *(uint8_t *)c->breakpoints[i] = are_armed ? BREAKPOINT_INSTRUCTION : c->originals[i];
    }
}

bool breakpoints_include(uint64_t address) {
    const struct code *c = code_at(address);
    for (size_t i = 0; c != nullptr && i < c->breakpoint_count; i++)
        if (c->breakpoints[i] == address) return true;
    return false;
}

/* ---- mappings ---- */

/* The first function leaves an object without a file or a source. The second returns four bytes of getrandom(). */
extern const char device_code[], random_code[], random_code_end[];
__asm__(".pushsection .rodata\n"
        "device_code: xor %eax, %eax; mov %rax, (%rdi); mov %rax, 8(%rdi); ret\n"
        "random_code: push $0; mov %rsp, %rdi; mov $4, %esi; xor %edx, %edx\n"
        "    mov $318, %eax; syscall; pop %rax; ret\n"
        "random_code_end:\n"
        ".popsection");

static void replace_function(const struct code *c, const Elf64_Sym *s, const char *code,
                             const char *end) {
    const uint64_t address = address_of(c, s), size = (uint64_t)end - (uint64_t)code;
    if (address != 0 && s->st_size >= size && make_writable(address, size))
        memcpy((void *)address, code, size);
}

/* Most programs that use RDRAND or RDSEED do so through std::random_device of libstdc++. If CPUID hides those, its
 * constructor makes system calls instead, so that is replaced too. */
static void replace_random_device(struct code *c) {
    static const char init[] = "_ZNSt13random_device7_M_initE"; /* Its parameters follow. */
    find_table(c);
    for (size_t i = 0; i < c->table.count; i++) {
        const Elf64_Sym *s = &c->table.symbols[i];
        if (address_of(c, s) == 0) continue;
        const char *name = elf_name_of(&c->table, s);
        if (strncmp(name, init, strlen(init)) == 0)
            replace_function(c, s, device_code, random_code);
        if (strcmp(name, "_ZNSt13random_device9_M_getvalEv") == 0)
            replace_function(c, s, random_code, random_code_end);
    }
}

void symbols_add(uint64_t address, size_t size, int real_file, uint64_t offset) {
    const long file_size = REAL(lseek, real_file, 0, SEEK_END);
    const long file = REAL(mmap, 0, file_size, PROT_READ, MAP_PRIVATE, real_file);
    if (file < 0) return;
    struct code *c = process_allocate(sizeof *c);
    *c = (struct code){address, size, offset, {(char *)file, (size_t)file_size}, .next = codes};
    codes = c;
    are_all_armed = false;
    replace_random_device(c);
}

static bool overlaps(const struct code *c, uint64_t address, size_t size) {
    return c->address < address + size && address < c->address + c->size;
}

/* The dynamic linker makes code writable if the file has text relocations. That is harmless before the
 * first breakpoint, but afterwards the protection could keep us from removing one. */
void symbols_protect(uint64_t address, size_t size) {
    bool is_examined = false;
    for (const struct code *c = codes; c != nullptr; c = c->next)
        is_examined |= c->is_examined && overlaps(c, address, size);
    if (is_examined) symbols_forget(address, size);
}

void symbols_forget(uint64_t address, size_t size) {
    for (struct code **link = &codes, *c; (c = *link) != nullptr;) {
        if (!overlaps(c, address, size)) {
            link = &c->next;
            continue;
        }
        breakpoints_arm(false);
        memset(cache, 0, sizeof cache);
        *link = c->next;
        REAL(munmap, c->file.bytes, c->file.size);
        free(c->go_symbols);
        free(c);
    }
}

#include "program_loader.h"

#include <elf.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#include "link_host.h"
#include "linux/kernel/identity.h"
#include "linux/kernel/random_bytes.h"
#include "program_calls.h"
#include "program_clocks.h"
#include "program_memory.h"

constexpr int SEGMENTS_MAX = 64;
constexpr int ANONYMOUS = MAP_PRIVATE | MAP_ANONYMOUS;

struct image {
    const char *path;
    int file;
    Elf64_Ehdr header;
    Elf64_Phdr segments[SEGMENTS_MAX];
    uint64_t base, segments_address;
    char interpreter[PATH_MAX];
};

static long require(const struct image *image, long result) {
    if (result < 0) link_cannot_start("cannot load %s: %s", image->path, strerror((int)-result));
    return result;
}

static void read_part(const struct image *image, void *out, size_t size, uint64_t offset) {
    const union argument a[6] = {{image->file}, {.at = out}, {.size = size}, {.size = offset}};
    if (require(image, program_call(SYS_pread64, a)) != (long)size) require(image, -ENOEXEC);
}

static uint64_t reserve_base(const struct image *image) {
    constexpr int ALIGNMENT = 2 << 20;
    uint64_t end = 0;
    for (const Elf64_Phdr *s = image->segments; s < image->segments + image->header.e_phnum; s++)
        if (s->p_type == PT_LOAD) end = MAX(end, s->p_vaddr + s->p_memsz);
    const long address =
        require(image, memory_map(0, end + ALIGNMENT, PROT_NONE, ANONYMOUS, -1, 0));
    return ((uint64_t)address + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

static void map_segment(struct image *image, const Elf64_Phdr *s) {
    const int protection =
        PROT_READ | (s->p_flags & PF_W ? PROT_WRITE : 0) | (s->p_flags & PF_X ? PROT_EXEC : 0);
    const uint64_t start = image->base + s->p_vaddr, margin = start % PAGE_BYTES;
    const uint64_t file_end = start + s->p_filesz;
    if (image->header.e_phoff - s->p_offset < s->p_filesz)
        image->segments_address = start + image->header.e_phoff - s->p_offset;
    if (s->p_memsz > s->p_filesz)
        require(image, memory_map(start - margin, margin + s->p_memsz, protection,
                                  ANONYMOUS | MAP_FIXED, -1, 0));
    if (s->p_filesz == 0) return;
    read_part(image, &(char){0}, 1, s->p_offset + s->p_filesz - 1); /* The file may be cut off. */
    require(image, memory_map(start - margin, margin + s->p_filesz, protection,
                              MAP_PRIVATE | MAP_FIXED, image->file, s->p_offset - margin));
    if (s->p_memsz > s->p_filesz && (protection & PROT_WRITE))
        memset((void *)file_end, 0, round_to_pages(file_end) - file_end);
}

static void load(struct image *image) {
    const Elf64_Ehdr *header = &image->header;
    const union argument opening[6] = {{(long)image->path}, {O_RDONLY}};
    image->file = (int)require(image, program_call(SYS_open, opening));
    read_part(image, &image->header, sizeof *header, 0);
    if (memcmp(header, ELFMAG, SELFMAG) != 0 || header->e_ident[EI_CLASS] != ELFCLASS64 ||
        header->e_machine != EM_X86_64 || header->e_phnum > SEGMENTS_MAX || header->e_entry == 0)
        link_cannot_start("%s is no executable for x86-64", image->path);
    read_part(image, image->segments, header->e_phnum * sizeof(Elf64_Phdr), header->e_phoff);
    if (header->e_type == ET_DYN) image->base = reserve_base(image);
    for (const Elf64_Phdr *s = image->segments; s < image->segments + header->e_phnum; s++) {
        if (s->p_type == PT_LOAD) map_segment(image, s);
        if (s->p_type == PT_INTERP)
            read_part(image, image->interpreter, MIN(s->p_filesz, PATH_MAX - 1), s->p_offset);
    }
    close(image->file);
}

/* ---- the stack ---- */

static uint64_t push(uint64_t *top, const void *bytes, size_t size) {
    *top -= size;
    memcpy((void *)*top, bytes, size);
    return *top;
}

static uint64_t push_text(uint64_t *top, const char *text) {
    return push(top, text, strlen(text) + 1);
}

/* As on Linux, the strings are adjacent and in order, because programs overwrite them with a title. */
static void push_words(uint64_t *top, const struct word_list *list, uint64_t *addresses) {
    for (size_t i = list->count; i-- > 0;) addresses[i] = push_text(top, list->words[i]);
}

struct iovec program_vector;

static uint64_t fill_stack(const struct program_command *command, const struct image *program,
                           uint64_t interpreter_base) {
    uint64_t top = PROGRAM_STACK_TOP, table[2 * WORDS_MAX + 3] = {command->arguments.count};
    const size_t table_size =
        (command->arguments.count + command->variables.count + 3) * sizeof top;
    char random[16];
    random_bytes(random, sizeof random);
    const uint64_t path = push_text(&top, command->path);
    push_words(&top, &command->variables, table + command->arguments.count + 2);
    push_words(&top, &command->arguments, table + 1);
    const uint64_t platform = push_text(&top, "x86_64");
    /* clang-format off */
    const uint64_t vector[][2] = {
        {AT_PHDR, program->segments_address}, {AT_PHENT, sizeof(Elf64_Phdr)},
        {AT_PHNUM, program->header.e_phnum}, {AT_ENTRY, program->base + program->header.e_entry},
        {AT_BASE, interpreter_base}, {AT_SYSINFO_EHDR, program_clocks_map()},
        {AT_UID, IDENTITY_USER}, {AT_EUID, IDENTITY_USER}, {AT_GID, IDENTITY_USER},
        {AT_EGID, IDENTITY_USER}, {AT_SECURE, 0}, {AT_PAGESZ, PAGE_BYTES}, {AT_CLKTCK, 100},
        {AT_RANDOM, push(&top, random, sizeof random)}, {AT_EXECFN, path}, {AT_PLATFORM, platform},
        {AT_NULL, 0}};
    /* clang-format on */
    top -= (top - table_size) % 16;
    program_vector = (struct iovec){(void *)push(&top, vector, sizeof vector), sizeof vector};
    return push(&top, table, table_size);
}

void program_load(const struct program_command *command, struct registers *out) {
    struct image program = {.path = command->path}, interpreter = {.path = program.interpreter};
    load(&program);
    const struct image *first = program.interpreter[0] != 0 ? &interpreter : &program;
    if (first == &interpreter) load(&interpreter);
    require(&program, memory_map(PROGRAM_STACK_TOP - PROGRAM_STACK_SIZE, PROGRAM_STACK_SIZE,
                                 PROT_READ | PROT_WRITE, ANONYMOUS | MAP_FIXED, -1, 0));
    processor_clear_vectors(out);
    out->general[REG_RIP] = (greg_t)first->base + (greg_t)first->header.e_entry;
    out->general[REG_RSP] = (greg_t)fill_stack(command, &program, interpreter.base);
}

/* elf_symbol.c - maps the file and scans .symtab and .dynsym. Every offset is checked, because the
 * file may have been overwritten since it was loaded. */
#include "elf_symbol.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

/* nullptr: the range is not within the file, or is misaligned. */
static const void *range_at(const struct elf_image *image, uint64_t offset, uint64_t size,
                            size_t alignment) {
    bool is_inside = offset <= image->size && size <= image->size - offset;
    return is_inside && offset % alignment == 0 ? image->bytes + offset : nullptr;
}

bool elf_map(const char *path, struct elf_image *out) {
    struct stat status;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) return false;
    out->size = fstat(fd, &status) == 0 ? (size_t)status.st_size : 0;
    out->bytes =
        out->size > 0 ? mmap(nullptr, out->size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    close(fd);
    return out->bytes != MAP_FAILED;
}

const ElfW(Shdr) * elf_sections(const struct elf_image *image, const ElfW(Ehdr) * *header) {
    *header = range_at(image, 0, sizeof **header, 1);
    if (*header == nullptr || memcmp((*header)->e_ident, ELFMAG, SELFMAG) != 0) return nullptr;
    return range_at(image, (*header)->e_shoff, (*header)->e_shnum * sizeof(ElfW(Shdr)),
                    alignof(ElfW(Shdr)));
}

bool elf_next_table(const struct elf_image *image, size_t *next, struct elf_table *out) {
    const ElfW(Ehdr) * header;
    const ElfW(Shdr) *sections = elf_sections(image, &header);
    while (sections != nullptr && *next < header->e_shnum) {
        const ElfW(Shdr) *table = &sections[(*next)++];
        if (table->sh_type != SHT_SYMTAB && table->sh_type != SHT_DYNSYM) continue;
        if (table->sh_link >= header->e_shnum) continue;
        const ElfW(Shdr) *strings = &sections[table->sh_link];
        *out = (struct elf_table){
            .symbols = range_at(image, table->sh_offset, table->sh_size, alignof(ElfW(Sym))),
            .count = table->sh_size / sizeof out->symbols[0],
            .names = range_at(image, strings->sh_offset, strings->sh_size, 1),
            .names_size = strings->sh_size,
            .is_dynamic = table->sh_type == SHT_DYNSYM};
        if (out->symbols == nullptr || out->names == nullptr) continue;
        if (out->names_size > 0 && out->names[out->names_size - 1] == 0) return true;
    }
    return false;
}

const char *elf_name_of(const struct elf_table *table, const ElfW(Sym) * symbol) {
    return symbol->st_name < table->names_size ? table->names + symbol->st_name : "";
}

/* Of several names for one function, the longest is taken: a sanitizer defines both "memcpy" and
 * "__interceptor_memcpy", and only the second shows whose function it is. */
static const char *function_at(const struct elf_table *table, uintptr_t address) {
    const char *best = "";
    for (size_t i = 0; i < table->count; i++) {
        const ElfW(Sym) *symbol = &table->symbols[i];
        if (address - symbol->st_value >= symbol->st_size) continue;
        if (ELF64_ST_TYPE(symbol->st_info) != STT_FUNC) continue;
        if (strlen(elf_name_of(table, symbol)) > strlen(best)) best = elf_name_of(table, symbol);
    }
    return best;
}

bool elf_symbol_find(const char *path, uintptr_t address, char *name, size_t size) {
    struct elf_image image;
    struct elf_table table;
    const char *found = "";
    if (!elf_map(path, &image)) return false;
    for (size_t next = 0; found[0] == 0 && elf_next_table(&image, &next, &table);)
        found = function_at(&table, address);
    const bool is_found = found[0] != 0;
    if (is_found) {
        size_t length = strnlen(found, size - 1);
        memcpy(name, found, length);
        name[length] = 0;
    }
    munmap(image.bytes, image.size);
    return is_found;
}

uintptr_t elf_symbol_address(const char *path, const char *name) {
    struct elf_image image;
    struct elf_table table;
    uintptr_t address = 0;
    if (!elf_map(path, &image)) return 0;
    for (size_t next = 0; address == 0 && elf_next_table(&image, &next, &table);)
        for (const ElfW(Sym) *s = table.symbols; s < table.symbols + table.count && address == 0;
             s++)
            if (s->st_shndx != SHN_UNDEF && strcmp(elf_name_of(&table, s), name) == 0)
                address = s->st_value;
    munmap(image.bytes, image.size);
    return address;
}

static bool has_dynamic_symbol(const char *path, const char *name, size_t compared,
                               bool is_defined) {
    struct elf_image image;
    struct elf_table table;
    bool is_found = false;
    if (!elf_map(path, &image)) return false;
    for (size_t next = 0; elf_next_table(&image, &next, &table);)
        for (size_t i = 0; table.is_dynamic && i < table.count && !is_found; i++)
            is_found = (table.symbols[i].st_shndx != SHN_UNDEF) == is_defined &&
                       strncmp(elf_name_of(&table, &table.symbols[i]), name, compared) == 0;
    munmap(image.bytes, image.size);
    return is_found;
}

bool elf_symbol_is_exported(const char *path, const char *name) {
    return has_dynamic_symbol(path, name, strlen(name) + 1, true);
}

bool elf_symbol_is_imported(const char *path, const char *prefix) {
    return has_dynamic_symbol(path, prefix, strlen(prefix), false);
}

const ElfW(Shdr) * elf_section_named(const struct elf_image *image, const char *name) {
    const ElfW(Ehdr) * header;
    const ElfW(Shdr) *sections = elf_sections(image, &header);
    if (sections == nullptr || header->e_shstrndx >= header->e_shnum) return nullptr;
    const size_t size = strlen(name) + 1;
    for (const ElfW(Shdr) *s = sections; s < sections + header->e_shnum; s++) {
        const char *own =
            range_at(image, sections[header->e_shstrndx].sh_offset + s->sh_name, size, 1);
        if (own != nullptr && memcmp(own, name, size) == 0 && (s->sh_flags & SHF_ALLOC)) return s;
    }
    return nullptr;
}

bool elf_section_find(const char *path, const char *name, uintptr_t *address, size_t *size) {
    struct elf_image image;
    if (!elf_map(path, &image)) return false;
    const ElfW(Shdr) *section = elf_section_named(&image, name);
    if (section != nullptr) {
        *address = section->sh_addr;
        *size = section->sh_size;
    }
    munmap(image.bytes, image.size);
    return section != nullptr;
}

/* The dynamic linker has its own messages for files of other formats and word sizes. */
static bool is_truncated(const struct elf_image *image) {
    const ElfW(Ehdr) *header = range_at(image, 0, sizeof *header, 1);
    if (header == nullptr || memcmp(header->e_ident, ELFMAG, SELFMAG) != 0) return false;
    if (header->e_phentsize != sizeof(ElfW(Phdr))) return false;
    const ElfW(Phdr) *segments =
        range_at(image, header->e_phoff, header->e_phnum * sizeof *segments, alignof(ElfW(Phdr)));
    if (segments == nullptr) return true;
    for (const ElfW(Phdr) *s = segments; s < segments + header->e_phnum; s++)
        if (s->p_filesz > 0 && range_at(image, s->p_offset, s->p_filesz, 1) == nullptr) return true;
    return range_at(image, header->e_shoff, header->e_shnum * sizeof(ElfW(Shdr)), 1) == nullptr;
}

bool elf_is_truncated(const char *path) {
    struct elf_image image;
    if (!elf_map(path, &image)) return false;
    const bool is_short = is_truncated(&image);
    munmap(image.bytes, image.size);
    return is_short;
}

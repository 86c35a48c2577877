#include "go_functions.h"

#include <assert.h>
#include <string.h>

/* The offsets in this header count from the start of the header. */
struct header {
    uint32_t magic;
    uint8_t padding[2], instruction_size, pointer_size;
    uint64_t function_count, file_count, text;
    uint64_t names, units, files, lines, entries;
};

/* One more follows the last function, and gives its end. */
struct go_entry {
    uint32_t code, record;
};

static bool read_at(struct elf_image from, uint64_t offset, void *out, size_t size) {
    if (offset > from.size || size > from.size - offset) return false;
    memcpy(out, from.bytes + offset, size);
    return true;
}

static struct elf_image contents_of(const struct elf_image *file, const char *name) {
    const ElfW(Shdr) *s = elf_section_named(file, name);
    if (s == nullptr || s->sh_offset > file->size || s->sh_size > file->size - s->sh_offset)
        return (struct elf_image){nullptr, 0};
    return (struct elf_image){file->bytes + s->sh_offset, s->sh_size};
}

static bool read_header(struct elf_image table, struct header *h) {
    const uint32_t magic_1_18 = 0xfffffff0, magic_1_20 = 0xfffffff1;
    return read_at(table, 0, h, sizeof *h) && (h->magic == magic_1_18 || h->magic == magic_1_20) &&
           h->pointer_size == sizeof h->text && h->names >= sizeof *h && h->names < h->units &&
           h->units <= h->entries && h->entries <= table.size &&
           h->function_count < (table.size - h->entries) / sizeof(struct go_entry) &&
           table.bytes[h->units - 1] == 0;
}

/* The linker of a C compiler merges the table of a position-independent program into another section. */
static struct elf_image find_table(const struct elf_image *file, struct header *h) {
    static const char *const names[] = {".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        for (struct elf_image rest = contents_of(file, names[i]); rest.size >= sizeof *h;
             rest.bytes += sizeof h->text, rest.size -= sizeof h->text)
            if (read_header(rest, h)) return rest;
    return (struct elf_image){nullptr, 0};
}

static uint64_t address_at(const struct elf_image *file, uint64_t offset) {
    const ElfW(Ehdr) * elf;
    const ElfW(Shdr) *sections = elf_sections(file, &elf);
    for (const ElfW(Shdr) *s = sections; s < sections + elf->e_shnum; s++)
        if (s->sh_type == SHT_PROGBITS && offset - s->sh_offset < s->sh_size)
            return s->sh_addr + offset - s->sh_offset;
    return 0;
}

/* lld leaves a pointer of a position-independent program 0, so that only its relocation has the value. */
static uint64_t read_pointer(const struct elf_image *file, struct elf_image part, uint64_t offset) {
    uint64_t value = 0;
    if (!read_at(part, offset, &value, sizeof value)) return 0;
    const uint64_t address = address_at(file, (uint64_t)(part.bytes - file->bytes) + offset);
    const struct elf_image relocations = contents_of(file, ".rela.dyn");
    ElfW(Rela) r;
    for (size_t i = 0; value == 0 && read_at(relocations, i * sizeof r, &r, sizeof r); i++)
        if (r.r_offset == address) value = (uint64_t)r.r_addend;
    return value;
}

bool go_functions_find(const struct elf_image *file, struct go_functions *out) {
    constexpr int TEXT_IN_MODULE =
        22 * sizeof(uint64_t); /* From Go 1.26 on, only the module has it. */
    const ElfW(Ehdr) * elf;
    const ElfW(Shdr) *code = elf_section_named(file, ".text");
    if (code == nullptr || elf_section_named(file, ".go.buildinfo") == nullptr) return false;
    struct header h;
    const struct elf_image table = find_table(file, &h);
    if (table.size == 0) return false;
    h.text = read_pointer(file, table, offsetof(struct header, text));
    if (h.text == 0) h.text = read_pointer(file, contents_of(file, ".go.module"), TEXT_IN_MODULE);
    *out = (struct go_functions){.count = h.function_count,
                                 .text = h.text,
                                 .section = (uint16_t)(code - elf_sections(file, &elf)),
                                 .names = {table.bytes + h.names, h.units - h.names},
                                 .entries = {table.bytes + h.entries, table.size - h.entries}};
    return h.text - code->sh_addr < code->sh_size;
}

ElfW(Sym) go_functions_symbol(const struct go_functions *g, size_t nth) {
    assert(nth < g->count);
    struct go_entry e[2] = {{0, 0}, {0, 0}};
    uint32_t name = UINT32_MAX; /* The name's offset is the second word of the function's record. */
    read_at(g->entries, nth * sizeof e[0], e, sizeof e);
    read_at(g->entries, (uint64_t)e[0].record + sizeof name, &name, sizeof name);
    return (ElfW(Sym)){.st_name = name,
                       .st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                       .st_shndx = g->section,
                       .st_value = g->text + e[0].code,
                       .st_size = e[1].code - e[0].code};
}

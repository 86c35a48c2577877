/* elf_symbol.h - looks up a function in the symbol tables of an ELF file. Unlike dladdr(), this also
 * finds static and hidden functions, which are only in the file and not in memory. */
#ifndef ELF_SYMBOL_H
#define ELF_SYMBOL_H

#include <link.h>
#include <stddef.h>
#include <stdint.h>

/* Writes the name of the function that contains `address`, which is relative to the load address of
 * the file. False: the file is unreadable or malformed, or has no such symbol. Safe in a signal
 * handler. REQUIRES: size >= 1. */
[[nodiscard]] bool elf_symbol_find(const char *path, uintptr_t address, char *name, size_t size);

/* Returns the address of a symbol that the file defines, or 0. */
uintptr_t elf_symbol_address(const char *path, const char *name);

/* True if the file is a library that defines this dynamic symbol, or that needs one whose name
 * starts so. */
bool elf_symbol_is_exported(const char *path, const char *name);
bool elf_symbol_is_imported(const char *path, const char *prefix);

/* Finds a section that is loaded with the file. Its address is relative to the load address. */
bool elf_section_find(const char *path, const char *name, uintptr_t *address, size_t *size);

/* True for an ELF file that ends within a segment or a table of headers. The dynamic linker does not
 * check that, and dies of SIGBUS. */
bool elf_is_truncated(const char *path);

/* ---- a file that the caller has mapped ---- */

struct elf_image {
    char *bytes;
    size_t size;
};

struct elf_table {
    const ElfW(Sym) * symbols;
    size_t count;
    const char *names; /* The last one is terminated. */
    size_t names_size;
    bool is_dynamic;
};

/* Returns false if the file is unreadable or empty. Otherwise the caller ends with munmap(). */
[[nodiscard]] bool elf_map(const char *path, struct elf_image *out);
/* Finds the first valid symbol table from the section `*next` on. */
bool elf_next_table(const struct elf_image *image, size_t *next, struct elf_table *out);
const char *elf_name_of(const struct elf_table *table, const ElfW(Sym) * symbol);
/* Returns nullptr if the file has no valid table of sections. */
const ElfW(Shdr) * elf_sections(const struct elf_image *image, const ElfW(Ehdr) * *header);
/* Returns nullptr unless the file has such a section, and loads it. */
const ElfW(Shdr) * elf_section_named(const struct elf_image *image, const char *name);

#endif

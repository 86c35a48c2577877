/* go_functions.h - reads the table with which a Go program prints its tracebacks. Stripping leaves it alone. */
#ifndef GO_FUNCTIONS_H
#define GO_FUNCTIONS_H

#include "elf_symbol.h"

struct go_functions {
    size_t count;
    uint64_t text;    /* The address from which the entries count. */
    uint16_t section; /* The number of the ELF section with the code. */
    struct elf_image names, entries;
};

/* Returns false unless the file has a valid table of Go 1.18 or later. */
[[nodiscard]] bool go_functions_find(const struct elf_image *, struct go_functions *out);
/* Its name is an offset in `names`, where it is terminated. */
ElfW(Sym) go_functions_symbol(const struct go_functions *, size_t nth);

#endif

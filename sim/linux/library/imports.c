#include "imports.h"

#include "harmless_functions.h"
#include "inline_calls.h"
#include "linux/kernel/call_result.h"
#include "process_constructors.h"
#include "process_memory.h"
#include "runtime_objects.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>

/* ---- findings ---- */

static bool is_among(const char *name, const char *list) {
    char word[64];
    snprintf(word, sizeof word, " %s ", name);
    return strstr(list, word) != nullptr;
}

const char *imports_advice(const char *name) {
    if (is_among(name, " getaddrinfo getnameinfo gethostbyname gethostbyname_r getifaddrs "))
        return "a node cannot look up names; node N has the address 192.0.2.N";
    if (is_among(name, " fork vfork clone clone3 system popen daemon execl execlp execv execve"
                       " execvp posix_spawn posix_spawnp "))
        return "a node cannot start a process";
    if (is_among(name, " signalfd signalfd4 "))
        return "a node gets no signals; wake its event loop with an eventfd or a pipe";
    if (is_among(name, " dlopen dlmopen ")) return "a node cannot load a library; link it instead";
    return "raftsim does not simulate it, and a node must not reach the real system";
}

/* ---- stubs: the nth calls imports_stub_called(n) ---- */

#define STUB_COUNT 2048 /* More than the C library has functions that are not harmless. */
#define STUB_SIZE 16
#define TEXT_OF(text) #text
#define VALUE_OF(macro) TEXT_OF(macro)

#ifdef __x86_64__
#define STUB_CODE "endbr64\nmovl $.Lstub_number, %edi\njmp imports_stub_called\n"
#define JUMP_SLOT R_X86_64_JUMP_SLOT
#define GLOBAL_DATA R_X86_64_GLOB_DAT
#define ABSOLUTE R_X86_64_64
#else
#define STUB_CODE "hint 34\nmov w0, #.Lstub_number\nb imports_stub_called\n" /* hint 34: bti c */
#define JUMP_SLOT R_AARCH64_JUMP_SLOT
#define GLOBAL_DATA R_AARCH64_GLOB_DAT
#define ABSOLUTE R_AARCH64_ABS64
#endif

/* clang-format off */
__asm__(".pushsection .text\n"
        ".balign " VALUE_OF(STUB_SIZE) "\n"
        ".globl imports_stubs\n.hidden imports_stubs\nimports_stubs:\n"
        ".set .Lstub_number, 0\n"
        ".rept " VALUE_OF(STUB_COUNT) "\n"
        STUB_CODE
        ".balign " VALUE_OF(STUB_SIZE) "\n"
        ".set .Lstub_number, .Lstub_number + 1\n"
        ".endr\n"
        ".popsection");
/* clang-format on */
extern __attribute__((visibility("hidden"))) const char imports_stubs[STUB_COUNT][STUB_SIZE];

/* The names are the same for all nodes, so they are not among the globals, which would be copied. */
static const char **stub_names;
static size_t stub_count;

[[noreturn]] void imports_stub_called(unsigned number);
__attribute__((used)) void imports_stub_called(unsigned number) {
    kernel_unsupported(stub_names[number], nullptr);
}

static uintptr_t stub_for(const char *name) {
    size_t n = 0;
    while (n < stub_count && strcmp(stub_names[n], name) != 0) n++;
    if (n == STUB_COUNT) threaded_panic("imports", "too many imports are not simulated");
    if (n == stub_count) stub_names[stub_count++] = name;
    return (uintptr_t)imports_stubs[n];
}

/* ---- the check ---- */

/* The dynamic linker and the kernel's vDSO are not among the objects, and count as the C library. */
static bool is_allowed(const char *name, uintptr_t address) {
    if (address == 0) return true; /* A weak import that nothing defines. */
    const struct runtime_object *object = runtime_object_at(address);
    return (object != nullptr && !object->is_libc) || harmless_includes(name);
}

/* Programs use dlsym() to ask whether the C library has a function, so one that is not allowed is
 * absent. The runtime cannot export this, because it needs the real one. */
static void *checked_dlsym(void *handle, const char *name) {
    (void)handle; /* Without dlopen(), it is RTLD_DEFAULT or RTLD_NEXT. */
    void *address = dlsym(RTLD_DEFAULT, name);
    while (dlerror() != nullptr) continue; /* This frees a message that all nodes would share. */
    return strcmp(name, "dlsym") != 0 && is_allowed(name, (uintptr_t)address) ? address : nullptr;
}

static void check_relocations(const struct runtime_object *object, ElfW(Sxword) table_tag,
                              ElfW(Sxword) size_tag) {
    const ElfW(Sym) *symbols = runtime_object_table(object, DT_SYMTAB);
    const char *names = runtime_object_table(object, DT_STRTAB);
    const ElfW(Rela) *table = runtime_object_table(object, table_tag);
    const size_t count = runtime_object_value(object, size_tag) / sizeof *table;
    for (size_t i = 0; i < count; i++) {
        const uint64_t type = ELF64_R_TYPE(table[i].r_info);
        if (type != JUMP_SLOT && type != GLOBAL_DATA && type != ABSOLUTE) continue;
        const ElfW(Sym) *symbol = &symbols[ELF64_R_SYM(table[i].r_info)];
        if (ELF64_ST_TYPE(symbol->st_info) == STT_OBJECT) continue;
        const char *name = names + symbol->st_name;
        uintptr_t *slot = (uintptr_t *)(object->base + table[i].r_offset);
        if (is_allowed(name, *slot - (uintptr_t)table[i].r_addend)) continue;
        *slot = strcmp(name, "dlsym") == 0 ? (uintptr_t)checked_dlsym : stub_for(name);
    }
}

/* The dynamic linker has made the whole pages of this segment read-only. */
static void protect_relocated(const struct runtime_object *object, int protection) {
    const uintptr_t page_mask = ~(uintptr_t)(getauxval(AT_PAGESZ) - 1);
    const ElfW(Phdr) *s = runtime_object_segment(object, PT_GNU_RELRO);
    if (s == nullptr) return;
    const uintptr_t start = (object->base + s->p_vaddr) & page_mask;
    const uintptr_t end = (object->base + s->p_vaddr + s->p_memsz) & page_mask;
    if (REAL(mprotect, start, end - start, protection) < 0)
        threaded_panic("imports", "cannot check the imports: mprotect fails");
}

void imports_check(void) {
    static size_t checked_count;
    runtime_objects_scan();
    for (; checked_count < runtime_object_count; checked_count++) {
        const struct runtime_object *object = &runtime_objects[checked_count];
        if (object->is_runtime || object->is_libc) continue;
        protect_relocated(object, PROT_READ | PROT_WRITE);
        check_relocations(object, DT_RELA, DT_RELASZ);
        check_relocations(object, DT_JMPREL, DT_PLTRELSZ);
        protect_relocated(object, PROT_READ);
    }
}

__attribute__((constructor)) static void reserve_names(void) {
    stub_names = (const char **)kernel_map_shared(0, STUB_COUNT * sizeof *stub_names);
}

/* The start-up code of each library (crti.o) calls this hook of gprof, if it exists, before the
 * library's constructors. All libraries are bound by then, so constructors are checked, too. The first
 * calls precede the runtime's own constructors. */
REPLACES_UNDECLARED(void, __gmon_start__, (void)) {
    if (stub_names == nullptr || memory_current != nullptr) return;
    imports_check();
    constructors_announce((uintptr_t)__builtin_return_address(0));
    inline_calls_trap(true);
}

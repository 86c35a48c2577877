/* thread_storage.c - redirects thread-local variables to one block for each simulated thread.
 *
 * They normally share the real thread's thread pointer, so each way to reach a variable is replaced:
 *
 *     __tls_get_addr()    the default on x86-64     this file defines it
 *     TLS descriptors     the default on AArch64    their functions are overwritten after loading
 *     initial-exec        allocators, as mimalloc   their offsets are overwritten at each switch
 *     initial-exec        the C library, for errno  its few bytes are copied at each switch
 *
 * A copied variable has the same address in all threads, which other libraries may not tolerate:
 * Rust identifies threads by such an address. */
#include "thread_storage.h"

#include <errno.h>
#include <limits.h>
#include <malloc.h>
#include <pthread.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "linux/kernel/threads/scheduler.h"
#include "process_constructors.h"
#include "process_memory.h"
#include "runtime_objects.h"
#include "runtime_services.h"
#include "thread_pointer.h"

/* The numbers of modules are counted across all namespaces. */
constexpr int MODULES_MAX = 256;

static uint32_t module_offsets[MODULES_MAX];
static struct {
    char *first_values; /* nullptr while the constructors run. The C library's come first. */
    size_t size, alignment;
    char *libc_variables;
    size_t libc_size;
    uintptr_t libc_distance; /* From the thread pointer. */
} block = {.alignment = 1};

/* Those of the current thread. storage_descriptor reads it. */
__attribute__((used)) char *storage_variables;

/* ---- TLS descriptors ---- */

struct descriptor {
    void (*function)(void);
    uintptr_t argument; /* Ours is the offset of the variable in the block. */
};

/* Returns the distance of the variable from the thread pointer, and preserves all other registers. */
void storage_descriptor(void);

#ifdef __x86_64__

constexpr int RELOCATION_DESCRIPTOR = R_X86_64_TLSDESC;
constexpr int RELOCATION_INITIAL_EXEC = R_X86_64_TPOFF64;

__asm__(".pushsection .text\n.globl storage_descriptor\n.hidden storage_descriptor\n"
        "storage_descriptor: endbr64\n"
        "mov 8(%rax), %rax; add storage_variables(%rip), %rax; sub %fs:0, %rax; ret\n"
        ".popsection");

/* The call must skip the red zone. Older versions of glibc do not preserve vector registers. */
__attribute__((noinline)) static uintptr_t real_address(const struct descriptor *descriptor) {
    uintptr_t result = (uintptr_t)descriptor;
    __asm__ volatile("mov %%rsp, %%rbx; sub $128, %%rsp; and $-16, %%rsp\n"
                     "call *(%%rax); mov %%rbx, %%rsp; add %%fs:0, %%rax"
                     : "+a"(result)
                     :
                     : "rbx", "memory", "cc");
    return result;
}

#else

constexpr int RELOCATION_DESCRIPTOR = R_AARCH64_TLSDESC;
constexpr int RELOCATION_INITIAL_EXEC = R_AARCH64_TLS_TPREL;

__asm__(".pushsection .text\n.p2align 2\n.globl storage_descriptor\n.hidden storage_descriptor\n"
        "storage_descriptor: hint 34\n" /* bti c */
        "str x1, [sp, -16]!\n ldr x0, [x0, 8]\n"
        "adrp x1, storage_variables\n ldr x1, [x1, :lo12:storage_variables]\n add x0, x0, x1\n"
        "mrs x1, tpidr_el0\n sub x0, x0, x1\n ldr x1, [sp], 16\n ret\n"
        ".popsection");

static uintptr_t real_address(const struct descriptor *descriptor) {
    uintptr_t (*function)(const struct descriptor *);
    memcpy(&function, &descriptor->function, sizeof function);
    return function(descriptor) + pointer_get();
}

#endif

static void protect(uintptr_t begin, uintptr_t end, int protection) {
    const uintptr_t mask = ~((uintptr_t)getpagesize() - 1);
    REAL(mprotect, begin & mask, ((end & mask) - (begin & mask)), protection);
}

/* The dynamic linker has already found the variable, so its real address reveals its library. Returns
 * the module, or 0 for the C library. */
static size_t locate(uintptr_t address, size_t *offset) {
    for (size_t i = 0; i < runtime_object_count; i++) {
        const struct runtime_object *owner = &runtime_objects[i];
        if (owner->tls_module == 0 || owner->is_libc) continue;
        *offset = address - (uintptr_t)runtime_services->thread_storage(owner->tls_module);
        if (*offset < runtime_object_segment(owner, PT_TLS)->p_memsz) return owner->tls_module;
    }
    return 0;
}

static void redirect(void *relocated) {
    struct descriptor *descriptor = relocated;
    size_t offset;
    const size_t module = locate(real_address(descriptor), &offset);
    if (module != 0)
        *descriptor = (struct descriptor){storage_descriptor, module_offsets[module] + offset};
}

static void visit_relocations(const struct runtime_object *object, uint64_t type,
                              void (*visit)(void *relocated)) {
    static const int tags[][2] = {{DT_RELA, DT_RELASZ}, {DT_JMPREL, DT_PLTRELSZ}};
    for (size_t t = 0; t < sizeof tags / sizeof tags[0]; t++) {
        const ElfW(Rela) *table = runtime_object_table(object, tags[t][0]);
        const size_t count = runtime_object_value(object, tags[t][1]) / sizeof *table;
        for (size_t i = 0; i < count; i++)
            if (ELF64_R_TYPE(table[i].r_info) == type)
                visit((void *)(object->base + table[i].r_offset));
    }
}

static void redirect_library(const struct runtime_object *object) {
    const ElfW(Phdr) *relro = runtime_object_segment(object, PT_GNU_RELRO);
    const uintptr_t begin = relro != nullptr ? object->base + relro->p_vaddr : 0;
    const uintptr_t end = relro != nullptr ? begin + relro->p_memsz : 0;
    protect(begin, end, PROT_READ | PROT_WRITE);
    visit_relocations(object, RELOCATION_DESCRIPTOR, redirect);
    protect(begin, end, PROT_READ);
}

/* ---- initial-exec ---- */

constexpr int SLOTS_MAX = 4096;

/* The code adds the word `at` to the thread pointer. All simulated processes share this list. */
static struct slot {
    uintptr_t *at;
    size_t module, offset;
} *slots;
static size_t slot_count;

static void add_slot(void *relocated) {
    struct slot slot = {.at = relocated};
    slot.module = locate(pointer_get() + *slot.at, &slot.offset);
    if (slot.module == 0) return;
    if (slot_count == SLOTS_MAX)
        threaded_panic("too many variables", "it has too many initial-exec thread-local variables");
    slots[slot_count++] = slot;
}

static void point_slot(const struct slot *slot, const char *module_variables) {
    *slot->at = (uintptr_t)module_variables + slot->offset - pointer_get();
}

static void point_slots_at_thread(void) {
    for (const struct slot *s = slots; s < slots + slot_count; s++)
        point_slot(s, storage_variables + module_offsets[s->module]);
}

static void copy_first_values(const struct runtime_object *object, char *to) {
    const ElfW(Phdr) *segment = runtime_object_segment(object, PT_TLS);
    memcpy(to, (const void *)(object->base + segment->p_vaddr), segment->p_filesz);
}

/* A constructor may leave a pointer to its variables in a global, so they come from its heap. */
static char *variables_of_constructors(size_t module) {
    static char *variables[MODULES_MAX];
    if (variables[module] != nullptr) return variables[module];
    runtime_objects_scan();
    for (size_t i = 0; i < runtime_object_count; i++) {
        const struct runtime_object *object = &runtime_objects[i];
        if (object->tls_module != module) continue;
        if (object->is_libc) return runtime_services->thread_storage(module);
        const ElfW(Phdr) *segment = runtime_object_segment(object, PT_TLS);
        variables[module] = memalign(segment->p_align, segment->p_memsz);
        copy_first_values(object, memset(variables[module], 0, segment->p_memsz));
    }
    return variables[module];
}

void storage_serve_constructors(void) {
    if (slots == nullptr) {
        slots = kernel_map_shared(0, SLOTS_MAX * sizeof *slots);
        for (size_t i = 0; i < runtime_object_count; i++)
            if (!runtime_objects[i].is_libc)
                visit_relocations(&runtime_objects[i], RELOCATION_INITIAL_EXEC, add_slot);
    }
    for (const struct slot *s = slots; s < slots + slot_count; s++) {
        const uintptr_t at = (uintptr_t)s->at;
        protect(at, at + (uintptr_t)getpagesize(), PROT_READ | PROT_WRITE);
        point_slot(s, variables_of_constructors(s->module));
    }
}

/* ---- the block ---- */

static void place(const struct runtime_object *object) {
    const ElfW(Phdr) *segment = runtime_object_segment(object, PT_TLS);
    const size_t alignment = segment->p_align > 0 ? segment->p_align : 1;
    if (alignment > block.alignment) block.alignment = alignment;
    block.size += (segment->p_vaddr - block.size) % alignment;
    module_offsets[object->tls_module] = (uint32_t)block.size;
    block.size += segment->p_memsz;
}

static size_t libc_module;

void storage_adopt(void) {
    const struct runtime_object *end = runtime_objects + runtime_object_count, *o;
    for (o = runtime_objects; o < end; o++) {
        if (!o->is_libc) continue;
        libc_module = o->tls_module;
        block.libc_variables = runtime_services->thread_storage(o->tls_module);
        block.size = block.libc_size = runtime_object_segment(o, PT_TLS)->p_memsz;
    }
    for (o = runtime_objects; o < end; o++)
        if (o->tls_module != 0 && !o->is_libc) place(o);
    block.first_values = kernel_map_shared(0, block.size);
    errno = 0;
    memcpy(block.first_values, block.libc_variables, block.libc_size);
    for (o = runtime_objects; o < end; o++) {
        if (o->is_libc) continue;
        if (o->tls_module != 0)
            copy_first_values(o, block.first_values + module_offsets[o->tls_module]);
        redirect_library(o);
    }
    storage_serve_constructors();
    /* Allocators use initial-exec for speed, or at least seed themselves in a constructor. No other
     * library should pay for a thread pointer. */
    block.libc_distance = (uintptr_t)block.libc_variables - pointer_get();
    if (slot_count > 0 || constructors_are_repeated())
        pointer_enable(block.libc_variables, block.libc_size);
}

/* The C library's variables are at a fixed distance from the thread pointer. */
static char *libc_variables_at(uintptr_t pointer) {
    return pointer != 0 ? (char *)(pointer + block.libc_distance) : block.libc_variables;
}

void storage_enter(const struct thread_storage *storage) {
    storage_variables = storage->variables;
    pointer_enter(storage->pointer);
    memcpy(libc_variables_at(storage->pointer),
           storage_variables != nullptr ? storage_variables : block.first_values, block.libc_size);
    if (storage_variables != nullptr) point_slots_at_thread();
}

void storage_leave(struct thread_storage *storage) {
    if (storage->variables != nullptr)
        memcpy(storage->variables, libc_variables_at(storage->pointer), block.libc_size);
    pointer_leave(storage->pointer);
}

void storage_create(void) {
    struct thread_storage *storage = &scheduler_current->storage;
    storage->variables = storage_variables =
        memcpy(memalign(block.alignment, block.size), block.first_values, block.size);
    storage->pointer = pointer_create(scheduler_current->stack_index);
    pointer_enter(storage->pointer);
    point_slots_at_thread();
}

REPLACES void *__tls_get_addr(const size_t module_and_offset[2]);
REPLACES void *__tls_get_addr(const size_t module_and_offset[2]) {
    const size_t module = module_and_offset[0], offset = module_and_offset[1];
    if (storage_variables == nullptr) return variables_of_constructors(module) + offset;
    if (module == libc_module) return (char *)(pointer_get() + block.libc_distance + offset);
    return storage_variables + module_offsets[module] + offset;
}

/* ---- keys ---- */

static struct key {
    void (*destructor)(void *);
    uint32_t generation; /* Odd while the key exists. It tells the values of a deleted key apart. */
} *keys;
static uint32_t key_count;

struct key_value {
    void *value;
    uint32_t generation;
};

static bool key_exists(pthread_key_t key) {
    return key < key_count && keys[key].generation % 2 != 0;
}

REPLACES int pthread_key_create(pthread_key_t *out, void (*destructor)(void *)) {
    pthread_key_t key = 0;
    while (key_exists(key)) key++;
    if (key == PTHREAD_KEYS_MAX) return EAGAIN;
    if (key == key_count) {
        keys = reallocarray(keys, ++key_count, sizeof *keys);
        keys[key].generation = 0;
    }
    keys[key] = (struct key){destructor, keys[key].generation + 1};
    *out = key;
    return 0;
}
REPLACES_ALSO(pthread_key_create, __pthread_key_create);

REPLACES int pthread_key_delete(pthread_key_t key) {
    if (!key_exists(key)) return EINVAL;
    keys[key].generation++;
    return 0;
}

REPLACES void *pthread_getspecific(pthread_key_t key) {
    const struct thread_storage *storage = &scheduler_current->storage;
    const bool is_set =
        key < storage->value_count && storage->values[key].generation == keys[key].generation;
    return is_set ? storage->values[key].value : nullptr;
}

REPLACES int pthread_setspecific(pthread_key_t key, const void *value) {
    struct thread_storage *storage = &scheduler_current->storage;
    if (!key_exists(key)) return EINVAL;
    if (key >= storage->value_count) {
        storage->values = reallocarray(storage->values, key_count, sizeof *storage->values);
        while (storage->value_count < key_count)
            storage->values[storage->value_count++] = (struct key_value){0};
    }
    storage->values[key] = (struct key_value){(void *)(uintptr_t)value, keys[key].generation};
    return 0;
}

/* ---- destructors ---- */

struct thread_destructor {
    struct thread_destructor *next;
    void (*function)(void *);
    void *object;
};

REPLACES int __cxa_thread_atexit_impl(void (*function)(void *), void *object, void *library);
REPLACES int __cxa_thread_atexit_impl(void (*function)(void *), void *object, void *library) {
    struct thread_destructor **first = &scheduler_current->storage.destructors;
    struct thread_destructor *destructor = malloc(sizeof *destructor);
    (void)library;
    *destructor = (struct thread_destructor){*first, function, object};
    *first = destructor;
    return 0;
}

/* Returns true if a destructor has run, which may have set another value. */
static bool destroy_values(struct thread_storage *storage) {
    bool has_run = false;
    for (pthread_key_t key = 0; key < storage->value_count; key++) {
        void *value = pthread_getspecific(key);
        if (value == nullptr || keys[key].destructor == nullptr) continue;
        storage->values[key].value = nullptr;
        keys[key].destructor(value);
        has_run = true;
    }
    return has_run;
}

void storage_destroy(void) {
    struct thread_storage *storage = &scheduler_current->storage;
    while (storage->destructors != nullptr) {
        struct thread_destructor *destructor = storage->destructors;
        storage->destructors = destructor->next;
        destructor->function(destructor->object);
        free(destructor);
    }
    int rounds = 0;
    while (rounds < PTHREAD_DESTRUCTOR_ITERATIONS && destroy_values(storage)) rounds++;
    pointer_leave(storage->pointer);
    free(storage->values);
    free(storage->variables);
    *storage = (struct thread_storage){0};
}

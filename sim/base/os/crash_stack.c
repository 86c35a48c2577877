/* crash_stack.c - unwinds the stack, and names the innermost function outside the run-time libraries.
 *
 *     crash_record          our handler: skipped
 *     signal trampoline     the C library, the C++ library and sanitizers: skipped, because all
 *     memcpy                calls of abort(), and all bad copies, would otherwise be one crash
 *     install_snapshot      the faulting function
 *     step
 *
 * The unwinder is the compiler's own, and reads .eh_frame, which stripped libraries keep. */
#include "crash_stack.h"

#include <dlfcn.h>
#include <link.h>
#include <string.h>
#include <ucontext.h>
#include <unwind.h>

#include "base/common/text.h"
#include "elf_symbol.h"
#include "loaded_files.h"

/* ---- frames ---- */

struct frame {
    uintptr_t address;  /* An address within the current instruction. */
    uintptr_t function; /* The first instruction of its function. */
};

/* The loaded program or library that contains an address. */
struct object {
    uintptr_t address, base;
    const char *path; /* nullptr: no object contains the address. */
};

static int match_object(struct dl_phdr_info *info, size_t size, void *context) {
    struct object *object = context;
    (void)size;
    for (size_t i = 0; i < info->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &info->dlpi_phdr[i];
        uintptr_t offset = object->address - info->dlpi_addr - segment->p_vaddr;
        if (segment->p_type != PT_LOAD || offset >= segment->p_memsz) continue;
        object->base = info->dlpi_addr;
        object->path = info->dlpi_name[0] != 0 ? info->dlpi_name : "/proc/self/exe";
        return 1;
    }
    return 0;
}

/* dladdr() is much slower, but it also searches the namespaces of threaded_library.h. */
static struct object object_at(uintptr_t address) {
    struct object object = {.address = address};
    Dl_info info;
    dl_iterate_phdr(match_object, &object);
    /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
    if (object.path != nullptr || dladdr((const void *)address, &info) == 0) return object;
    return (struct object){address, (uintptr_t)info.dli_fbase, info.dli_fname};
}

static const char *file_name(const char *path) {
    const char *slash = strrchr(path, '/');
    return slash != nullptr ? slash + 1 : path;
}

/* False for this program, and for a reloaded library (shared_object.h), whose descriptor differs between
 * processes. */
static bool is_named(const char *path) { return strncmp(path, "/proc/", strlen("/proc/")) != 0; }

static bool is_runtime_library(const char *path) {
    static const char *const prefixes[] = {
        "ld-linux",     "ld-musl",       "linux-vdso.",  "libc.so.",     "libm.so.",
        "libgcc_s.so.", "libstdc++.so.", "libc++.so.",   "libc++abi.so", "libpthread.so.",
        "libasan.so.",  "libubsan.so.",  "libclang_rt.", "libtsan.so."};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp(file_name(path), prefixes[i], strlen(prefixes[i])) == 0) return true;
    return false;
}

/* clang links the sanitizers into the program, so only their names identify them. */
static bool is_sanitizer_function(const char *name) {
    return strstr(name, "__asan") != nullptr || strstr(name, "__ubsan") != nullptr ||
           strstr(name, "__sanitizer") != nullptr || strstr(name, "__interceptor") != nullptr;
}

/* The compiler splits and specialises functions, and names the pieces "step.cold" or "step.isra.0".
 * Which piece holds an instruction is no property of the bug. */
static void cut_clone_suffix(char *name) {
    static const char *const suffixes[] = {".cold",       ".part.", ".isra.",
                                           ".constprop.", ".llvm.", ".lto_priv."};
    for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
        char *suffix = strstr(name, suffixes[i]);
        if (suffix != nullptr) *suffix = 0;
    }
}

/* Writes the name of the frame's function. False: it belongs to a run-time library, or to no object.
 * Without symbols, the offset of the function in its file still distinguishes it within one build. */
static bool name_frame(const struct frame *frame, char *name, size_t size) {
    struct object object = object_at(frame->address);
    if (object.path == nullptr || is_runtime_library(object.path)) return false;
    if (elf_symbol_find(loaded_files_path(object.path), frame->address - object.base, name, size)) {
        cut_clone_suffix(name);
        return !is_sanitizer_function(name);
    }
    struct text t = text_begin(name, size);
    text_add(&t, "%.100s+0x%zx", is_named(object.path) ? file_name(object.path) : "stripped",
             (size_t)(frame->function - object.base));
    return true;
}

bool crash_stack_name(uintptr_t function, char *name, size_t size) {
    return name_frame(&(struct frame){function, function}, name, size);
}

/* ---- the stack ---- */

/* A stack of this depth is taken for a runaway recursion. */
constexpr int FRAMES_MAX = 1024;

/* The offset is written like a return address, as in the backtraces of the SDKs. Returns false if there
 * is no room for it. */
static bool add_frame(uintptr_t address, struct crash *crash) {
    const struct object object = object_at(address);
    if (object.path == nullptr || !is_named(object.path) || is_runtime_library(object.path))
        return true;
    const size_t length = strlen(crash->frames);
    struct text t = text_begin(crash->frames + length, sizeof crash->frames - length);
    text_add_printable(&t, file_name(object.path));
    text_add(&t, "(+0x%zx)\n", (size_t)(address + 1 - object.base));
    if (t.is_cut) crash->frames[length] = 0;
    return !t.is_cut;
}

struct walk {
    struct crash *crash;
    bool has_left_handler; /* A frame of a run-time library has been seen. */
    bool is_full;          /* The crash has no room for another frame. */
    uint32_t depth;
    struct frame recursive; /* Of the outer half of the frames, the lowest function. */
};

/* Records the crashing function in `crash->site` as soon as the walk reaches it, because a corrupt
 * frame further out may end the walk. */
static _Unwind_Reason_Code visit_frame(struct _Unwind_Context *context, void *argument) {
    struct walk *w = argument;
    int is_interrupted = 0;
    uintptr_t next = _Unwind_GetIPInfo(context, &is_interrupted);
    if (next == 0) return _URC_END_OF_STACK;
    /* Each caller's frame holds a return address, which may already be in the next function. */
    struct frame frame = {is_interrupted ? next : next - 1, _Unwind_GetRegionStart(context)};
    if (w->crash->site[0] == 0) {
        char name[CRASH_SITE_MAX];
        if (!name_frame(&frame, name, sizeof name)) {
            w->has_left_handler = true;
        } else if (w->has_left_handler) {
            memcpy(w->crash->site, name, strlen(name) + 1);
            w->crash->position = frame.address - frame.function;
        }
    }
    if (w->crash->site[0] != 0 && !w->is_full) w->is_full = !add_frame(frame.address, w->crash);
    if (++w->depth <= FRAMES_MAX / 2 || frame.function < w->recursive.function)
        w->recursive = frame;
    return w->depth < FRAMES_MAX ? _URC_NO_REASON : _URC_END_OF_STACK;
}

/* A call through a null or wild function pointer faults where no unwind table applies, but the
 * return address is still on top of the stack. Returns an address within that call, or 0. */
static uintptr_t wild_call(const ucontext_t *context) {
#ifdef __x86_64__
    const greg_t *registers = context->uc_mcontext.gregs;
    if (object_at((uintptr_t)registers[REG_RIP]).path != nullptr) return 0;
    return *(const uintptr_t *)registers[REG_RSP] - 1; /* NOLINT(performance-no-int-to-ptr) */
#else
    (void)context;
    return 0;
#endif
}

static void replace_site(const struct frame *frame, struct crash *out) {
    char name[CRASH_SITE_MAX];
    if (!name_frame(frame, name, sizeof name)) return;
    memcpy(out->site, name, strlen(name) + 1);
    out->position = 0;
}

void crash_stack_locate(const void *context, struct crash *out) {
    uintptr_t call = context != nullptr ? wild_call(context) : 0;
    if (call != 0) {
        replace_site(&(struct frame){call, call}, out);
        add_frame(call, out);
        return;
    }
    struct walk w = {.crash = out};
    _Unwind_Backtrace(visit_frame, &w);
    /* A stack overflow hits whichever function happens to be running, so the site is instead a
     * function of the cycle that does not depend on where the cycle was interrupted. */
    if (w.depth == FRAMES_MAX) replace_site(&w.recursive, out);
}

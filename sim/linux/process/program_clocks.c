#include "program_clocks.h"

#include <elf.h>
#include <string.h>
#include <sys/mman.h>

#include "link_host.h"
#include "linux/kernel/kernel.h"
#include "linux/kernel/random_bytes.h"
#include "program_memory.h"

/* It fills the page after the code. */
static struct clock_page {
    uint64_t monotonic_ns, wall_offset_ns, readings, calls;
    uint64_t stack_pointer; /* The stack pointer at the last reading of a clock. */
    uint64_t repeats;       /* The consecutive readings with that stack pointer. */
    uint64_t leap_ns;
} *page;

static uint64_t leap_ns = 1000;
struct spare_code program_clocks_spare;

/* The code is copied to the start of a page. .Lread takes a clock in %edi, and returns seconds in %rax and
 * nanoseconds in %rdx. After 1,024 readings without a system call, it calls sched_yield(). The wall clocks
 * are 0, 5, 8 and 11, which is the set 0x921. A CPU clock needs the system call.
 *
 * A reading takes 20 ns. But a program such as .NET doubles a loop until it lasts a microsecond. So after every 32
 * readings from the same depth of the stack, the next two take `leap_ns` longer: one of them ends such a loop. */
extern const char vdso_code[], vdso_clock_gettime[], vdso_gettimeofday[], vdso_time[], vdso_end[];
__asm__(".pushsection .rodata\n"
        "vdso_code:\n"
        ".Lread: lea .Lread + 4096(%rip), %r8\n"
        "    incq 16(%r8); cmpq $1024, 16(%r8); jb 1f\n"
        "    mov $24, %eax; syscall\n"
        "1:  cmp %rsp, 32(%r8); mov %rsp, 32(%r8); je 7f; movq $0, 40(%r8)\n"
        "7:  incq 40(%r8); cmpq $32, 40(%r8); jb 8f; testb $30, 40(%r8); jnz 8f\n"
        "    mov 48(%r8), %rax; add %rax, (%r8)\n"
        "8:  addq $20, (%r8); mov (%r8), %rax\n"
        "    cmp $11, %edi; ja 2f; mov $0x921, %ecx; bt %edi, %ecx; jnc 2f\n"
        "    add 8(%r8), %rax\n"
        "2:  xor %edx, %edx; mov $1000000000, %ecx; div %rcx; ret\n"
        "vdso_clock_gettime:\n"
        "    lea -2(%rdi), %eax; cmp $1, %eax; jbe 6f; test %edi, %edi; js 6f\n"
        "    call .Lread; mov %rax, (%rsi); mov %rdx, 8(%rsi); xor %eax, %eax; ret\n"
        "6:  mov $228, %eax; syscall; ret\n"
        "vdso_gettimeofday:\n"
        "    test %rsi, %rsi; jz 3f; movq $0, (%rsi)\n"
        "3:  mov %rdi, %rsi; test %rsi, %rsi; jz 4f\n"
        "    xor %edi, %edi; call .Lread; mov %rax, (%rsi)\n"
        "    mov %rdx, %rax; xor %edx, %edx; mov $1000, %ecx; div %rcx; mov %rax, 8(%rsi)\n"
        "4:  xor %eax, %eax; ret\n"
        "vdso_time:\n"
        "    mov %rdi, %rsi; xor %edi, %edi; call .Lread\n"
        "    test %rsi, %rsi; jz 5f; mov %rax, (%rsi)\n"
        "5:  ret\n"
        "vdso_end:\n"
        ".popsection");

enum { SYMBOLS = 4 /* The first is empty. */, NAME_SIZE = 24, VDSO_SIZE = 2 * PAGE_BYTES };
constexpr int VERSION = 2;
constexpr int VERSION_NAME_HASH = 0x3ae75f6;

/* The least of a shared library that the loaders of glibc, musl and Go accept. */
struct vdso {
    Elf64_Ehdr header;
    Elf64_Phdr segments[2];
    Elf64_Dyn dynamic[10];
    Elf64_Sym symbols[SYMBOLS];
    struct {
        uint32_t bucket_count, chain_count, bucket, chain[SYMBOLS];
    } hash;
    Elf64_Verdef version;
    Elf64_Verdaux version_name;
    Elf64_Half symbol_versions[SYMBOLS];
    char names[SYMBOLS + 2][NAME_SIZE];
};

#define AT(field) offsetof(struct vdso, field)

/* clang-format off */
static const struct vdso headers = {
    .header = {.e_ident = {ELFMAG0, 'E', 'L', 'F', ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
               .e_type = ET_DYN, .e_machine = EM_X86_64, .e_version = EV_CURRENT,
               .e_phoff = AT(segments), .e_ehsize = sizeof(Elf64_Ehdr),
               .e_phentsize = sizeof(Elf64_Phdr), .e_phnum = 2},
    .segments = {{PT_LOAD, PF_R | PF_X, 0, 0, 0, VDSO_SIZE, VDSO_SIZE, PAGE_BYTES},
                 {PT_DYNAMIC, PF_R, AT(dynamic), AT(dynamic), AT(dynamic),
                  sizeof headers.dynamic, sizeof headers.dynamic, sizeof(uint64_t)}},
    .dynamic = {{DT_HASH, {AT(hash)}}, {DT_SYMTAB, {AT(symbols)}}, {DT_SYMENT, {sizeof(Elf64_Sym)}},
                {DT_STRTAB, {AT(names)}}, {DT_STRSZ, {sizeof headers.names}},
                {DT_SONAME, {SYMBOLS * sizeof headers.names[0]}}, {DT_VERDEF, {AT(version)}},
                {DT_VERDEFNUM, {1}}, {DT_VERSYM, {AT(symbol_versions)}}},
    .version = {.vd_version = VER_DEF_CURRENT, .vd_ndx = VERSION, .vd_cnt = 1,
                .vd_hash = VERSION_NAME_HASH, .vd_aux = sizeof(Elf64_Verdef)},
    .version_name = {.vda_name = (SYMBOLS + 1) * NAME_SIZE},
    .symbol_versions = {0, VERSION, VERSION, VERSION},
    .hash = {1, SYMBOLS, 1, {0, 2, 3, 0}},
    .names = {"", "__vdso_clock_gettime", "__vdso_gettimeofday", "__vdso_time", "linux-vdso.so.1",
              "LINUX_2.6"}};
/* clang-format on */

uint64_t program_clocks_map(void) {
    const char *const functions[SYMBOLS] = {nullptr, vdso_clock_gettime, vdso_gettimeofday,
                                            vdso_time};
    const long address = memory_map(0, VDSO_SIZE + PAGE_BYTES, PROT_READ | PROT_WRITE | PROT_EXEC,
                                    MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (address < 0) link_cannot_start("cannot map the clocks: %s", strerror((int)-address));
    struct vdso *vdso = memcpy((void *)address, &headers, sizeof headers);
    for (uint32_t i = 1; i < SYMBOLS; i++)
        vdso->symbols[i] =
            (Elf64_Sym){.st_name = i * NAME_SIZE,
                        .st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                        .st_shndx = 1,
                        .st_value = PAGE_BYTES + (uint64_t)functions[i] - (uint64_t)vdso_code};
    program_clocks_spare = (struct spare_code){
        mempcpy((char *)vdso + PAGE_BYTES, vdso_code, (uint64_t)vdso_end - (uint64_t)vdso_code),
        (uint8_t *)vdso + VDSO_SIZE};
    page = (struct clock_page *)(address + VDSO_SIZE);
    return (uint64_t)address;
}

uint64_t *program_clocks_call_count(void) { return &page->calls; }

void program_clocks_ignore_repeats(void) { leap_ns = page->leap_ns = 0; }

void program_clocks_advance(uint64_t now_us) {
    if (now_us <= kernel_host->now_us) return;
    kernel_host->wall_us += now_us - kernel_host->now_us;
    kernel_host->now_us = now_us;
}

/* Programs seed their random numbers from the clocks, so each process has a phase of its own. */
static uint64_t phase(void) { return random_step(&(uint64_t){node_link->seed}); }

void program_clocks_publish(void) {
    *page = (struct clock_page){
        .monotonic_ns = kernel_host->now_us * 1000,
        .wall_offset_ns = (kernel_host->wall_us - kernel_host->now_us) * 1000 + phase() % 1000,
        .leap_ns = leap_ns};
}

void program_clocks_collect(void) { program_clocks_advance((page->monotonic_ns + 999) / 1000); }

/* The processor has 1 GHz. */
uint64_t program_clocks_cycles(void) {
    program_clocks_advance(kernel_host->now_us + 1);
    return kernel_host->now_us * 1000 + (uint32_t)phase();
}

bool program_clocks_is_cpu(clockid_t clock) {
    return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}

/* Computing takes no time, but a loop that waits for this clock must end. */
long program_clocks_read_cpu(struct timespec *out) {
    constexpr int READINGS_PER_SECOND = 100 * 1000;
    constexpr int NS_PER_READING = 10 * 1000;
    static long count;
    count++;
    *out = (struct timespec){count / READINGS_PER_SECOND,
                             count % READINGS_PER_SECOND * NS_PER_READING};
    return 0;
}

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
    uint64_t monotonic_ns, wall_offset_ns, readings, locks;
} *page;

/* The code is copied to the start of a page. .Lread takes a clock in %edi, and returns seconds in %rax and
 * nanoseconds in %rdx. After 1,024 readings without a system call, it calls sched_yield(). The wall clocks
 * are 0, 5, 8 and 11, which is the set 0x921. A CPU clock needs the system call. */
extern const char vdso_code[], vdso_clock_gettime[], vdso_gettimeofday[], vdso_time[], vdso_lock[],
    vdso_select[], vdso_end[];
__asm__(
    ".pushsection .rodata\n"
    "vdso_code:\n"
    ".Lread: lea .Lread + 4096(%rip), %r8\n"
    "    incq 16(%r8); cmpq $1024, 16(%r8); jb 1f\n"
    "    mov $24, %eax; syscall\n"
    "1:  addq $20, (%r8); mov (%r8), %rax\n"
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
    "vdso_lock: lea .Lread + 4096(%rip), %rax\n"
    "    incq 24(%rax); cmpq $4096, 24(%rax); jb 7f\n"
    "    mov $24, %eax; syscall\n"
    "7:  mov 16(%rdi), %eax; mov %eax, %edx; ret\n"
    "vdso_select: lea .Lread + 4096(%rip), %r12\n"
    "    incq 24(%r12); cmpq $4096, 24(%r12); jb 8f\n"
    "    mov %rax, %r12; mov %rcx, %r13; mov $24, %eax; syscall; mov %r12, %rax; mov %r13, %rcx\n"
    "8:  mov (%rsp), %r12; movswq 1(%r12), %r12; lea 8(%rsp, %r12), %r12; addq $3, (%rsp); ret\n"
    "vdso_end:\n"
    ".popsection");

enum { SYMBOLS = 4 /* The first is empty. */, NAME_SIZE = 24, VDSO_SIZE = 2 * PAGE_BYTES };
enum { VERSION = 2, VERSION_NAME_HASH = 0x3ae75f6 };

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
    const char *const functions[SYMBOLS] = {NULL, vdso_clock_gettime, vdso_gettimeofday, vdso_time};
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
    memcpy((char *)vdso + PAGE_BYTES, vdso_code, (uint64_t)vdso_end - (uint64_t)vdso_code);
    page = (struct clock_page *)(address + VDSO_SIZE);
    return (uint64_t)address;
}

static uint64_t address_in_vdso(const char *code) {
    return (uint64_t)page - PAGE_BYTES + (uint64_t)code - (uint64_t)vdso_code;
}

static bool write_call(uint8_t *at, uint64_t target) {
    enum { CALL_INSTRUCTION = 0xe8, CALL_SIZE = 5 };
    const int64_t distance = (int64_t)(target - (uint64_t)at - CALL_SIZE);
    if (distance != (int32_t)distance) return false;
    at[0] = CALL_INSTRUCTION;
    memcpy(at + 1, &distance, sizeof(int32_t));
    return true;
}

/* glibc's function begins with the last two instructions of vdso_lock, which are as long as a call. */
void program_clocks_count_locks(uint8_t *mutex_lock) {
    static const uint8_t branch_target[] = {0xf3, 0x0f, 0x1e, 0xfa},
                         start[] = {0x8b, 0x47, 0x10, 0x89, 0xc2};
    if (memcmp(mutex_lock, branch_target, sizeof branch_target) == 0)
        mutex_lock += sizeof branch_target;
    if (page != NULL && memcmp(mutex_lock, start, sizeof start) == 0)
        write_call(mutex_lock, address_in_vdso(vdso_lock));
}

/* Go links a program at 4 MiB, which is too far for a call. Returns the address of a jump below that, or 0. */
static uint64_t map_low_jump(uint64_t target) {
    enum { ADDRESS = 2 << 20 };
    static const uint8_t jump[] = {0xff, 0x25, 0, 0, 0, 0};
    if (memory_map(ADDRESS, PAGE_BYTES, PROT_READ | PROT_WRITE | PROT_EXEC,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0) != ADDRESS)
        return 0;
    memcpy(mempcpy((void *)ADDRESS, jump, sizeof jump), &target, sizeof target);
    return ADDRESS;
}

/* Go's function begins with the eight bytes of `lea OFFSET(%rsp), %r12`, and %r11 to %r13 are free there. The
 * small offset moves to the last two bytes, where vdso_select finds it. */
void program_clocks_count_selects(uint8_t *select) {
    static const uint8_t start[] = {0x4c, 0x8d, 0xa4, 0x24};
    if (page == NULL || memcmp(select, start, sizeof start) != 0) return;
    const uint8_t offset[] = {select[4], select[5]};
    uint64_t counter = address_in_vdso(vdso_select);
    if ((uint64_t)select < INT32_MAX) counter = map_low_jump(counter);
    if (counter != 0 && write_call(select, counter)) memcpy(select + 6, offset, sizeof offset);
}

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
        .wall_offset_ns = (kernel_host->wall_us - kernel_host->now_us) * 1000 + phase() % 1000};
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
    enum { READINGS_PER_SECOND = 100 * 1000, NS_PER_READING = 10 * 1000 };
    static long count;
    count++;
    *out = (struct timespec){count / READINGS_PER_SECOND,
                             count % READINGS_PER_SECOND * NS_PER_READING};
    return 0;
}

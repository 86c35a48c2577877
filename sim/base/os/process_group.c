/* process_group.c - starts, measures and kills a process group. */
#include "process_group.h"

#include <dirent.h>
#include <fcntl.h>
#include <link.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clock.h"

static struct process_group *running;
static double stopped_cpu_seconds;

/* ---- recognising a program ---- */

static bool read_process_memory(int file, void *bytes, size_t size, uint64_t offset) {
    return pread(file, bytes, size, (off_t)offset) == (ssize_t)size;
}

static bool has_pie_flag(int file, const ElfW(Phdr) * segment) {
    ElfW(Dyn) entry;
    for (uint64_t at = 0; at < segment->p_filesz; at += sizeof entry) {
        if (!read_process_memory(file, &entry, sizeof entry, segment->p_offset + at)) break;
        if (entry.d_tag == DT_FLAGS_1) return entry.d_un.d_val & DF_1_PIE;
    }
    return false;
}

/* A position-independent program has the same ELF type as a shared library, and compilers make both
 * executable. It differs in that it names a dynamic linker or, if it is static, has a flag. */
static bool is_elf_program(int file) {
    ElfW(Ehdr) header;
    ElfW(Phdr) segment;
    if (!read_process_memory(file, &header, sizeof header, 0) ||
        memcmp(header.e_ident, ELFMAG, SELFMAG) != 0)
        return false;
    for (uint32_t i = 0; i < header.e_phnum && header.e_type == ET_DYN; i++) {
        if (!read_process_memory(file, &segment, sizeof segment,
                                 header.e_phoff + i * sizeof segment))
            break;
        if (segment.p_type == PT_INTERP) return true;
        if (segment.p_type == PT_DYNAMIC && has_pie_flag(file, &segment)) return true;
    }
    return header.e_type == ET_EXEC;
}

bool process_group_can_run(const char *path) {
    char magic[2];
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK); /* Opening a FIFO must not block. */
    if (file < 0) return false;
    bool is_script =
        read_process_memory(file, magic, sizeof magic, 0) && memcmp(magic, "#!", 2) == 0;
    bool is_program = is_script || is_elf_program(file);
    close(file);
    return is_program;
}

/* ---- starting and stopping ---- */

enum { READER, WRITER };
constexpr int OWN_DESCRIPTOR_FIRST = 10; /* A shell script may use the descriptors up to 9. */

struct setup {
    int requests[2], replies[2], lifeline[2];
    const char *const *defaults;
    struct confined_program kind;
};

void process_group_attach_lifeline(int reader, int signal_number) {
    int lifeline = fcntl(reader, F_DUPFD, OWN_DESCRIPTOR_FIRST);
    fcntl(lifeline, F_SETOWN, -getpid());
    fcntl(lifeline, F_SETSIG, signal_number);
    fcntl(lifeline, F_SETFL, O_ASYNC);
}

static void prepare_child(void *context) {
    const struct setup *s = context;
    setpgid(0, 0);
    process_group_attach_lifeline(s->lifeline[READER], SIGKILL);
    /* The pipes are moved twice, because either may occupy the other's place. */
    int requests = fcntl(s->requests[READER], F_DUPFD_CLOEXEC, OWN_DESCRIPTOR_FIRST);
    int replies = fcntl(s->replies[WRITER], F_DUPFD_CLOEXEC, OWN_DESCRIPTOR_FIRST);
    int null = open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (null >= 0) dup2(null, STDIN_FILENO);
    dup2(requests, 3);
    dup2(replies, 4);
    sigset_t none;
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, nullptr);
    for (int number = 1; number < NSIG; number++) signal(number, SIG_DFL);
    for (const char *const *pair = s->defaults; *pair != nullptr; pair += 2)
        setenv(pair[0], pair[1], 0);
    confine_enter_program(s->kind);
}

static void close_valid(int file) {
    if (file >= 0) close(file);
}

static void close_pipes(struct process_group *g) {
    const int files[] = {g->requests, g->replies, g->output, g->requests_reader, g->lifeline};
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) close_valid(files[i]);
    g->is_running = false;
}

/* Discards what the pipe holds. Once it has no writer left, poll() ignores it. */
static void discard_group_output(struct pollfd *pipe) {
    char bytes[4096];
    if (pipe->revents != 0 && read(pipe->fd, bytes, sizeof bytes) == 0) pipe->fd = -1;
}

/* The leader may be a script that dies at once, so the group has ended only when nobody holds its pipes. This may run in a
 * signal handler. */
static void let_groups_exit(void) {
    constexpr int pause_ms = 100;
    const double until = clock_seconds() + SUBPROCESS_LAST_WORK_SECONDS;
    for (const struct process_group *g = running; g != nullptr; g = g->next) {
        if (g->exit_requester != getpid()) continue;
        struct pollfd pipes[] = {{.fd = g->replies, .events = POLLIN},
                                 {.fd = g->output, .events = POLLIN}};
        kill(-g->leader.pid, SIGTERM);
        while ((pipes[0].fd >= 0 || pipes[1].fd >= 0) && clock_seconds() < until) {
            subprocess_beat();
            if (poll(pipes, 2, pause_ms) <= 0) continue;
            discard_group_output(&pipes[0]);
            discard_group_output(&pipes[1]);
        }
    }
}

bool process_group_start(struct process_group *g, const char *const *arguments,
                         const char *const *defaults, struct confined_program kind) {
    struct setup s = {{-1, -1}, {-1, -1}, {-1, -1}, defaults, kind};
    struct subprocess_program program = {
        .arguments = arguments, .prepare = prepare_child, .context = &s};
    *g = (struct process_group){.output = -1};
    bool has_pipes = (pipe2(s.requests, O_CLOEXEC) == 0 && pipe2(s.replies, O_CLOEXEC) == 0 &&
                      pipe2(s.lifeline, O_CLOEXEC) == 0) ||
                     os_fail("pipe");
    g->is_running = has_pipes && subprocess_start_program(&g->leader, program, &g->output);
    close_valid(s.replies[WRITER]);
    close_valid(s.lifeline[READER]);
    g->requests = s.requests[WRITER];
    g->requests_reader = s.requests[READER];
    g->replies = s.replies[READER];
    g->lifeline = s.lifeline[WRITER];
    if (!g->is_running) {
        close_pipes(g);
        return false;
    }
    setpgid(g->leader.pid, g->leader.pid); /* The child does the same, but perhaps later. */
    fcntl(g->requests, F_SETFL, O_NONBLOCK);
    fcntl(g->replies, F_SETFL, O_NONBLOCK);
    if (kind.writes_at_exit) {
        g->exit_requester = getpid();
        subprocess_set_last_work(let_groups_exit);
    }
    g->next = running;
    running = g;
    return true;
}

void process_group_stop(struct process_group *g) {
    if (!g->is_running) return;
    stopped_cpu_seconds += process_group_usage(g).cpu_seconds;
    kill(-g->leader.pid, SIGKILL);
    subprocess_kill(&g->leader);
    close_pipes(g);
    struct process_group **link = &running;
    while (*link != g) link = &(*link)->next;
    *link = g->next;
}

void process_groups_disown(void) {
    for (; running != nullptr; running = running->next) close_pipes(running);
    stopped_cpu_seconds = 0;
}

/* ---- measuring ---- */

/* The numbers of the fields are those of proc_pid_stat(5). */
static void add_process(pid_t pid, struct process_group_usage *sum) {
    constexpr int NAME = 2;
    constexpr int TIME_FIRST = 14;
    constexpr int TIME_LAST = 17;
    constexpr int RESIDENT_PAGES = 24;
    char path[64], line[1024];
    snprintf(path, sizeof path, "/proc/%ld/stat", (long)pid);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = file >= 0 ? read(file, line, sizeof line - 1) : 0;
    close_valid(file);
    line[size > 0 ? size : 0] = 0;
    const char *at = strrchr(line, ')'); /* The name of the program may contain any byte. */
    for (int field = NAME + 1; at != nullptr && field <= RESIDENT_PAGES; field++) {
        at = strchr(at + 1, ' ');
        uint64_t value = at != nullptr ? strtoull(at, nullptr, 10) : 0;
        if (field >= TIME_FIRST && field <= TIME_LAST)
            sum->cpu_seconds += (double)value / (double)sysconf(_SC_CLK_TCK);
        if (field == RESIDENT_PAGES) sum->resident_bytes += value * (uint64_t)getpagesize();
    }
}

struct process_group_usage process_group_usage(const struct process_group *g) {
    struct process_group_usage sum = {0};
    DIR *processes = opendir("/proc");
    if (processes == nullptr) return sum;
    for (const struct dirent *entry; (entry = readdir(processes)) != nullptr;) {
        pid_t pid = (pid_t)strtol(entry->d_name, nullptr, 10);
        if (pid > 0 && getpgid(pid) == g->leader.pid) add_process(pid, &sum);
    }
    closedir(processes);
    return sum;
}

double process_groups_cpu_seconds(void) {
    double seconds = stopped_cpu_seconds + clock_cpu_seconds(0);
    for (const struct process_group *g = running; g != nullptr; g = g->next)
        seconds += process_group_usage(g).cpu_seconds;
    return seconds;
}

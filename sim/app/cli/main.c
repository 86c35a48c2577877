/* main.c - raftsim: reads the command line and runs one command. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/output/results.h"
#include "base/common/exemption.h"
#include "base/os/confinement/temporary.h"
#include "base/os/interrupt.h"
#include "base/os/large_stack.h"
#include "base/os/os_error.h"
#include "base/os/subprocess.h"
#include "base/os/terminal/output.h"
#include "command_line.h"
#include "help.h"
#include "node/catalog/build_id.h"
#include "node/server/server_output.h"

static enum exit_code run_command(const struct options *o) {
    if (o->is_brief) help_print_brief(stdout, o->command);
    else if (o->is_help) help_print(stdout, o->command);
    else if (o->is_version) printf("raftsim %s (build %s)\n", build_version, build_id);
    else return o->command->run(o);
    return EXIT_PASSED;
}

/* The descriptor of a closed standard stream would be reused for the next file or pipe, which would
 * then receive the output. A read-only descriptor takes its place, so that writes fail. */
static void keep_streams(void) {
    int fd;
    while ((fd = open("/dev/null", O_RDONLY)) >= 0 && fd <= STDERR_FILENO) continue;
    if (fd >= 0) close(fd);
}

/* True if standard output is a pipe that nobody reads any more, as after `| head`. */
static bool has_lost_reader(void) {
    struct pollfd output = {.fd = STDOUT_FILENO, .events = POLLOUT};
    return poll(&output, 1, 0) == 1 && (output.revents & POLLERR) != 0;
}

/* Ends the process by the signal itself, as it would end without a handler: a shell that sees this
 * ends its loop at Ctrl-C, and reports the exit code 128 + signal. */
static void end_by_signal(int signal_number) {
    temporary_end();
    signal(signal_number, SIG_DFL);
    raise(signal_number);
}

/* The tests of the exemptions use this. It is no setting, because saved runs must not depend on the rows
 * of that table. */
static bool disable_exemption(void) {
    const char *name = getenv("RAFTSIM_WITHOUT_EXEMPTION");
    if (name == nullptr || name[0] == 0) return true;
    if (exemption_disable(name)) {
        output_line(stderr, "raftsim: note: RAFTSIM_WITHOUT_EXEMPTION disables ", name);
        return true;
    }
    output_line(
        stderr,
        "raftsim: RAFTSIM_WITHOUT_EXEMPTION names none of 'raftsim list exemptions': ", name);
    return false;
}

static int run_program(int argc, char **argv) {
    struct options options;
    keep_streams();
    if (!command_line_parse(&options, argc, argv) || !disable_exemption()) return EXIT_USAGE;
    options.printing.options = &options.common;
    options.common.printer = results_begin(options.printing);
    signal(SIGXFSZ, SIG_IGN); /* Writing to a file that may not grow then fails with an error. */
    server_output_is_complete = options.common.has_trace || options.printing.is_verbose;
    subprocess_adopt_orphans();
    enum exit_code code = run_command(&options);
    subprocess_await_orphans();
    if (code == EXIT_INTERNAL && os_error.number == OS_ERROR_DESCRIPTION) code = EXIT_USAGE;
    results_complete(code);
    const bool is_flushed = fflush(stdout) == 0;
    if (!is_flushed || ferror(stdout)) {
        const char *why = is_flushed ? "a write has failed; is the disk full?" : strerror(errno);
        if (has_lost_reader()) end_by_signal(SIGPIPE);
        fprintf(stderr, "raftsim: standard output: %s\n", why);
        return EXIT_INTERNAL;
    }
    if (code == EXIT_INTERRUPTED && interrupt_signal == SIGINT) end_by_signal(SIGINT);
    return (int)code;
}

struct invocation {
    int argc, status;
    char **argv;
};

static void invoke(void *context) {
    struct invocation *i = context;
    i->status = run_program(i->argc, i->argv);
}

int main(int argc, char **argv) {
    struct invocation invocation = {.argc = argc, .argv = argv, .status = EXIT_INTERNAL};
    if (!large_stack_call(invoke, &invocation)) os_error_print("allocate a stack of 8 MiB");
    return invocation.status;
}

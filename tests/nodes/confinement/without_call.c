/* without_call.c NUMBER ERRNO COMMAND... - executes the command on a Linux in which this system call fails. With the word
 * "listener" for ERRNO, the call goes to a listener, as some do in WSL 2. */
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

int main(int count, char **arguments) {
    if (count < 4) return 99;
    const int listens = strcmp(arguments[2], "listener") == 0;
    struct sock_filter code[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
                                 BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, atoi(arguments[1]), 0, 1),
                                 BPF_STMT(BPF_RET | BPF_K, listens ? SECCOMP_RET_USER_NOTIF : SECCOMP_RET_ERRNO | atoi(arguments[2])),
                                 BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    const long listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, listens ? SECCOMP_FILTER_FLAG_NEW_LISTENER : 0,
                                  &(struct sock_fprog){4, code});
    if (listens) fcntl(listener, F_SETFD, 0);
    if (listener >= 0) execvp(arguments[3], arguments + 3);
    return 99;
}

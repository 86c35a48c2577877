/* line_client.c ID - the client of docs/topics/executables.md for the patched examples/server. */
#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "request.h"

enum { FIRST_PORT = 7000, TYPE_BITS = 3 };

static int network;

static void ask(const char *line) {
    struct request r = {0};
    char *words, verb[16] = "";
    const uint64_t number = strtoull(line, &words, 10);
    sscanf(words, "%15s %7s %71s", verb, r.key, r.value);
    const uint32_t type = strcmp(verb, "put") == 0         ? REQUEST_PUT
                          : strcmp(verb, "get") == 0       ? REQUEST_GET
                          : strcmp(verb, "local-get") == 0 ? REQUEST_LOCAL
                                                           : REQUEST_LEADER;
    r.type = to_le32(type);
    r.id = to_le64(number << TYPE_BITS | type);
    send(network, &r, sizeof r, 0);
}

static void answer(const struct reply *r) {
    const unsigned long id = from_le64(r->id), number = id >> TYPE_BITS;
    if (from_le32(r->status) != REPLY_DONE) printf("%lu refused no leader\n", number);
    else if (id % (1 << TYPE_BITS) == REQUEST_LEADER) printf("%lu ok %u\n", number, from_le32(r->leader));
    else printf("%lu ok%s%s\n", number, r->value[0] != 0 ? " " : "", r->value);
    fflush(stdout);
}

int main(int count, char **words) {
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons((uint16_t)(FIRST_PORT + number_of(words[count - 1]))),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    network = socket(AF_INET, SOCK_DGRAM, 0);
    if (connect(network, (const struct sockaddr *)&to, sizeof to) != 0) return 1;
    for (;;) {
        struct pollfd ready[] = {{.fd = STDIN_FILENO, .events = POLLIN}, {.fd = network, .events = POLLIN}};
        struct reply reply;
        char lines[4096] = "", *rest = lines; /* raftsim writes whole lines. */
        poll(ready, 2, -1);
        if (ready[1].revents && recv(network, &reply, sizeof reply, 0) == sizeof reply) answer(&reply);
        if (ready[0].revents && read(STDIN_FILENO, lines, sizeof lines - 1) <= 0) return 0;
        for (const char *line; (line = strsep(&rest, "\n")) != NULL && line[0] != 0;) ask(line);
    }
}

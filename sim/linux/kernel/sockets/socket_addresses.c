/* socket_addresses.c - converts between the addresses of the C library and endpoints. */
#include "socket_state.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "linux/kernel/files/attributes.h"
#include "linux/kernel/random_bytes.h"

/* Process 0 has the ephemeral ports of Linux, and process 1 those above them. */
constexpr int FIRST_PORTS = 32768;
constexpr int SECOND_PORTS = 61000;
constexpr int PORTS_END = 65536;

static bool is_loopback(uint32_t address) { return address >> 24 == IN_LOOPBACKNET; }

uint32_t address_node(uint32_t address) {
    if (is_loopback(address)) return network_place.node;
    return address - NODE_NETWORK <= network_place.node_count ? address - NODE_NETWORK : 0;
}

/* `path` stays empty for an abstract name. */
static int parse_name(const struct sockaddr *given, socklen_t size, struct endpoint *out,
                      struct path *path) {
    char name[sizeof(struct sockaddr_un)] = "";
    if (size <= sizeof(sa_family_t) || size > sizeof name) return -EINVAL;
    size_t length = size - sizeof(sa_family_t);
    const char *text = memcpy(name, (const char *)given + sizeof(sa_family_t), length);
    if (name[0] != 0) {
        const int error = path_resolve(AT_FDCWD, name, path);
        if (error < 0) return error;
        text = path->text;
        length = path->length;
    }
    uint64_t hash = 0;
    for (size_t i = 0; i < length; i++)
        hash = random_step(&(uint64_t){hash + (unsigned char)text[i]});
    *out = (struct endpoint){.address = INADDR_LOOPBACK, .port = UNIX_PORT_FLAG | (uint32_t)hash};
    return 0;
}

static int parse(const struct socket *s, const struct sockaddr *given, socklen_t size,
                 struct endpoint *out, struct path *path) {
    struct sockaddr_in address;
    if (size < sizeof(sa_family_t)) return -EINVAL;
    if (given->sa_family != s->family) return -EAFNOSUPPORT;
    if (s->family == AF_UNIX) return parse_name(given, size, out, path);
    if (size < sizeof address) return -EINVAL;
    memcpy(&address, given, sizeof address);
    *out = (struct endpoint){ntohl(address.sin_addr.s_addr), ntohs(address.sin_port), 0};
    return 0;
}

static void keep_name(struct socket *s, const struct sockaddr *given, socklen_t size) {
    if (s->family != AF_UNIX || s->name_size > 0) return;
    memcpy(&s->name, given, size);
    s->name_size = size;
}

void address_bind_any(struct socket *s) {
    static uint32_t count;
    const uint32_t first = network_place.process == 0 ? FIRST_PORTS : SECOND_PORTS;
    const uint32_t end = network_place.process == 0 ? SECOND_PORTS : PORTS_END;
    while (s->local.port == 0) {
        const struct endpoint next = {.port = first + count++ % (end - first)};
        if (socket_bound_to(s->type, next) == nullptr) s->local.port = next.port;
    }
}

/* On the disk, an empty file holds the name. */
static int create_file(const struct path *path) {
    char name[sizeof path->text + 1] = "/";
    memcpy(name + 1, path->text, sizeof path->text);
    const int file = open(name, O_WRONLY | O_CREAT | O_EXCL, 0);
    if (file < 0) return errno == EEXIST ? -EADDRINUSE : -errno;
    attributes_create(path, S_IFSOCK | ACCESSPERMS);
    return close(file);
}

/* ---- TIME_WAIT; it outlives the process, so a directory that no listing shows stands for it ---- */

constexpr int TIME_WAIT_S = 60;

static const char *mark_of(uint32_t port) {
    static char name[40];
    snprintf(name, sizeof name, "/" PATH_TEMPORARY "/port-%u", port);
    return name;
}

void address_occupy(const struct socket *listener) {
    if (listener->family != AF_INET || listener->options.reuses_address ||
        listener->options.reuses_port)
        return;
    mkdir(mark_of(listener->local.port), ACCESSPERMS);
    utimensat(AT_FDCWD, mark_of(listener->local.port), nullptr, 0);
}

/* It ends with the faults, because a minute of waiting would look like a stall. */
static bool is_in_time_wait(const struct socket *s, uint32_t port) {
    struct stat mark;
    if (!network_place.settings.has_linux_timers || kernel_host->have_faults_ended) return false;
    return s->type == SOCK_STREAM && stat(mark_of(port), &mark) == 0 &&
           time(nullptr) < mark.st_mtime + TIME_WAIT_S;
}

int address_bind(struct socket *s, const struct sockaddr *given, socklen_t size) {
    struct endpoint wanted;
    struct path path = {0};
    if (s->family == AF_NETLINK) return 0;
    int error = s->local.port != 0 ? -EINVAL : parse(s, given, size, &wanted, &path);
    if (error < 0) return error;
    if (wanted.address != 0 && address_node(wanted.address) != network_place.node)
        return -EADDRNOTAVAIL;
    const struct socket *rival = wanted.port != 0 ? socket_bound_to(s->type, wanted) : nullptr;
    if (rival != nullptr && !(rival->options.reuses_port && s->options.reuses_port))
        return -EADDRINUSE;
    if (is_in_time_wait(s, wanted.port)) return -EADDRINUSE;
    if (path.length > 0) error = create_file(&path);
    if (error < 0) return error;
    s->local = (struct endpoint){wanted.address, wanted.port, network_place.process};
    keep_name(s, given, size);
    address_bind_any(s);
    return 0;
}

/* Connections from other processes go to process 0 first. */
static uint32_t process_of(int type, struct endpoint target) {
    if (address_node(target.address) == network_place.node &&
        socket_bound_to(type, target) != nullptr)
        return network_place.process;
    return network_place.process_count > 1 && type == SOCK_DGRAM && target.port >= SECOND_PORTS &&
           target.port < PORTS_END;
}

int address_route(struct socket *s, const struct sockaddr *given, socklen_t size,
                  struct segment *out) {
    struct path path = {0};
    int error = parse(s, given, size, &out->target, &path);
    if (error == 0 && path.length > 0) error = path_stat(&path, &(struct host_stat){0});
    if (error < 0) return error;
    if (out->target.address == 0) out->target.address = INADDR_LOOPBACK;
    const uint32_t node = address_node(out->target.address);
    if (node == 0) return -ENETUNREACH;
    if (node != network_place.node && is_loopback(s->local.address)) return -EINVAL;
    out->target.process = process_of(s->type, out->target);
    keep_name(s, given, size);
    address_bind_any(s);
    out->source = s->local;
    if (out->source.address == 0)
        out->source.address =
            is_loopback(out->target.address) ? INADDR_LOOPBACK : NODE_NETWORK + network_place.node;
    return 0;
}

static void report(const void *address, socklen_t address_size, void *out, socklen_t *size) {
    memcpy(out, address, *size < address_size ? *size : address_size);
    *size = address_size;
}

void address_report(const struct socket *s, struct endpoint at, struct sockaddr *out,
                    socklen_t *size) {
    const struct sockaddr_in internet = {.sin_family = AF_INET,
                                         .sin_port = htons((uint16_t)at.port),
                                         .sin_addr = {htonl(at.address)}};
    const struct sockaddr_nl netlink = {.nl_family = AF_NETLINK};
    const uint32_t named_port = s->local.port & UNIX_PORT_FLAG ? s->local.port : s->peer.port;
    if (out == nullptr) return;
    if (s->family == AF_INET) report(&internet, sizeof internet, out, size);
    else if (s->family == AF_NETLINK) report(&netlink, sizeof netlink, out, size);
    else if (at.port == named_port && s->name_size > 0) report(&s->name, s->name_size, out, size);
    else report(&(sa_family_t){AF_UNIX}, sizeof(sa_family_t), out, size);
}

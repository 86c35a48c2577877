/* socket_netlink.c - lists the two interfaces of a node and their addresses. Other lists are empty. */
#include "socket_state.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <string.h>

enum interface { LOOPBACK = 1, ETHERNET };

static void reply(struct socket *s, uint32_t sequence, uint16_t type, const void *body,
                  size_t size) {
    struct {
        struct nlmsghdr header;
        char body[64];
    } message = {
        .header = {(uint32_t)(sizeof message.header + size), type, NLM_F_MULTI, sequence, 0}};
    memcpy(message.body, body, size);
    socket_deliver(s, (struct endpoint){0}, &message, message.header.nlmsg_len);
}

static void list_interface(struct socket *s, uint32_t sequence, enum interface index) {
    const char *name = index == LOOPBACK ? "lo" : "eth0";
    struct {
        struct ifinfomsg link;
        struct rtattr attribute;
        char name[8];
    } body = {.link = {.ifi_type = index == LOOPBACK ? ARPHRD_LOOPBACK : ARPHRD_ETHER,
                       .ifi_index = (int)index,
                       .ifi_flags = IFF_UP | IFF_RUNNING | (index == LOOPBACK ? IFF_LOOPBACK : 0U)},
              .attribute = {(uint16_t)RTA_LENGTH(strlen(name) + 1), IFLA_IFNAME}};
    memcpy(body.name, name, strlen(name) + 1);
    reply(s, sequence, RTM_NEWLINK, &body, sizeof body.link + RTA_ALIGN(body.attribute.rta_len));
}

static void list_address(struct socket *s, uint32_t sequence, enum interface index) {
    const struct {
        struct ifaddrmsg network;
        struct rtattr attribute;
        uint32_t address;
    } body = {
        {.ifa_family = AF_INET, .ifa_prefixlen = index == LOOPBACK ? 8 : 24, .ifa_index = index},
        {RTA_LENGTH(sizeof body.address), IFA_ADDRESS},
        htonl(index == LOOPBACK ? INADDR_LOOPBACK : NODE_NETWORK + network_place.node)};
    reply(s, sequence, RTM_NEWADDR, &body, sizeof body);
}

long netlink_answer(struct socket *s, const char *request, size_t size) {
    struct nlmsghdr header;
    if (size < sizeof header) return -EINVAL;
    memcpy(&header, request, sizeof header);
    for (enum interface index = LOOPBACK; index <= ETHERNET; index++) {
        if (header.nlmsg_type == RTM_GETLINK) list_interface(s, header.nlmsg_seq, index);
        if (header.nlmsg_type == RTM_GETADDR) list_address(s, header.nlmsg_seq, index);
    }
    reply(s, header.nlmsg_seq, NLMSG_DONE, &(int){0}, sizeof(int));
    return (long)size;
}

/* socket_network.h - carries the segments of sockets in the packets of the host.
 *
 * Node N has the address 192.0.2.N, and its own loopback network. A node of threaded.h is one process.
 * An executable server is process 0 of its node, and its client is process 1. */
#ifndef SOCKET_NETWORK_H
#define SOCKET_NETWORK_H

#include "linux/kernel/kernel.h"

struct network_place {
    uint32_t node, node_count; /* Both are 0 in a state machine, which has no sockets. */
    uint32_t process, process_count;
    uint64_t election_us; /* It scales the timers of TCP. */
    struct linux_settings settings;
};

/* The code that drives a process sets this before the first thread runs. */
extern struct network_place network_place;

/* Returns false if the packet is no segment, but one that the node has sent by itself. The first byte
 * of a segment is the process for which it is meant. */
bool network_receive(const void *bytes, size_t size);
void network_acknowledge(void); /* Sends the acknowledgements that wait for their timers. */
void network_apply_fault(const struct host_tcp_fault *);
/* Follows any change that may move a timer of TCP, such as that of the host's have_faults_ended. */
void network_review_timers(void);

#endif

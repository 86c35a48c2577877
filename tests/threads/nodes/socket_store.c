/* socket_store.c - a key-value store that n1 keeps in memory. Each request has a TCP connection of its own, and is
 * longer than a segment. Any byte that the network changes, repeats or loses is a finding. */
#include <assert.h>
#include <netinet/in.h>
#include <pthread.h>
#include <raftsim/host.h>
#include <raftsim/threaded.h>
#include <string.h>
#include <unistd.h>

struct pair {
    char key[32], value[96];
};

static struct host *host;
static struct sockaddr_in first_node;
static struct pair pairs[1000];
static unsigned char padding[70000];

static void *answer(void *argument) {
    const int client = (int)(long)argument;
    struct pair request, *found = pairs;
    unsigned char rest[sizeof padding + 1];
    if (recv(client, &request, sizeof request, MSG_WAITALL) == sizeof request) {
        assert(recv(client, rest, sizeof rest, MSG_WAITALL) == sizeof padding);
        assert(memcmp(rest, padding, sizeof padding) == 0);
        while (found->key[0] != 0 && strcmp(found->key, request.key) != 0) found++;
        if (request.value[0] != 0) *found = request;
        request = *found;
        write(client, &request, sizeof request);
    }
    close(client);
    return NULL;
}

static void *serve(void *unused) {
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    assert(bind(listener, (void *)&first_node, sizeof first_node) == 0 && listen(listener, 8) == 0);
    for (pthread_t thread;; pthread_detach(thread))
        pthread_create(&thread, NULL, answer, (void *)(long)accept(listener, NULL, NULL));
}

static void kv_request(void *node, const struct host_kv_request *request) {
    const int server = socket(AF_INET, SOCK_STREAM, 0);
    struct pair pair = {0};
    strcpy(pair.key, request->key);
    strcpy(pair.value, request->value);
    if (connect(server, (void *)&first_node, sizeof first_node) == 0) {
        write(server, &pair, sizeof pair);
        write(server, padding, sizeof padding);
        shutdown(server, SHUT_WR);
        assert(recv(server, &pair, sizeof pair, MSG_WAITALL) == sizeof pair);
        const struct host_kv_result result = {.value = pair.value[0] != 0 ? pair.value : NULL,
                                              .value_size = strlen(pair.value)};
        host->kv_reply(host, request->id, &result);
    }
    close(server);
}

static void *start(struct host *given, const struct host_config *config) {
    pthread_t thread;
    host = given;
    first_node = (struct sockaddr_in){AF_INET, htons(7000), {htonl(0xc0000201)}};
    for (size_t i = 0; i < sizeof padding; i++) padding[i] = i % 251;
    if (config->id == 1) pthread_create(&thread, NULL, serve, NULL);
    return host;
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) { assert(false); }

const struct host_impl raftsim_host = {.version = HOST_VERSION_SERVER,
                                       .requirements = HOST_NO_CRASHES,
                                       .start = start,
                                       .receive = receive,
                                       .kv_types = HOST_KV_PUT | HOST_KV_GET,
                                       .kv_request = kv_request};
THREADED_LIBRARY;

# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/^    raftsim_init(&n->sim, .*/&\n    n->base = n->commit = config->impl->first_index - 1;/
s/^static void disconnected(.*/static void disconnected(void *node, uint32_t peer) { raftsim_log(node, "has lost n%u", peer); }\
static void begin_shutdown(void *node) { ((struct node *)node)->sim.host->exit(((struct node *)node)->sim.host); }/
s/\.capabilities = /&HOST_SHUTDOWNS | /
s/^    \.start = start,/    .variations = HOST_FIRST_INDEX,\n    .first_index = 1ULL << 52,\n    .shutdown = begin_shutdown,\n&/

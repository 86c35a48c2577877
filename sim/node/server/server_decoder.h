/* server_decoder.h - reassembles the connections between servers, and lets the decoder of their description read them. */
#ifndef SERVER_DECODER_H
#define SERVER_DECODER_H

#include "base/common/wire/wire_log.h"
#include "server_description.h"

/* Finds the decoder that the key `messages` names, and adds its file to the description's hash. It starts no program.
 * The decoder is valid until the process ends. */
[[nodiscard]] bool server_decoder_open(struct server_description *d, struct text *problem);

#endif

/* client_report.h - builds the findings of the checks of clients, with their evidence. */
#ifndef CLIENT_REPORT_H
#define CLIENT_REPORT_H

#include "check/rules/shadow.h"

REPORTER void client_report_command(struct checks *k, const struct observation *o,
                                    enum message_id message, uint64_t earlier);
REPORTER void client_report_refusal(struct checks *k, const struct client_operation *command);
REPORTER void client_report_stale_read(struct checks *k, const struct observation *o,
                                       uint64_t index, struct client_verdict verdict);
REPORTER void client_report_read_index(struct checks *k, const struct observation *o,
                                       const struct client_operation *read,
                                       const struct client_reply *floor);
/* The command was proposed after the acknowledgement of the latest finding, and is executed first. */
REPORTER void client_cite_overtaking(struct checks *k, const struct client_operation *command);

#endif

/* client_report.h - builds the findings of the checks of clients, with their evidence. */
#ifndef CLIENT_REPORT_H
#define CLIENT_REPORT_H

#include "check/rules/shadow.h"

REPORTER void client_report_command(struct checks *k, const struct observation *o,
                                    enum message_id message, uint64_t earlier);
REPORTER void client_report_refusal(struct checks *k, const struct command_refusal *r,
                                    uint64_t index);
REPORTER void client_report_stale_read(struct checks *k, const struct observation *o,
                                       uint64_t index);
void client_report_read_index(struct checks *k, const struct observation *o,
                              const struct read_record *read);

#endif

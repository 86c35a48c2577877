/* read_report.h - builds the findings of reads and leases, with their evidence. */
#ifndef READ_REPORT_H
#define READ_REPORT_H

#include "check/rules/shadow.h"

REPORTER void read_report_lease_disabled(struct checks *k, const struct observation *o,
                                         const struct read_record *read);
REPORTER void read_report_lease_expired(struct checks *k, const struct observation *o,
                                        const struct read_record *read);
REPORTER void read_report_lease_after_transfer(struct checks *k, const struct observation *o,
                                               const struct read_record *read);
REPORTER void read_report_stale_lease(struct checks *k, const struct observation *o,
                                      const struct leader_record *newest);
REPORTER void read_report_unconfirmed(struct checks *k, const struct observation *o,
                                      const struct read_record *read);
REPORTER void read_report_support(struct checks *k, const struct observation *o,
                                  enum message_id message, node_id candidate, uint64_t term);
REPORTER void read_report_pending(struct checks *k, const struct observation *o, bool is_at_leader);

#endif

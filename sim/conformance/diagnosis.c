/* diagnosis.c - matches the activity of a run against the usual mistakes. */
#include "diagnosis.h"

static const char *find_in_status(const struct activity *a, uint32_t level) {
    if (level >= LEVEL_ROLE && !a->has_term)
        return "status() always reports term 0: fill in role, term, vote and leader, or declare "
               "level 0";
    if (level >= LEVEL_ROLE && a->has_applied && !a->has_leader)
        return "status() never reports a leader, although commands are applied";
    if (level >= LEVEL_LOG && a->has_applied && !(a->has_entry && a->has_commit))
        return "status() always reports 0 for commit or last: fill in both, or declare level 1";
    return NULL;
}

static const char *find_in_files(const struct activity *a, const struct host_impl *impl) {
    if ((impl->requirements & (HOST_NO_POWER_LOSS | HOST_NO_CRASHES)) || a->has_synced) return NULL;
    if (!a->has_written)
        return "the node writes no file: it must keep its term, vote and log in the host's files";
    return "the node never syncs its writes: call sync() before it sends, or declare "
           "HOST_NO_POWER_LOSS";
}

const char *diagnosis_of_silence(const struct activity *idle) {
    if (idle->has_sent)
        return "the node sends, but not within twice the election timeout: use the timeouts of "
               "host_config, "
               "or declare its own in host_impl";
    if (!idle->has_timer)
        return "the node never calls send(): start() must set a timer that leads to an election";
    return "the node never calls send(), although its timers fire: they must lead to an election, "
           "and each packet must go to send()";
}

const char *diagnosis_find(const struct activity *a, const struct host_impl *impl,
                           const struct violation *v) {
    const char *mistake = find_in_status(a, impl->level);
    if (mistake == NULL) mistake = find_in_files(a, impl);
    if (mistake != NULL) return mistake;
    if (v->is_found &&
        (v->check == CHECK_PROMISE_DURABLE || v->check == CHECK_COMMITTED_DURABILITY))
        return "a copy of the node, started on its synced files, lacks this: sync before send(), "
               "and "
               "read everything back in start()";
    if (a->has_applied && !a->has_replied)
        return "the node never calls reply(): answer HOST_OK once it has applied the command";
    if (a->has_committed_command && !a->has_applied)
        return "the node never calls apply(): pass each committed command to the host";
    if (a->has_skipped_load)
        return "a node that has taken a snapshot does not call restore() when it restarts";
    if (a->has_restarted)
        return "only restarts fail: start() must read the term, the vote and the log back from the "
               "files";
    if (a->has_snapshot && !a->has_installed)
        return "snapshots are taken, but never restored: a follower must pass one to restore()";
    return NULL;
}

/* timeline.h - a run as columns, for the page: what happened, the messages, and what changed in the
 * nodes and their logs.
 *
 *     events --> rows:     step, time, kind, node, words, what it caused
 *                messages: the row in which it leaves, link, words; a row names the message that ends in it
 *                cells:    row, node, the fields of the node that changed
 *                logs:     row, node, the entries that replace the end of its log
 *                applies:  row, node, index, command
 *                cuts:     row, source, the nodes that it does not reach
 *
 * reports/viewer/run.js reads them back. A timeline lies in memory that processes share, and is
 * followed by the process of the run. */
#ifndef TIMELINE_H
#define TIMELINE_H

#include "check/describe/performed_text.h"
#include "check/describe/triggers.h"
#include "columns.h"
#include "event.h"

/* X(name): a column. The one after a text holds its numbers. */
#define TIMELINE_COLUMNS(X)                                                                        \
    X(phrases)                                                                                     \
    X(row_step)                                                                                    \
    X(row_time)                                                                                    \
    X(row_kind)    /* enum action_type; + 64: the packet was lost; + 128: see triggers.h. */       \
    X(row_nodes)   /* node * (node_count + 1) + peer, which mostly fits into a byte. */            \
    X(row_message) /* Only of rows in which a packet arrives, or is lost. */                       \
    X(row_line)    /* The line of the scenario. */                                                 \
    X(row_text)                                                                                    \
    X(row_text_numbers)                                                                            \
    X(row_caused)                                                                                  \
    X(row_caused_numbers)                                                                          \
    X(message_id)                                                                                  \
    X(message_row)      /* The row in which it enters the network. */                              \
    X(message_held)     /* It was sent so many steps before that row. */                           \
    X(message_link)     /* source << 7 | target << 1 | is a copy */                                \
    X(message_original) /* Only of copies: the id of the packet that was doubled, or 0. */         \
    X(message_text)                                                                                \
    X(message_text_numbers)                                                                        \
    X(omitted_message) /* A packet ends in the gap; 0: all that are in flight do. */               \
    X(omitted_end)     /* step << 1 | it is delivered */                                           \
    X(cell_row)                                                                                    \
    X(cell_node)                                                                                   \
    X(cell_fields) /* Bit i: field i has changed. */                                               \
    X(cell_values)                                                                                 \
    X(log_row)                                                                                     \
    X(log_node)                                                                                    \
    X(log_from)                                                                                    \
    X(log_count)                                                                                   \
    X(entry_type)                                                                                  \
    X(entry_term)                                                                                  \
    X(entry_a)       /* A command: its client. A configuration: its voters. */                     \
    X(entry_b)       /* A command: its number. A configuration: the outgoing voters. */            \
    X(progress_row)  /* The entries that a leader takes a peer to hold. */                         \
    X(progress_link) /* leader << 6 | peer */                                                      \
    X(progress_match)                                                                              \
    X(progress_next)                                                                               \
    X(trigger_distance) /* Only of rows with a trigger: the number of steps back to it. */         \
    X(apply_row)        /* An entry is applied, which no log implies. */                           \
    X(apply_kind)       /* node << 4 | enum node_entry_type << 2 | enum node_verdict */            \
    X(apply_index)                                                                                 \
    X(apply_client) /* Only of commands and sessions, like the next one. */                        \
    X(apply_number)                                                                                \
    X(load_row)   /* A state machine starts, or installs a snapshot. */                            \
    X(load_node)  /* node << 1 | it installs a snapshot */                                         \
    X(load_index) /* The index of that snapshot, or 0. */                                          \
    X(cut_row)                                                                                     \
    X(cut_source)                                                                                  \
    X(cut_targets)                                                                                 \
    X(printed_row)  /* A node has logged a line. */                                                \
    X(printed_text) /* Each with a '\n' at its end. */                                             \
    X(name_client)                                                                                 \
    X(name_number)                                                                                 \
    X(name_text) /* Each with a '\n' at its end. */
#define TIMELINE_ENUM(name) TIMELINE_##name,
enum timeline_column { TIMELINE_COLUMNS(TIMELINE_ENUM) TIMELINE_COLUMN_COUNT };

/* X(name): a field of a node, as the trace shows it. */
#define TIMELINE_FIELDS(X)                                                                         \
    X(alive)                                                                                       \
    X(role) /* enum node_role */                                                                   \
    X(term)                                                                                        \
    X(vote)                                                                                        \
    X(commit)                                                                                      \
    X(last)                                                                                        \
    X(last_term)                                                                                   \
    X(snapshot)                                                                                    \
    X(applied)                                                                                     \
    X(durable) /* Its disk holds its log up to here. */                                            \
    X(voters)                                                                                      \
    X(outgoing)                                                                                    \
    X(learners)                                                                                    \
    X(paused)                                                                                      \
    X(hung)     /* Its disk completes no write. */                                                 \
    X(transfer) /* The target of a leader that transfers leadership. */                            \
    X(slow)     /* Its clock, per mille; negative: it is fast. */
#define TIMELINE_FIELD_ENUM(name) TIMELINE_FIELD_##name,
enum timeline_field { TIMELINE_FIELDS(TIMELINE_FIELD_ENUM) TIMELINE_FIELD_COUNT };

constexpr int TIMELINE_LINES_MAX = 30;

struct timeline {
    struct event_source source; /* First: the observer is the timeline. */
    /* The caller sets these after timeline_begin(). */
    struct operation_names names;
    uint32_t (*line_of)(
        const void *context); /* The line of the scenario that is played; or nullptr. */
    const void *line_context;
    uint64_t gap_from, gap_to; /* Steps within are left out, both included; 0, 0: none. */
    uint64_t end_step;         /* Later steps are left out; 0: none is. */
    /* Facts about the rows. */
    uint64_t row_count, message_count;
    uint64_t sender;       /* The row that sends the packets that are reported next. */
    uint64_t gap_row;      /* The first row after the gap; 0: there is none. */
    uint64_t liveness_row; /* The row in which the liveness phase begins, from 1; 0: none. */
    uint64_t last_step, last_time_us;
    uint32_t node_count;
    enum level level;         /* What the nodes reveal. */
    enum level checked_level; /* What the checks see of that; the setting `observe` lowers it. */
    bool has_roles;           /* Reports or decoded messages show the roles and terms. */
    bool is_store;            /* It applies nothing, and at level 0 its leader is presumed. */
    uint64_t index_origin;    /* The viewer adds it to the indexes in the columns. */
    bool is_resuming;         /* Rows were left out just before. */
    int64_t cells[NODE_MAX + 1][TIMELINE_FIELD_COUNT];
    struct node_progress progress[NODE_MAX + 1][NODE_MAX + 1]; /* By leader and peer. */
    node_set cuts[NODE_MAX + 1];
    struct node_entry logs[NODE_MAX + 1][NODE_LOG_MAX]; /* By index modulo their number. */
    /* The last rows in words: they need no browser that runs scripts. */
    struct timeline_line {
        uint64_t step, time_us;
        char text[400];
    } lines[TIMELINE_LINES_MAX];
    struct triggers triggers;
    struct columns columns;
};

/* REQUIRES: the timeline is all zeros, as fresh pages are. */
void timeline_begin(struct timeline *t);

extern const char *const timeline_column_names[TIMELINE_COLUMN_COUNT];
extern const char *const timeline_field_names[TIMELINE_FIELD_COUNT];

#endif

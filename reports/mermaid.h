/* mermaid.h - a short run as a sequence diagram of Mermaid, which GitHub and GitLab draw within
 * Markdown.
 *
 *     sequenceDiagram
 *         participant n1
 *         participant n2
 *         Note over n1: timeout n1<br/>candidate of term 1
 *         n1->>n2: vote last 0/0 term 1
 *         n1-xn2: append prev 0/0 commit 0 term 1
 *
 * A message stands where it arrives; one that is lost has a cross, and a copy that the network has
 * made is dashed. Messages that are in flight at the end are left out. */
#ifndef MERMAID_H
#define MERMAID_H

#include <stdio.h>

#include "event.h"

/* A picture with more messages is too high to be read, and GitHub refuses long texts. */
constexpr int MERMAID_MESSAGES_MAX = 60;
constexpr int MERMAID_NOTES_MAX = 150;

struct mermaid {
    FILE *out;
    uint32_t messages, notes;
    bool has_begun, is_too_long;
    struct node_state states[NODE_MAX + 1]; /* As the notes have shown them. */
};

void mermaid_begin(struct mermaid *m, FILE *out);
/* The `emit` of an event source, with a mermaid as its context. */
void mermaid_write_event(void *context, const struct cluster *c, const struct report_event *event);
/* Ends the diagram with the verdict, unless that is nullptr. False: the run is too long, and the text
 * is only its beginning. */
[[nodiscard]] bool mermaid_end(struct mermaid *m, const char *verdict);

#endif

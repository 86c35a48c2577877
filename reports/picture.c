/* picture.c - notes the state of each node after each event, and draws it. */
#include "picture.h"

/* ---- noting ---- */

static enum picture_sign sign_of(const struct cluster *c, node_id id) {
    if (!c->processes[id].is_alive) return SIGN_DOWN;
    switch (cluster_view(c, id)->role) {
    case NODE_FOLLOWER: return SIGN_FOLLOWS;
    case NODE_PRECANDIDATE:
    case NODE_CANDIDATE: return SIGN_ASKS;
    case NODE_LEADER: return SIGN_LEADS;
    }
    assert(false);
    return SIGN_DOWN;
}

static void note_picture_line(struct picture *p, const struct report_event *e) {
    if (p->line_count == PICTURE_LINES_MAX) return;
    p->lines[p->line_count++] = (struct picture_line){
        .message = e->message, .from = p->row_count, .source = e->node, .target = e->peer};
}

static void end_line(struct picture *p, const struct report_event *e) {
    for (uint32_t i = 0; i < p->line_count; i++) {
        if (p->lines[i].message != e->message) continue;
        p->lines[i].to = p->row_count;
        p->lines[i].is_lost = e->kind == REPORT_LOSE;
    }
}

/* Rows are numbered from 1, and a message leaves in the row that was noted last. A write that
 * becomes durable shows nothing, and takes no row. */
static void note_picture_event(void *context, const struct cluster *c,
                               const struct report_event *e) {
    struct picture *p = context;
    p->node_count = cluster_count(c);
    if (e->kind == REPORT_SEND) {
        note_picture_line(p, e);
        return;
    }
    if (p->row_count == PICTURE_ROWS_MAX || e->performed->action->type == ACTION_SYNC) return;
    for (node_id id = 1; id <= p->node_count; id++)
        p->signs[p->row_count][id] = (uint8_t)sign_of(c, id);
    p->row_count++;
    if (e->message != 0) end_line(p, e);
}

void picture_begin(struct picture *p) {
    *p = (struct picture){0};
    event_source_begin(&p->source, note_picture_event, p);
}

/* ---- drawing ---- */

static const double width = 320, height = 120, margin = 10;

static double x_of(const struct picture *p, uint32_t row) {
    double rows = p->row_count < 24 ? 24 : p->row_count;
    return margin + (width - 2 * margin) * (row - 0.5) / rows;
}

static double y_of(const struct picture *p, node_id id) {
    double lane = (height - 2 * margin) / p->node_count;
    return margin + lane * (id - 0.5);
}

/* All parts of the lanes at which nodes have that sign, as one path. */
static void draw_lanes(FILE *out, const struct picture *p, enum picture_sign sign,
                       const char *name) {
    fprintf(out, "<path class=\"%s\" d=\"", name);
    for (node_id id = 1; id <= p->node_count; id++) {
        for (uint32_t row = 0, from; row < p->row_count; row++) {
            if (p->signs[row][id] != sign) continue;
            for (from = row; row + 1 < p->row_count && p->signs[row + 1][id] == sign;) row++;
            fprintf(out, "M%.0f %.0fH%.0f", x_of(p, from + 1), y_of(p, id), x_of(p, row + 2));
        }
    }
    fputs("\"/>", out);
}

/* A message that is lost ends halfway. */
static void draw_messages(FILE *out, const struct picture *p, bool is_lost, const char *name) {
    fprintf(out, "<path class=\"%s\" d=\"", name);
    for (uint32_t i = 0; i < p->line_count; i++) {
        const struct picture_line *line = &p->lines[i];
        if (line->to == 0 || line->is_lost != is_lost) continue;
        double part = is_lost ? 0.4 : 1, x = x_of(p, line->from), y = y_of(p, line->source);
        double across = x_of(p, line->to) - x, down = y_of(p, line->target) - y;
        if (is_lost && across > 20) across = 20;
        fprintf(out, "M%.0f %.0fL%.0f %.0f", x, y, x + part * across, y + part * down);
    }
    fputs("\"/>", out);
}

void picture_write(FILE *out, const struct picture *p) {
    fprintf(out, "<svg viewBox=\"0 0 %.0f %.0f\" aria-hidden=\"true\">", width, height);
    draw_messages(out, p, false, "message");
    draw_messages(out, p, true, "lost");
    draw_lanes(out, p, SIGN_FOLLOWS, "lane");
    draw_lanes(out, p, SIGN_ASKS, "asks");
    draw_lanes(out, p, SIGN_LEADS, "leads");
    fputs("</svg>", out);
}

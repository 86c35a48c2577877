/* play_page.c - fills the template of the page. */
#include "play_page.h"

#include "base/common/json_writer.h"
#include "engine_cut.h"
#include "reports/packed.h"
#include "reports/page.h"
#include "reports/page_template.h"

bool play_page_write(FILE *out, const char *title, const char *scenario) {
    struct packed packed;
    const char *rest = page_write_until(out, play_template, "@title@");
    page_add_html(out, title);
    rest = page_write_until(out, rest, "@text@");
    page_add_html(out, scenario);
    rest = page_write_until(out, rest, "@story@");
    json_put_string(&(struct json_writer){.file = out, .is_in_html = true}, NULL, scenario);
    rest = page_write_until(out, rest, "@engine@");
    if (!packed_begin(&packed, out)) return false;
    engine_cut(&packed, play_engine, play_engine_size, scenario);
    packed_end(&packed);
    fputs(rest, out);
    return true;
}

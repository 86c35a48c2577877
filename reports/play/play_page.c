/* play_page.c - fills the template of the page. */
#include "play_page.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/json_writer.h"
#include "base/os/executable.h"
#include "base/os/os_error.h"
#include "node/catalog/mutant.h"
#include "reports/packed.h"
#include "reports/page.h"
#include "reports/page_template.h"

/* Adds a custom section of WebAssembly. Its size is a LEB128 of four bytes, and that of its name one of a single byte. */
static void add_section(struct packed *out, const char *name, const char *bytes, size_t size) {
    const size_t length = strlen(name), total = 1 + length + size;
    const unsigned char head[] = {0,
                                  (unsigned char)(total | 0x80),
                                  (unsigned char)(total >> 7 | 0x80),
                                  (unsigned char)(total >> 14 | 0x80),
                                  (unsigned char)(total >> 21),
                                  (unsigned char)length};
    packed_add(out, head, sizeof head);
    packed_add(out, name, length);
    packed_add(out, bytes, size);
}

/* The module of the mutant becomes a section of the engine, where engine.js finds it. */
static bool add_mutant(struct packed *out, const struct mutant *mutant) {
    constexpr int MODULE_SIZE_MAX = 1 << 24;
    char name[NAME_MAX], path[PATH_MAX], cause[200];
    struct text problem = text_begin(cause, sizeof cause);
    size_t size;
    snprintf(name, sizeof name, "mutants/%s.wasm", mutant->id);
    if (!executable_find_part(path, name)) return false;
    char *module = text_file_read_bytes(path, MODULE_SIZE_MAX, &size, &problem);
    if (module == nullptr) return os_fail("%s", path);
    add_section(out, mutant->stepped_name, module, size);
    free(module);
    return true;
}

static bool add_mutants(struct packed *out, const char *scenario) {
    for (const struct mutant *m = mutant_table; m < mutant_table + mutant_count; m++) {
        if (m->stepped_name == nullptr || strstr(scenario, m->stepped_name) == nullptr ||
            add_mutant(out, m))
            continue;
        os_error_print("add %s to the page", m->stepped_name);
        return false;
    }
    return true;
}

bool play_page_write(FILE *out, const char *title, const char *scenario) {
    struct packed packed;
    const char *rest = page_write_until(out, (const char *)play_template, "@title@");
    page_add_html(out, title);
    rest = page_write_until(out, rest, "@text@");
    page_add_html(out, scenario);
    rest = page_write_until(out, rest, "@story@");
    json_put_string(&(struct json_writer){.file = out, .is_in_html = true}, nullptr, scenario);
    rest = page_write_until(out, rest, "@engine@");
    if (!packed_begin(&packed, out)) return false;
    packed_add(&packed, play_engine, play_engine_size);
    const bool is_whole = add_mutants(&packed, scenario);
    packed_end(&packed);
    fputs(rest, out);
    return is_whole;
}

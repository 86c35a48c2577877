/* command_explain.c - raftsim explain: the rule behind a finding, and its usual causes; or the meaning of
 * a word. */
#include <unistd.h>

#include "app/output/explain/explanation_text.h"
#include "app/output/explain/explanation_words.h"
#include "base/os/path.h"
#include "commands.h"

enum exit_code command_explain(const struct options *o) {
    const bool is_finding = explanation_print(o->file, o->printing.is_verbose);
    if (explanation_print_word(o->file, is_finding) || is_finding) return EXIT_PASSED;
    if (access(o->file, F_OK) == 0 && !path_is_directory(o->file)) {
        output_remark("'%.200s' is a file; name the check or the signature that 'raftsim replay' "
                      "prints for it",
                      o->file);
        return EXIT_USAGE;
    }
    char meant[OUTPUT_TEXT_MAX];
    struct text t = text_begin(meant, sizeof meant);
    explanation_suggest_word(o->file, &t);
    if (t.length == 0) explanation_suggest(o->file, &t);
    if (t.length > 0)
        output_remark("unknown check, signature or word '%.200s'; did you mean '%s'?", o->file,
                      meant);
    else
        output_remark("unknown check, signature or word '%.200s'; see 'raftsim list checks', "
                      "'raftsim list signatures' and 'raftsim list statements'",
                      o->file);
    return EXIT_USAGE;
}

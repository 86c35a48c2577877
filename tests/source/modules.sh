#!/bin/sh
# modules.sh ROOT - the structure of the sources. Each function below prints the violations of one rule in the current directory.
# The checkout has none, and each rule finds the violations that are added to a copy.
# shellcheck disable=SC2016,SC2317 # The programs are awk's, and the rules are called by their names.
set -eu
root=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export LC_ALL=C

# includes - prints each quoted include outside of tests as FILE LINE HEADER. HEADER starts at the root, or with "?" if it is not found.
includes() {
    find sim reports fuzz raft include '(' -name tests -o -name corpus ')' -prune -o '(' -name '*.[ch]' -o -name '*.def' ')' -print | sort | xargs awk -F'"' '
        BEGIN { for (i = 1; i < ARGC; i++) exists[ARGV[i]] }
        /^# *include "/ && FILENAME !~ /^(raft|include)\// && $2 !~ /^(raftsim|raft\/tests)\// {
            beside = FILENAME
            sub(/[^\/]*$/, $2, beside)
            print FILENAME, FNR, (beside in exists ? beside : ("sim/" $2) in exists ? "sim/" $2 : $2 in exists ? $2 : "?" $2)
        }'
}

# An include from another directory names it, without "..". The build generates the three exceptions.
unqualified() { includes | grep ' ?' | grep -vE '\?(core_state|property_ids|system_call_names)\.h$'; }

# No include goes up in sim/layers. A file belongs to the module with the longest path.
# The rows of a .def file are only data, so they belong to the lowest module.
upward() {
    includes | awk '
        NR == FNR { for (i = 1; i <= NF; i++) level[$i] = FNR; next }
        function level_of(path) {
            if (path ~ /\.def$/) return level["sim/base/common"]
            while (sub(/\/[^\/]*$/, "", path)) if (path in level) return level[path]
            return 0
        }
        level_of($1) == 0 || level_of($3) > level_of($1)' sim/layers -
}

# Only the core's adapter, its dialects and its fuzz targets see raft/. Nothing else in the program sees fuzz/ or sim/linux, and
# the two users of the simulated kernel do not see each other.
private() {
    includes | grep -v '^sim/linux/' | grep ' sim/linux/'
    includes | grep '^sim/linux/process/.* sim/linux/library/'
    includes | grep -E '^(sim|reports)/.* (raft|fuzz)/' |
        grep -vE '^sim/node/catalog/(node_raft|raft_[a-z]*)\.[ch] [0-9]+ raft/'
}

# No files include each other in a cycle, where a .c file and its header count as one. As in Linux, the descriptors of sim/linux
# and their kinds know each other.
cycles() { includes | grep '^sim/' | grep -v '^sim/linux/' | sed -E 's/\.[ch] [0-9]+ / /; s/\.h$//' | { tsort >/dev/null; } 2>&1; }

# No directory has more than 60 source files.
crowded() {
    find adapters examples fuzz include raft reports sim tests '(' -name node_modules -o -name released ')' -prune -o \
        '(' -name '*.[ch]' -o -name '*.js' -o -name '*.sh' ')' -printf '%h\n' | sort | uniq -c | awk '$1 > 60'
}

# Each file of the simulator and the core can be found by its name.
namesakes() { find sim raft -name '*.[ch]' ! -path '*/tests/*' | sed 's,.*/,,' | sort | uniq -d; }

# No source, build file or mutant of the product takes a file from examples/.
from_examples() {
    grep -rnE --exclude-dir=tests --include='*.[ch]' --include=meson.build --include='*.patch' \
        "^(# *include|\+\+\+ ).*examples/|^[^#]*'[^']*examples/" sim reports fuzz include raft/*.[ch] raft/host
}

# A coverage counter decides nothing in a cluster or a rule. Only cluster_cover() touches one there, and a reset clears them all.
counter_reads() {
    grep -rnE --exclude-dir=tests '(->|\.)counts\>' sim/cluster sim/check/rules sim/check/properties sim/key_value/requests \
        sim/key_value/clients sim/key_value/rules |
        grep -vE '/cluster\.h:[0-9]+: *c->counts\[event\]\+\+;$|: *memset\(c->counts, 0, '
}

# A rule asks for the facts that it needs, so that the list of the checks that are off stays true. It does not compare levels, read
# declarations, or guess what is unseen. check_applied_quorum.c is about a status that is held back.
bypassed_facts() {
    grep -rnE --exclude-dir=tests --exclude-dir=hosted --exclude=observables.c 'LEVEL_[A-Z]|cluster_hides_writes' \
        sim/check/rules sim/check/properties sim/key_value/rules
    grep -nE --exclude=check_applied_quorum.c 'node_(has|requires|varies)\(|[.>](capabilities|requirements)|variations|HOST_[A-Z_]+\)|[.>](unseen|held|is_behind)\>' \
        sim/check/properties/*/check_*.c sim/key_value/rules/check_*.c
}

# Only sim/node tests for a runtime. Other code asks for a fact that follows from it.
named_runtimes() {
    grep -rnE --include='*.[ch]' --exclude-dir=tests '\<RUNTIME_(BUILT_IN|LIBRARY|GO|PIPE|EXECUTABLE)\>|(\.|\)->|facts->)(machine_)?runtime\>' \
        sim reports fuzz | grep -vE '^sim/(node|linux)/'
}

# A warning that bypasses warning.h and the verdict would escape --warnings-as-errors. The exceptions only print those.
stray_warnings() {
    grep -rnE --exclude-dir=tests --include='*.c' '"(raftsim: )?warning: ' sim fuzz reports |
        grep -vE '^sim/(base/os/warning|app/output/(junit|text/text_printer|json/json_printer|report/campaign_record))\.c:'
}

# A printer shows the verdict, and decides nothing. It adds only its own errors, such as a file that it cannot write.
deciding_printers() {
    grep -rnE --exclude-dir=tests 'differential_(decide|evidence)|claims_make|decision_make' sim/app
    grep -rnE --exclude-dir=tests 'EXIT_(VIOLATED|UNREACHED|NONDETERMINISTIC)|exit_code_of|verdict_add_(failure|outcome)' sim/app/output sim/app/cli/main.c
}

# A search hands its results to a printer, and knows neither the format nor -v. Only a trace is written while its run lasts.
printing_searches() {
    grep -rnE --exclude-dir=tests --include='*.[ch]' --exclude=tracing.c '\<(printf|puts|putchar)\(|[(,] *stdout\>|is_verbose|OUTPUT_JSON' sim/search
}

cd "$root"
for rule in unqualified upward private cycles crowded namesakes from_examples counter_reads bypassed_facts named_runtimes stray_warnings \
    deciding_printers printing_searches; do
    found=$($rule || true)
    [ -z "$found" ] || { printf 'FAILED: the rule %s of %s:\n%s\n' "$rule" "$0" "$found"; exit 1; }
done

tar -c --exclude=tests --exclude=corpus sim reports fuzz raft include | tar -x -C "$work"
cd "$work"
mkdir adapters examples tests

# finds RULE FILE LINE [TEXT] - once the line is added to the file, the rule prints the text, by default the file's path.
finds() {
    mkdir -p "${2%/*}" && echo "$3" >>"$2"
    { $1 || true; } | grep -qF "${4:-$2}" || { echo "FAILED: $1 does not find '$3' in $2"; exit 1; }
}
echo '#include "app/cli/two.h"' >sim/app/cli/commands/one.h
touch sim/app/cli/two.h
finds cycles sim/app/cli/two.c '#include "app/cli/commands/one.h"' cli/commands/one
finds unqualified sim/run/seed/run.c '#include "cluster.h"'
finds unqualified sim/base/common/text.c '#include "../os/path.h"'
finds upward sim/cluster/world/cluster.h '#include "search/campaign/campaign.h"'
finds upward sim/cluster/world/process.c '#include "cluster/driver/hosted/hosted_state.h"'
finds upward sim/app/output/junit.c '#include "app/cli/commands/commands.h"'
finds upward sim/check/clients/client_checker.c '#include "node/host/status.h"'
finds upward reports/page.c '#include "check/rules/check.h"'
finds upward sim/app/unlisted/file.c '#include "base/common/text.h"'
finds private sim/check/rules/check.c '#include "raft/raft.h"'
finds upward sim/linux/kernel/kernel.c '#include "linux/library/process_heap.h"'
finds private sim/linux/process/processor.c '#include "linux/library/process_heap.h"'
finds private sim/node/catalog/nodes.c '#include "linux/kernel/kernel.h"'
finds namesakes sim/base/os/text.c '' text.c
finds from_examples sim/base/os/path.c '#include "examples/server/files.h"'
finds from_examples sim/base/os/meson.build "module_sources += files('../../../examples/server/client.c')"
finds counter_reads sim/cluster/liveness/goal.c 'static bool is_late(struct cluster *c) { return c->counts[COVERAGE_CRASH] > 0; }'
finds bypassed_facts sim/check/properties/election/check_vote.c 'if (o->cluster->level < LEVEL_LOG) return;'
finds bypassed_facts sim/check/properties/log/check_log.c 'if (node_has(o->cluster->impl, flag)) return;'
finds named_runtimes sim/run/seed/run.c 'if (id == RUNTIME_GO) return;'
finds named_runtimes sim/run/seed/phase.c 'if (node_facts(impl)->runtime > 2) return;'
finds stray_warnings sim/run/seed/run.c 'fputs("raftsim: warning: a seed is slow\n", stderr);'
finds deciding_printers sim/app/output/junit.c 'if (differential_decide(d, row).warns) return;'
finds deciding_printers sim/app/output/text/test_output.c 'return has_failed ? EXIT_VIOLATED : EXIT_PASSED;'
finds printing_searches sim/search/judge/node_check.c 'if (o->is_verbose) run_more_benchmarks(c);'
finds printing_searches sim/search/triage/triage.c 'output_line(stdout, "  ", f->origin);'
seq -f tests/%g.c 60 | xargs touch
finds crowded tests/61.c '' tests
echo "the sources keep all rules of their structure"

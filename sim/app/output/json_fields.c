/* json_fields.c - the meaning of every field. tests/output/json_fields.sh compares this table with real
 * output, and finds a record by the first word of its heading. */
#include "json_fields.h"

struct field {
    const char *names; /* Fields that are described together are separated by commas. */
    const char *meaning;
};

static const struct field finding_rows[] = {
    {"kind",
     "`violation`, `suspect`, `stalled`, `undecided`, `aborted`, `hung` or `nondeterminism`"},
    {"check, section", "the check that fired, and its section"},
    {"signature", "the signature without its variant"},
    {"variant", "its variant, or `null`. Findings are grouped by both"},
    {"fields", "the named values of the message, such as `{\"node\":2,\"term\":5}`; empty if no "
               "check failed. A node is a number (0 is none), and commands, replies and states are "
               "excerpts of about 40 characters"},
    {"evidence",
     "the events of the contradiction, as objects with `step`, `node`, `text`, and "
     "`packet` if the label of the step's packet is known; an `operation` on a key-value store has "
     "its `type`, `key`, `value`, `result`, `first_step` and `last_step`, and any `expected`, "
     "`watch`, `revision` and `store_revision`; an unknown step or node is "
     "`null`"},
    {"breach", "`true` if the node has broken an interface of raftsim; absent otherwise"},
    {"text", "the message, whose wording may change"},
    {"step", "the step at which the run ended"},
    {"seed, nodes, digest", "the original run. After a search, the seed is that of the suspect"},
    {"profile", "the kind of run that the seed has in a campaign, or `null`"},
    {"cause", "a short name of the cause that the facts of this run select, or null"},
    {"warnings", "the early warnings that have preceded the failure in its run, and may explain "
                 "it. Each has its `signature`, "
                 "`variant`, `step`, `text`, `cause` and `evidence`"},
    {"named", "`true` for a suspect whose check you have named in `--check`; absent otherwise"},
    {"found_after", "if the search after a suspect has found it: the finding of that suspect, with "
                    "these fields. If its `listed` is `true`, "
                    "it is among the `warnings`, and has no record of its own"},
    {"searched_runs, searched_steps",
     "for an early warning, and for what was found after one: the work of that search"},
    {"before_shrinking", "if the run was shrunk: the original `text`, `step`, `fields`, "
                         "`evidence`, `warnings`, `trace`, and the "
                         "lines that describe its end. The fields of those names outside it are "
                         "those of the shrunk run"},
    {"waits_for, state",
     "the unmet conditions of a stall, and the state of each node, as lists of sentences"},
    {"backtrace", "the lines of the backtrace of a panic or a crash, if it has one"},
    {"log_lines", "the last distinct lines that the blamed node has logged, if there are any"},
    {"logs", "the lines of the table of logs, if it has one"},
    {"trace", "the last actions, each with the fields of `action`; absent if the run was shrunk"},
    {"node, build", "the implementation, and its build"},
    {"node_options",
     "the options of the node that are not at their default, by name; only if there are any"},
    {"artefact, scenario, report",
     "the paths of the saved run, the shrunk scenario and the HTML report"},
    {"again", "the command that reproduces the run; `null` if no command does so reliably"},
    {"original", "for the kind `nondeterminism`, if a run failed: the `kind`, `check`, "
                 "`signature`, `variant`, `fields`, `evidence` and `text` of that failure, and the "
                 "fields of a crash. `step` and `backtrace` are also those of that run"},
    {"nondeterminism", "for that kind, the two runs and their diagnosis, with the members below"},
    {"circumstances",
     "what the conditions of a known finding test: the `involved` nodes, the numbers of `voters`, "
     "the nodes that met each of the `events`, the `settings` as numbers, and the node's "
     "`options`; those of the shrunk scenario for a run beyond a rate"},
    {"former_signatures", "if its function has had other names: the signatures under which a "
                          "known-findings file may list it"},
    {"shrunk_circumstances",
     "the same for this run once it is shrunk, or `null`; merge tests both"},
    {"unmet_conditions, known_line", "a sentence for each known entry that has the signature, but "
                                     "does not accept the finding; the entry that would"},
    {"start, differences", "of fuzz: the scenario that was edited, and a line for each change"},
    {"scenario_text", "the whole shrunk scenario"},
    {"shrink_again", "the command that continues a shrink that was cut short"},
    {"signal, exit, at_node, at_event, assertion",
     "the cause of a crash, and the call of a node in which it happened"},
    {0},
};

static const struct field diagnosis_rows[] = {
    {"runs", "the two runs in their order, each with its last `step` and its `signature`, which is "
             "`null` if it passed"},
    {"differs_from",
     "the first step in which two runs were seen to differ; absent if it is unknown"},
    {"cause", "`process`, `earlier-runs`, `tracing` or `unknown`"},
    {"diagnosis, advice, language",
     "the diagnosis and the usual causes in words, and the language, or `null`"},
    {"fresh_runs, fresh_reproductions",
     "the trials of the seed alone, and those that failed with the same signature"},
    {"command, after", "the best command, and the value of its `--after`, or `null`"},
    {"trials, reproductions",
     "how often that command was tried, and how often it reproduced the finding"},
    {0},
};

static const struct field benchmark_rows[] = {
    {"node, base", "the `runs` of each build, those that stayed `unrecovered`, and their means: "
                   "`time_us`, `packets`, `bytes`, `syncs`, `disk_bytes`, `disk_bytes_max`, "
                   "`elections_per_100_runs`, `unanswered_per_100_runs` and "
                   "`unserved_per_100_runs`"},
    {"needs", "why the benchmark was skipped, or `null`"},
    {"crash", "the signature of a crash or hang that the base lacks, or `null`"},
    {"worse, again", "the first mean that has become worse, and the command of its worst run or "
                     "the crash; or `null`"},
    {0},
};

static const struct field compared_rows[] = {
    {"status", "`new`, `undecided`, `fixed`, `old`, or `not-seen` if only the base has it, but in "
               "too few seeds to call it fixed"},
    {"more_frequent",
     "whether it is an old bug that has become more frequent; it is `new` if that fails the job"},
    {"rule", "the number of the rule that has decided"},
    {"kind, signature, variant", "as in a finding"},
    {"both, only_node, only_base", "the seeds in which both builds have it, or only one"},
    {"runs", "the seeds of `only_node` in which it is the first such signature"},
    {"hidden", "those in which the base's run has ended at a finding that the node lacks"},
    {"hidden_in_node", "the same for the seeds of `only_base`, with the builds exchanged"},
    {"default_options", "`both`, `only_node`, `only_base`, `hidden` and `hidden_in_node` for the "
                        "seeds with default options"},
    {"base_fails, base_completes, base_deviates",
     "the scenarios in which the base has it too, passes, or cannot follow the actions"},
    {"base_fails_varied", "those of `base_fails` in which it has it only in a variation"},
    {"base_untested", "the examined seeds that gave no short scenario"},
    {"searches, search_hits", "the searches of the base around a seed, and those that found it"},
    {"seed, again, scenario", "an example, and its command and scenario if it was examined"},
    {"on_base",
     "the base in that scenario: `fails`, `fails-varied`, `deviates`, `completes` or `null`"},
    {0},
};

static const struct field action_rows[] = {
    {"step, time_us", "the step, and the virtual time in microseconds"},
    {"action, packet, caused", "the text of the action, its packet and its effects"},
    {"log", "the lines that the node logged, if any"},
    {"nodes", "for each node `node`, `role`, `term`, `vote`, `commit`, `last_term`, `last`; below "
              "level 2, `applied` replaces what is not reported; with `--logs`, `entries` is the "
              "line of a log that has changed"},
    {0},
};

static const struct field error_rows[] = {
    {"kind, exit", "one of the kinds below, and its exit code. With --warnings-as-errors, a 0 "
                   "becomes 3 unless its kind says otherwise"},
    {"text", "the message"},
    {"of_totals",
     "whether it follows from the totals; merge derives those again, and keeps all others"},
    {0},
};

static const struct field kinds_rows[] = {
    {"capability", "exit 0: a declared capability or an operation "
                   "of a server never worked"},
    {"fault", "exit 0: a fault that the node declares never happened in 1,000 or more runs"},
    {"shutdown", "exit 0: a node had not exited four election timeouts after a shutdown began"},
    {"decoder", "exit 0: writes succeed, but hardly any vote, entry or commit is decoded"},
    {"options, description",
     "exit 0: an option, a setting or the description of a server may be a mistake"},
    {"counters", "exit 0: the code under test has no coverage counters for the fuzzer"},
    {"known",
     "exit 0: each of a few runs ended in a known finding, or an entry has doubtful conditions. "
     "With --base: most runs have old findings"},
    {"known-scenario", "the scenario of a known finding fails in another way (exit 1 or 3), or has "
                       "a fault that the node rules out (0)"},
    {"known-conditions", "exit 1: an accepted run lacks the conditions of its entry once it is "
                         "shrunk; exit 3: there is no shrunk run with which to test them"},
    {"stale-entry",
     "exit 0, or 2 with --warnings-as-errors: that scenario passes, or no longer applies"},
    {"saved-failure",
     "a scenario of --recheck still fails (exit 1 or 3), or one of its files is unusable (0)"},
    {"kept-test", "exit 3: a kept test was skipped; or the campaign of the kept tests has found "
                  "another failure (1 or 3)"},
    {"untested", "exit 3: in check-node, most set-ups have failed, every known bug is "
                 "inconclusive, or most seeds of --propose fail"},
    {"undecided", "exit 3: too many runs ended at a limit of raftsim"},
    {"rate", "a known finding exceeds its rate (exit 1 or 3) or occurs despite the rate 0 (0), "
             "exceeds a rate that lacks the adversary's seeds (0, or for the rate 0 with "
             "--warnings-as-errors 1 or 3), or "
             "--update-rates had no fair sample (3) or could not write the file (5)"},
    {"new-finding, undecided-finding", "with --base: a signature is new by the counts of all "
                                       "shards or in a benchmark (exit 1 or 3), or may be new or "
                                       "old (0)"},
    {"more-frequent", "exit 0, 1 or 3: with --base, an old bug has become more frequent"},
    {"inconclusive",
     "exit 3: known findings have left hardly a run to pass; with --base, no seed has passed"},
    {"first-violation", "exit 0: with --base, the run of a new finding has an earlier violation "
                        "that the base lacks in that seed"},
    {"poor-service",
     "exit 0: with check-node, a benchmark costs more than its condition must cost any Raft"},
    {"growth", "exit 0: an idle cluster uses ever more of a resource, or that test is undecided"},
    {"slow-recovery", "exit 0: with --base, a recovery benchmark has become worse"},
    {"unrepeated", "exit 4: a run has failed, and passed when it was run again"},
    {"other-end", "exit 3 or 4: a saved run has not ended as it was saved"},
    {"own-failure", "exit 1 or 3: the node has failed in check-node --propose, in detect, in bench "
                    "or in the test of an idle cluster"},
    {"start", "exit 1 or 2: explore has not reached the start of its search"},
    {"unfinished", "a command has ended before it had a result; standard error has the cause"},
    {"slow-seed", "exit 0: a slow run was cut off; the text ends "
                  "with its command"},
    {"no-write", "exit 3: no write to an executable succeeds in a run without faults"},
    {"trial", "exit 3: the failed trial of an executable could not be repeated"},
    {"election-timeout",
     "exit 0: an executable replaces its leader much sooner or later than it declares"},
    {"preemption", "exit 0: the threads of a library can almost never be preempted"},
    {"client", "exit 0: a client was not copied, its assertion was not counted, or its own "
               "operation failed after the faults"},
    {"packet-bytes", "exit 0: two runs of a seed differ only in the bytes of packets"},
    {"real-file", "exit 0: Linux cannot keep the code under test from using real files or sockets"},
    {"inconclusive", "exit 3: no run of fuzz has passed, replay has skipped every scenario (or 0), "
                     "explore has stopped early, or detect has missed a mutant"},
    {"unreproduced", "exit 1: an input has failed in the fuzzer, and passed in its replay"},
    {"time", "exit 3: no seed finished within --time"},
    {"coverage", "exit 3: the seeds ran out before --until-covered was satisfied"},
    {"setting", "exit 2: --set makes the configuration of a seed invalid"},
    {"worker, output", "exit 5: a worker could not run, or a file could not be written"},
    {"interrupted", "exit 130: Ctrl-C or SIGTERM; in JSON, only the summary reports this"},
    {"missing-shard, incomplete-shard", "exit 3: merge lacks a shard, or a shard stopped early"},
    {"missing-findings",
     "exit 1: a summary counts more failed runs than merge has finding records"},
    {"conflicting-digests",
     "exit 4: a shard ran twice with different digests, so the node is nondeterministic"},
    {"input", "exit 2: a command cannot use one of its files"},
    {0},
};

static const struct field summary_rows[] = {
    {"runs, seed_first, seed_last", "the number of runs, and the range of their seeds"},
    {"unfinished, slow_seeds", "the number of seeds in that range that did not finish; the seeds "
                               "of the `slow-seed` warnings"},
    {"steps, events", "the totals of all runs"},
    {"findings, failures, steps_per_failure", "findings that were reported; runs that failed"},
    {"known, known_entries", "runs that ended in a known finding, which are not failures; for each "
                             "pattern and its conditions, the `reason`, the `runs`, their first "
                             "`seeds`, the adversary's runs as `unrated_runs`, and any `rate` with "
                             "its `runs`, `seeds`, `options` and `with_adversary`; `reproduced` is "
                             "present if it has accepted the scenario of an entry"},
    {"lost_track", "runs that continued with the rules of level 0 alone"},
    {"ignored_harm", "runs in which a client saw a wrong result whose signature is ignored"},
    {"continued", "runs that continued past a harmless finding; `known_entries` counts them too"},
    {"undecided, first_undecided", "runs that ended at a limit of raftsim, and are no failures; "
                                   "the `seed` and `reason` of the first, or `null`"},
    {"rate_options", "the options of this campaign on which a rate depends"},
    {"time_use", "with -v: the seconds of runs, probes, stalls, repetitions and shrinking"},
    {"recovery",
     "the recovery times of the runs that passed, in election timeouts, or `null`: their `runs`, "
     "`median`, `worst` and `worst_seed`; `distribution` has a pair for each range of times, with "
     "its lower end and its runs; `timeouts_us` is the sum of the runs' election timeouts; "
     "`longest_wait` and `longest_wait_seed` exist if a connected node of a store has left a "
     "request unanswered for some time after the faults"},
    {"digest", "the digest of all runs, which equals the sum of the shards' digests"},
    {"interrupted, seconds, killed", "whether a signal stopped the campaign; its duration; the "
                                     "number of workers that were killed externally"},
    {"profile, node, set", "the options that change the runs"},
    {"base",
     "with `--base`: its `node`, `build`, `runs` and `recovery`, the runs of the node that any "
     "finding has `affected`, the seeds that `both_passed` and those with the `same_end` time, the "
     "`signatures`, and the `benchmarks` by name. `known` then counts "
     "the runs whose findings are all old"},
    {"covered", "whether `--until-covered` was satisfied"},
    {"ended", "`seeds`, `time`, `finding`, `covered`, `setting` (`--set` conflicts with a seed), "
              "`interrupted` or `failed`"},
    {"build, options", "the build, and the options that determine the run of a seed"},
    {"shard, shards, seed_end", "the shard, the number of shards, and the last requested seed"},
    {"out_of_seeds", "with `--time`: whether the seeds ran out before the time limit"},
    {"kinds", "for each kind of run that had seeds: its `runs`, those with `findings`, including "
              "known ones, and those that have `reached` each coverage point of its `aim`"},
    {"sometimes", "the hits of each coverage point; `raftsim list sometimes` prints the keys, in "
                  "the order of `list coverage`"},
    {"operations",
     "for a server: objects with the `name` of an operation, how often it `succeeded` and "
     "`failed`, and the counts of its commonest `errors`; each event of a watch is a success"},
    {"points_off", "the coverage points that this node, level or cluster cannot show"},
    {"kinds_off",
     "each kind of run that is off, with what it `needs`, and whether it is off `by_options`"},
    {"exemptions, rule_cases",
     "the uses of each exemption, and the cases of the rules that have one; both omit what is 0"},
    {"held, not_checked",
     "the properties that have held in their `cases`, and the others with their `reason`; each "
     "object names its `property`, and says whether that is `in_messages`"},
    {"cases", "how often the rules could have failed, by the situation; it omits what is 0"},
    {"passed_cases", "the same for the runs that passed, which alone support `held`"},
    {"decoded", "with a decoder: the successful `writes`, and the `entries` and `commits` that its "
                "messages have shown"},
    {"notes", "the texts of the notes, which never fail a campaign"},
    {"own_notes",
     "the number of notes at the start of that list that merge keeps; it derives the others again"},
    {"exempted_cases", "the same uses, by the signature that each one has suppressed"},
    {"signatures_partly_off", "the rules that an exemption has turned off for some cases"},
    {"level, checks_off", "the level of the checks, and those that it leaves off; absent if a node "
                          "of `node.h` reveals everything"},
    {"decodes_messages",
     "true if the Raft messages of an executable are checked; otherwise absent"},
    {"signatures_off",
     "with `level`: the signatures of the other checks that no run of this node can report"},
    {"omitted",
     "each feature or fault that no run has, because of the node or a setting, with the reason"},
    {"faults_off",
     "for a node that has files and may crash: the opt-in faults that the campaign does not "
     "inject, by the names of their settings; without those that the node's requirements exclude"},
    {"capabilities", "for each declared capability that is tracked, the number of passing runs "
                     "that attempted to use it"},
    {"sequences", "with `--sequences`: for each sequence, the times that it completed (`told`), "
                  "the most events that occurred (`reached`), and its length (`of`)"},
    {0},
};

static const struct field scenario_rows[] = {
    {"file, outcome", "the scenario, and `held` (passed), `unmet`, `impossible`, `known`, "
                      "`skipped`, or the `kind` of a finding; after a skip, `needs` names "
                      "the missing capability or the unmet assumption"},
    {"known", "the reason of the entry of `--known` that accepts a failure"},
    {"seeds, seed", "the number of seeds that were run, and the last one"},
    {"steps, time_us, seconds, node",
     "the steps, virtual time and duration, and the implementation"},
    {"line, column, statement, text, again, state, waits_for, backtrace, log_lines, logs, trace",
     "after a failure: where and why it failed, as for a finding"},
    {"held, not_checked, cases, decoded, notes", "as for run"},
    {"campaign_seeds, missed_case",
     "for a kept test: the seeds that have passed in its campaign, and the case that its own runs "
     "have not given its rule"},
    {"nondeterminism, original", "after a failure whose repetition differed: as for a finding"},
    {"warnings, named", "as for a finding"},
    {"breach", "as for a finding"},
    {"check, signature, variant, fields, evidence, cause",
     "after a failure: as for a finding; `null` if it is only an unmet expectation"},
    {0},
};

static const struct field totals_rows[] = {
    {"files, failures, known",
     "the scenarios that ran, those that failed, and those with a known finding"},
    {"skipped, unreadable", "the scenarios that did not run"},
    {"runs, steps, seconds", "the totals of all runs"},
    {"interrupted", "whether a signal stopped the command"},
    {0},
};

static const struct field held_rows[] = {
    {"step, digest", "the length and the digest of the run"},
    {0},
};

static const struct field situation_rows[] = {
    {"shows", "the behaviour that the test requires"},
    {"answer", "`held` (passed), `failed` or `not supported` (skipped)"},
    {"reason, again",
     "the cause of a failure or of a failed set-up, and the command that reproduces it"},
    {"needs, hint",
     "the reason of a skip; for the first failure, the likely mistake of the adapter"},
    {"outcome, known", "as for a scenario"},
    {"warnings, named", "as for a finding"},
    {"signature, variant, fields, evidence",
     "as for a finding; `null` without a violation, crash or hang"},
    {0},
};

static const struct field machine_test_rows[] = {
    {"shows, answer, needs, reason", "as for `situation`"},
    {"cause", "the signature of the violation, or `crash`, `hang`, `leak` or `one-command`; `null` "
              "without a failure"},
    {"same_as", "the `shows` of the first earlier test with the same `cause`, or `null`"},
    {0},
};

static const struct field known_bug_rows[] = {
    {"bug, section", "the bug, and the section of the paper that it violates"},
    {"answer", "`HERE` (reproduced), `suspected` (it has only shown as a suspect), `not here` (not "
               "reproduced) or `cannot be told` (inconclusive)"},
    {"reason", "the violation, or why the result is inconclusive"},
    {"outcome, known", "as for a scenario"},
    {"warnings, named", "as for a finding"},
    {"signature, variant, fields, evidence",
     "as for a finding; `null` without a violation, crash or hang"},
    {"found", "the reports of the bug, each with `system`, `year` and `address`"},
    {"scenario, again, node", "the scenario, the command that runs it, and the implementation"},
    {0},
};

static const struct field flag_rows[] = {
    {"flag", "its name in the pipe protocol"},
    {"answer", "`passes`, `fails` or `untested` for a capability; `hides` for a requirement or a "
               "variation that is suggested"},
    {"reason", "the failure that the flag adds or hides, in words"},
    {"signature, variant", "of that failure; `null` if it is that of a conformance test"},
    {0},
};

static const struct field declaration_rows[] = {
    {"capabilities", "all that the node should declare, by their names in the pipe protocol"},
    {"code", "the same as lines of source code in the node's language"},
    {"failures", "the number of signatures and tests with which the node fails in any case"},
    {0},
};

static const struct field fuzzing_rows[] = {
    {"runs, steps, failures, known, undecided, interrupted, seconds, node, build", "as for run"},
    {"seed", "the value of --seed, or the one that was drawn"},
    {"held, not_checked, cases, decoded, notes", "as for run"},
    {"omitted", "as for run"},
    {"corpus, inputs", "the directory of the inputs, and their number"},
    {0},
};

static const struct field exploration_rows[] = {
    {"complete, end", "whether every state was visited, and why the search ended"},
    {"nodes, timeouts, heartbeats, proposals, reads, changes, transfers, snapshots, crashes, "
     "duplicates, damaged entries",
     "the bounds"},
    {"depth, states, scenes, moves, performed",
     "the depth reached; the states; the states that differ in more than their packets in flight; "
     "the transitions; those of them that were computed, not cached"},
    {"memory, seconds, node", "the memory in bytes, the duration and the implementation"},
    {0},
};

static const struct field detection_rows[] = {
    {"node, method, seen_by",
     "the mutant, the search method, and the group of checks that counted"},
    {"interface, run_as", "`host.h` or `node.h`, and the node for `run --node` that repeats a "
                          "trial's `seed`, such as `hosted:C01`"},
    {"found, of", "the trials that detected it, and all trials"},
    {"steps_median, steps_p90, cpu_seconds_median, cpu_seconds_p90", "the cost until detection"},
    {"statements_median", "the length of the shrunk scenarios, with `--shrink`"},
    {"tries", "for each trial, `seed`, `runs`, `steps`, `cpu_seconds`, `check`"},
    {0},
};

static const struct field_section {
    const char *heading;
    const struct field *rows;
} sections[] = {
    {"finding, of run, fuzz, explore, replay and check-node", finding_rows},
    {"The members of nondeterminism", diagnosis_rows},
    {"action, of --trace", action_rows},
    {"warning and error, of every command, before any summary", error_rows},
    {"The kinds of warning and error", kinds_rows},
    {"summary, the last line of run", summary_rows},
    {"The members of each of its signatures, with --base", compared_rows},
    {"The members of each of its recovery benchmarks, with --base", benchmark_rows},
    {"scenario, of replay", scenario_rows},
    {"summary, the last line of replay with several scenarios", totals_rows},
    {"summary, the last line of fuzz", fuzzing_rows},
    {"held, of replay with a saved run that passes", held_rows},
    {"situation, a conformance test of check-node", situation_rows},
    {"machine-test, a conformance test of check-machine", machine_test_rows},
    {"known-bug, of check-node --known-bugs", known_bug_rows},
    {"flag, of check-node --propose", flag_rows},
    {"declaration, the last line of check-node --propose", declaration_rows},
    {"exploration, the last line of explore", exploration_rows},
    {"detection, of detect", detection_rows},
};

void json_fields_print(FILE *out) {
    fputs("With --format json, each line is an object, whose `type` is one of the records below.\n"
          "Later versions may add fields, but keep these. Numbers are decimal, digests are\n"
          "hexadecimal strings, and a value that does not exist is `null`.\n",
          out);
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        fprintf(out, "\n%s:\n", sections[i].heading);
        for (const struct field *f = sections[i].rows; f->names != nullptr; f++)
            fprintf(out, "  %-28s  %s\n", f->names, f->meaning);
    }
}

/* command_table.c - one row for each command: its function, its arguments and its help. */
#include "command_table.h"

#include <string.h>

#include "app/cli/commands/commands.h"

constexpr int FILES_MAX = 1 << 20;

/* The string literals follow the lines of the help. */
/* clang-format off */
const struct command_row command_table[] = {
    {"new-node", command_new_node, "LANGUAGE DIR [--threads]", 2, 2, "Test your Raft",
     "create a project with a sample Raft and its test",
     "Create the directory DIR with a sample Raft, its test and a copy of the SDK. LANGUAGE is c,\n"
     "cpp, rust, go, python, java or server (an executable). The sample passes all checks; replace\n"
"it with your own Raft.\n",
     "  raftsim new-node rust mine\n"
     "  raftsim new-node cpp --threads mine\n"},
    {"check-node", command_check_node, "LIBRARY [OPTION]...", 1, 1, nullptr,
     "run the conformance tests against a Raft implementation",
     "Run the conformance tests against a shared library or a program. A test is skipped if it\n"
     "needs a capability that the node does not declare. Each failure is printed, and saved as a\n"
     "scenario. If there is none, the last line says what to report or declare next.\n"
     "\n"
     "If all tests pass, benchmarks follow. They warn if an activity, such as writing or catching up,\n"
     "suffers more than it must from a lasting condition, such as a silent member or a lossy link.\n"
     "A violation or a crash in a benchmark is a finding.\n"
     "\n"
     "With --propose, run the tests and some seeds as if the node declared other flags, and print\n"
     "the strongest declaration that adds no failure. A requirement is only suggested. The\n"
     "command fails if the node fails without those flags, or with one that it declares.\n"
     "\n"
     "There is no --set, because each test depends on its own settings.\n",
     "  raftsim check-node ./libmine.so\n"
     "  raftsim check-node ./libmine.so --propose -j 4\n"
     "  raftsim check-node ./libmine.so --known-bugs\n"},
    {"run", command_run, "[OPTION]...", 0, 0, nullptr,
     "run a campaign of simulations with random faults",
     "Simulate a cluster once per seed, inject the faults that the seed selects, and check every\n"
     "step. Save each finding, and shrink it to a short scenario.\n",
     "  raftsim run --node ./libnode.so --seeds 1..5000\n"
     "  raftsim run --node ./node.py --time 10m --keep-going\n"
     "  raftsim run --time 10m --profile crashy --nodes 5 -j 8\n"
     "  raftsim run --node mutant:C01 --keep-going --seeds 1..100\n"
     "  raftsim run --node hosted:C01 --base hosted:raft --seeds 1..200\n"
     "  raftsim run --seed 42 --trace --until 100\n"
     "  raftsim run --check all,-progress --set spares=0 --set clients=3\n"},
    {"lab", command_lab, "[DIR] [OPTION]...", 0, 1, nullptr,
     "build and test a solution of the Raft lab of MIT 6.5840",
     "Build the solution in DIR as build/lab/NAME.so, and run a campaign on it. DIR is the Raft\n"
     "package of an edition from 2016 to 2026, or a directory above it; the default is the current\n"
     "directory. The solution's files are only read. The build needs Go and a C compiler.\n"
     "\n"
     "The other options, and the exit status, are those of 'run'. All cores are used unless -j is\n"
     "given, and --recheck is the default unless an option selects the seeds.\n",
     "  raftsim lab src/raft1\n"
     "  raftsim lab src/raft1 --part C --time 5m -j 4\n"
     "  raftsim lab src/raft --field commit=lastCommitted --field base=log.offset\n"},
    {"adapters", command_adapters, "[build NAME[@VERSION]] [OPTION]...", 0, 2, nullptr,
     "list or build the adapters for existing Raft libraries",
     "List the Raft libraries that have an adapter. Show whether each adapter is built, which\n"
     "packages are missing, and the next command.\n"
     "\n"
     "'build' compiles an adapter with the pinned release of its library, or with VERSION. It\n"
     "writes build/adapters/NAME[@VERSION].so, or a program without that suffix, and prints the\n"
     "path. With --fuzz, the name ends in .fuzz.so. The exit status is 3 for an unsupported\n"
     "version, and 5 if the build fails.\n",
     "  raftsim adapters build etcd-raft\n"
     "  raftsim adapters build etcd-raft@3.6.0\n"
     "  raftsim adapters build etcd-raft --path ~/src/raft\n"},

    {"line-coverage", command_line_coverage, "[ADAPTER[@VERSION]] [OPTION]...", 0, 1, "Test further",
     "report the lines of a Go or Rust node that a campaign never reaches",
     "Build the project in the current directory, or an adapter with its library, with line\n"
     "counters, and run a campaign on it. Print the coverage of each file, and write the lines\n"
     "that no seed has reached to line-coverage/unreached.txt in the output directory. The report\n"
     "of a project includes its dependencies in local directories.\n"
     "\n"
     "The other options, and the exit status, are those of 'run', with --keep-going and\n"
     "--no-shrink. Go needs version 1.20, and Rust needs llvm-profdata and llvm-cov.\n",
     "  raftsim line-coverage --seeds 1..2000\n"
     "  raftsim line-coverage --library go.etcd.io/raft/v3\n"
     "  raftsim line-coverage raft-rs --path ~/src/raft-rs --seeds 1..2000 -j 4\n"},
    {"check-machine", command_check_machine, "MACHINE [OPTION]...", 1, 1, nullptr,
     "run the conformance tests against a state machine",
     "Run the conformance tests against a built-in state machine or one in a shared library. A\n"
     "test is skipped if it needs a capability that the state machine does not declare.\n",
     "  raftsim check-machine ./libstore.so\n"},
    {"merge", command_merge, "RESULT... [OPTION]...", 1, FILES_MAX, nullptr,
     "combine the results of a campaign's shards",
     "Combine the outputs of 'raftsim run --shard I/N --format json' into the result of the whole\n"
     "campaign. Keep the shortest scenario for each signature, and write one HTML overview.\n"
     "The exit status is that of 'run', or 3 if a shard is missing.\n",
     "  raftsim merge shard-*.json --junit seeds.xml\n"},
    {"explore", command_explore, "[SCENARIO] [OPTION]...", 0, 1, nullptr,
     "model-check a small cluster within bounds",
     "Check every reachable state of a small cluster. The search starts from a new cluster, or\n"
     "from the end of SCENARIO. Time is not modelled: any timer may fire at any moment, and any\n"
     "packet may stay in flight forever, which covers losses, partitions and pauses.\n"
     "\n"
     "The first counterexample is a shortest one, and is saved as a scenario. The exit status is 3\n"
     "if time or memory runs out first.\n"
     "\n"
     "The node must implement save() and load() of node.h. The built-in raft and its mutants do;\n"
     "the templates and adapters do not.\n",
     "  raftsim explore --timeouts 2 --crashes 1\n"
     "  raftsim explore --node mutant:C01\n"
     "  raftsim explore --nodes 4 --timeouts 2 --duplicates 2 --proposals 0 --node mutant:E02\n"
     "  raftsim explore start.scn --changes 2 --time 5m\n"
     "  raftsim explore --timeouts 3 --time 8h --continue night.search\n"},
    {"fuzz", command_fuzz, "[SCENARIO]... [CORPUS] [OPTION]...", 0, FILES_MAX, nullptr,
     "try other orders and faults around scenarios, with libFuzzer",
     "Run the scenarios, or a directory of them, with a few edits each: a packet that is late or\n"
     "lost, a crash, an election, a request. Expectations are ignored, and each run ends with the\n"
     "liveness phase. A finding is saved and shrunk, and says how it differs from its scenario.\n"
     "One more process spends a share of the time on random runs, to which --nodes applies.\n"
     "\n"
     "Without a scenario, the workers draw random runs like 'run', and reuse the settings of those\n"
     "that did something rare. Unless --set or --level is given, one more process spends a small\n"
     "share of the time on edits of the scenarios that come with raftsim.\n"
     "\n"
     "The directory CORPUS keeps the inputs. A library guides the fuzzer if it is built with\n"
     "clang -fsanitize-coverage=inline-8bit-counters,pc-table.\n"
     "\n"
     "In a source checkout, './dev fuzz' adds the fuzzer to build/raftsim.\n",
     "  raftsim fuzz tests/fixed-bug.scn --node ./libmine.so\n"
     "  raftsim fuzz --time 10m -j 2\n"
     "  raftsim fuzz --node ./libmine.so --keep-going my-corpus\n"},

    {"explain", command_explain, "CHECK-OR-WORD [-v]", 1, 1, "Reproduce and debug",
     "explain a check, a finding, a statement or a term",
     "Print the rule behind a check or the signature of a finding, its section of the Raft paper or\n"
     "the dissertation, and the usual causes in an implementation and in an adapter.\n"
     "'raftsim list checks' and 'raftsim list signatures' show the names. It also explains the\n"
"words of scenarios, the flags that a node declares, and the terms of the manual's glossary.\n",
     "  raftsim explain commit-quorum\n"
"  raftsim explain settle\n"
     "  raftsim explain HOST_READS\n"},
    {"replay", command_replay, "[FILE]... [OPTION]...", 0, FILES_MAX, nullptr,
     "run scenarios, or reproduce a saved run",
     "Run scenarios, or reproduce a saved run or a fuzz input. A directory stands for all *.scn\n"
     "files below it. Without a file, run the scenarios that come with raftsim.\n"
     "\n"
     "A scenario passes if its expectations are met and no check fails unexpectedly. That of a\n"
     "finding fails while its bug exists. Before it passes, a short campaign looks for that bug.\n"
     "\n"
     "A saved run exits with the status of the original run, such as 1 for a violation. If the\n"
     "result differs, the status is 4 on the same build, and 3 on another build, which replays the\n"
     "actions of the run instead of its random choices.\n",
     "  raftsim replay scenarios -j 2 --junit results.xml\n"
     "  raftsim replay bug.scn --trace-nodes n1,n3\n"
     "  raftsim replay bug.scn --seeds 1..1000\n"
     "  raftsim replay bug.scn --node raft --expect pass\n"
     "  raftsim replay raftsim-out/raft-seed-42-vote-once.run --last 40\n"
     "  raftsim replay crash-0f3a\n"
     "  gdb --args raftsim replay --no-fork FILE\n"},
    {"shrink", command_shrink, "FILE [OPTION]...", 1, 1, nullptr,
     "reduce a failure to a short scenario",
     "Reduce a failing saved run or scenario to a short scenario with the same failure, and print\n"
     "it. After Ctrl-C or --time, the result is the shortest one found so far.\n",
     "  raftsim shrink raftsim-out/C01-seed-4-commit-quorum.run -o figure-8.scn\n"
     "  raftsim replay figure-8.scn --trace\n"},
    {"keep", command_keep, "FILE... [OPTION]...", 1, FILES_MAX, nullptr,
     "save a finding as a regression test",
     "Save a finding in the directory 'scenarios', as a test that fails while the bug exists and\n"
     "passes after the fix. FILE is the finding's scenario, or its saved run, which is shrunk\n"
     "first. No file is overwritten. The test of a 'new-node' project replays that directory.\n"
     "\n"
     "A replay skips the actions that the fix makes impossible, and looks for the bug in a short\n"
     "campaign before it passes. The test names no library or program; replay it with --node.\n"
     "\n"
     "To measure how reliably the test fails, keep replays it with at least 8 other seeds.\n",
     "  raftsim keep raftsim-out/libnode.so-seed-85-vote-once.scn\n"
     "  raftsim keep bug.run --node ./node.py -o scenarios/lost-vote.scn\n"},
    {"report", command_report, "FILE [OPTION]...", 1, 1, nullptr,
     "write an HTML report or a trace file of a run",
     "Replay a saved run, a fuzz input or a scenario, and write a report. The HTML report of a\n"
     "failure includes its shrunk scenario; 'raftsim list formats' shows the other formats. A\n"
     "directory of scenarios becomes a directory of HTML reports with an index. The output\n"
     "directory of a campaign gets an overview of its findings and recovery times.\n",
     "  raftsim report raftsim-out\n"
     "  raftsim report raftsim-out/C01-seed-4-commit-quorum.run\n"
     "  raftsim report scenarios/paper/figure-8.scn -o figure-8.html\n"
     "  raftsim report --play scenarios/paper/figure-8.scn -o play.html\n"
     "  raftsim report scenarios -o site\n"
     "  raftsim report bug.scn --format mermaid\n"},
    {"fmt", command_fmt, "FILE... [OPTION]...", 1, FILES_MAX, nullptr,
     "format scenarios",
     "Print scenarios in canonical form. A directory stands for all *.scn files below it.\n",
     "  raftsim fmt bug.scn\n"
     "  raftsim fmt -w scenarios\n"
     "  raftsim fmt --check scenarios\n"},

    {"list", command_list, "[TOPIC] [--node NAME]", 0, 1, "Look up names",
     "list checks, settings, mutants and other names",
     "List the names that options and scenarios accept. Without TOPIC, print every list.\n"
     "\n"
     "For campaigns: nodes, machines, mutants, profiles, config (settings and their values).\n"
     "\n"
     "For scenarios: statements, settings (with their defaults), values, faults, choices.\n"
     "\n"
     "For results: checks, signatures, variants, ignorable, exemptions, coverage, formats, json\n"
     "(the records and fields of --format json).\n"
     "\n"
     "For your node: flags (what it can declare), options (those that --node declares).\n"
     "\n"
     "For this installation: paths (the manual, scenarios, examples, adapters and headers).\n",
     "  raftsim list checks\n"
     "  raftsim list statements\n"
     "  raftsim list options --node ./libmine.so\n"},
    {"completions", command_completions, "SHELL", 0, 1, nullptr,
     "print the completion script for bash, zsh or fish",
     "Print the script with which SHELL completes commands, options and their values. SHELL is\n"
     "bash, zsh or fish. Each example enables it, in the start-up file of that shell.\n",
     "  source <(raftsim completions bash)\n"
     "  source <(raftsim completions zsh)\n"
     "  raftsim completions fish | source\n"},
    {"bench", command_bench, "[OPTION]...", 0, 0, "Measure raftsim itself",
     "measure the cost of a simulation step",
     "Measure the time of a checked step for 3 to 31 nodes, and the size of a cluster and its\n"
     "checkpoints.\n"
     "\n"
     "The baseline, 'queue ns', is one pop and push on a binary heap with as many events as are\n"
     "pending in the cluster; 'ratio' is 'step ns' divided by it. 'commits/k' counts commits per\n"
     "1,000 steps, and 'reset' is the cost of resetting the cluster, in steps.\n",
     ""},
    {"detect", command_detect, "[OPTION]...", 0, 0, nullptr,
     "measure the time to detect each mutant",
     "Measure how soon each mutant ('raftsim list mutants') is detected. Print the number of\n"
     "successful trials, and the median and 90th percentile of their steps and CPU time. Ctrl-C\n"
     "prints the results so far. The exit status is 1 if a check fails on the correct node, and 3\n"
     "if no method detects some mutant in every trial.\n"
     "\n"
     "A mutant runs through host.h, like a user's Raft, as the node hosted:ID. For explore, and\n"
     "if its bug needs node.h, it runs as mutant:ID.\n"
     "\n"
     "A method is a campaign profile, explore or fuzz. explore searches with increasing bounds,\n"
     "and needs only one trial. fuzz needs the targets that './dev fuzz' builds.\n",
     "  raftsim detect --trials 5 --budget 10s -j 2\n"
     "  raftsim detect --method mixed --level 1 --trials 1 --budget 3s\n"
     "  raftsim detect --mutants C01,M01 --method changes --client\n"
     "  raftsim detect --method swarm,explore,fuzz --trials 3 --budget 10s\n"},
};
/* clang-format on */
const size_t command_count = sizeof command_table / sizeof command_table[0];

const struct command_row *command_find(const char *name) {
    for (size_t i = 0; i < command_count; i++)
        if (strcmp(name, command_table[i].name) == 0) return &command_table[i];
    return nullptr;
}

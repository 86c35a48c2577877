"""Each mutant is still found in each dialect, unless there is a stated reason why it cannot be."""
import argparse
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from itertools import islice

from detection import Baseline, find_obstacle, measure, signature_of, try_seeds
from program import Dialect, Mutant, Program, Record, Subject, expand, read_mutants
from selection import shuffled

# A cell that has a reason to find nothing gets a smaller budget.
EXCUSED_FACTOR = 3
# Most dialects change a run so little that a seed of the baseline finds the mutant again. If it needs more seeds than this, trying
# those first is faster than a campaign.
RARE_SEEDS = 40


def find_rule_off(baseline: Baseline, summary: Record) -> tuple[str, str] | None:
    is_off = baseline.signature in summary["signatures_off"] or baseline.signature.split("/")[0] in summary["checks_off"]
    return ("off", baseline.signature) if is_off or baseline.signature in summary["exempted"] else None


def check_cell(program: Program, subject: Subject, baseline: Baseline, dialects: dict[str, Dialect], budget_max: int) -> tuple[str, str]:
    """Returns the outcome, and its detail."""
    budget = baseline.budget(budget_max)
    if baseline.seeds > RARE_SEEDS and (finding := try_seeds(program, subject, baseline.finding_seeds)):
        return "found", signature_of(finding)
    short = min(EXCUSED_FACTOR * baseline.seeds, budget - 1)
    finding, summary = program.search(subject, 1, short)
    if finding is None:
        if excuse := find_rule_off(baseline, summary) or find_obstacle(subject.mutant, expand(subject.names, dialects)):
            return excuse
        finding, summary = program.search(subject, short + 1, budget)
    if finding is not None:
        return "found", signature_of(finding)
    if excuse := find_rule_off(baseline, summary):
        return excuse
    return "lost", f"{baseline.signature}, once in {baseline.seeds} seeds; none in {budget} of --profile {subject.mutant.profile}"


def print_table(cells: dict[tuple[str, str], tuple[str, str]]) -> None:
    outcomes = ("found", "off", "lacks", "repaired", "lost")
    print(f"{'dialect':26}" + "".join(f"{outcome:>9}" for outcome in outcomes))
    for names in dict.fromkeys(names for names, _ in cells):
        own = {mutant: cell for (other, mutant), cell in cells.items() if other == names}
        counts = Counter(outcome for outcome, _ in own.values())
        print(f"{names:26}" + "".join(f"{counts[outcome]:9}" for outcome in outcomes))
        for outcome, detail in sorted({cell for cell in own.values() if cell[0] != "found"}):
            print(f"    {outcome} ({detail}): " + " ".join(mutant for mutant in own if own[mutant] == (outcome, detail)))


def measure_sample(program: Program, mutants: list[Mutant], options: argparse.Namespace) -> list[tuple[Mutant, Baseline | None]]:
    """Takes only mutants with a complete baseline. Their cells have small budgets, and the same outcomes as in the whole matrix."""
    measured = ((mutant, measure(program, Subject(mutant), options.baseline_seeds)) for mutant in shuffled(mutants, options))
    return list(islice(((mutant, baseline) for mutant, baseline in measured if baseline and baseline.is_complete()), options.sample))


def run_columns(program: Program, dialects: dict[str, Dialect], options: argparse.Namespace) -> bool:
    table = read_mutants()
    mutants = [table[id] for id in options.mutants or table]
    names = shuffled(options.dialects or list(dialects), options)[: options.sample]
    with ThreadPoolExecutor(options.jobs) as pool:
        if options.sample:
            measured = measure_sample(program, mutants, options)
        else:
            measured = list(zip(mutants, pool.map(lambda mutant: measure(program, Subject(mutant), options.baseline_seeds), mutants)))
        futures = {(name, mutant.id): pool.submit(check_cell, program, Subject(mutant, name), baseline, dialects, options.budget_max)
                   for name in names for mutant, baseline in measured if baseline is not None}
        cells = {key: future.result() for key, future in futures.items()}
    print_table(cells)
    if unfound := [mutant.id for mutant, baseline in measured if baseline is None]:
        print(f"skipped, because {options.baseline_seeds} seeds do not find them without a dialect: {' '.join(unfound)}")
    lost = sum(outcome == "lost" for outcome, _ in cells.values())
    print(f"{len(measured) - len(unfound)} mutants in {len(names)} dialects: {lost} lost")
    return bool(cells) and lost == 0

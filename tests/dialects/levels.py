"""What a lower level finds is found at every higher level, under every declaration. No rule that is off and no exemption excuses a miss.

A cell is one mutant in some dialects. It climbs from the lowest level that finds the mutant, and gives each level the seeds that have
failed below it. Only if those and a short campaign find nothing does it measure the lower level, and spend a whole budget."""
import argparse
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from itertools import islice

from detection import BASELINE_FINDINGS, find_obstacle, measure, try_seeds
from program import LEVEL_MAX, Dialect, Mutant, Program, Subject, expand, read_mutants
from selection import shuffled

OUTCOMES = ("kept", "unfound", "rare", "lost")
BLOCKING = "syncs-last"
# Most dialects run in groups of this size, because a cell for each one would take three times as long.
GROUP_MAX = 5
# The length of a short campaign. A level counts as finding a mutant only if it does so this soon, which also bounds the budget.
SHORT_SEEDS = 100
# The lowest level that finds a mutant in a dialect must do so in this many seeds, or else in the first failing seed of the plain
# mutant. Longer searches that find nothing would take most of the time.
DIALECT_SEEDS = 20


@dataclass
class Cell:
    outcome: str
    detail: str = ""


def pack(dialects: list[Dialect]) -> list[str]:
    groups: list[list[str]] = []
    for dialect in dialects:
        group = next((group for group in groups if len(group) < GROUP_MAX and not set(group) & set(dialect.conflicts)), None)
        if group is None:
            groups.append([dialect.name])
        else:
            group.append(dialect.name)
    return ["+".join(group) for group in groups]


def plan_dialects(dialects: dict[str, Dialect]) -> list[str]:
    """Covers each dialect that changes what the checks know of a node. One that declares weaker reports runs alone, and also with
    blocking syncs, during which the calls of a node are ahead of its status. One that rules out the lower levels runs alone, too."""
    weakening = [d for d in dialects.values() if d.changes == ["declarations", "reports"]]
    alone = [d for d in dialects.values() if d in weakening or d.level_min > 0]
    others = [d for d in dialects.values() if d.changes and d not in alone]
    return [*(d.name for d in alone), *(f"{d.name}+{BLOCKING}" for d in weakening if BLOCKING not in d.conflicts), *pack(others)]


def without_obstacles(subject: Subject, dialects: dict[str, Dialect]) -> Subject:
    """Keeps the dialects in which the mutant can misbehave."""
    names = [name for name in subject.names.split("+") if not find_obstacle(subject.mutant, expand(name, dialects))]
    return replace(subject, names="+".join(names))


def first_seed(program: Program, subject: Subject, likely: list[int]) -> int | None:
    finding = try_seeds(program, subject, likely) or program.search(subject, 1, SHORT_SEEDS)[0]
    return finding["seed"] if finding else None


def find_plain_seeds(program: Program, mutant: Mutant) -> dict[int, int]:
    """Returns the first failing seed of each level that has a higher one."""
    seeds = {level: first_seed(program, Subject(mutant, level=level), []) for level in range(LEVEL_MAX)}
    return {level: seed for level, seed in seeds.items() if seed is not None}


def find_lowest(program: Program, subject: Subject, plain_seeds: dict[int, int], used: list[Dialect]) -> tuple[Subject, int] | None:
    """Returns the subject at the lowest level that finds it, and a failing seed. At a level that the dialect does not allow, a user
    would run the node without it, so the plain mutant counts there."""
    level_min = max((dialect.level_min for dialect in used), default=0)
    for level, plain_seed in plain_seeds.items():
        if not used or level < level_min:
            return Subject(subject.mutant, level=level), plain_seed
        lower = replace(subject, level=level)
        first, last = (1, DIALECT_SEEDS) if plain_seed <= DIALECT_SEEDS else (plain_seed, plain_seed)
        if finding := program.search(lower, first, last)[0]:
            return lower, finding["seed"]
    return None


def check_cell(program: Program, planned: Subject, plain_seeds: dict[int, int], dialects: dict[str, Dialect], budget_max: int) -> Cell:
    subject = without_obstacles(planned, dialects)
    used = expand(subject.names, dialects)
    lowest = find_lowest(program, subject, plain_seeds, used) if used or not planned.names else None
    if lowest is None:
        return Cell("unfound")
    lower, seed = lowest
    for level in range(max([lower.level + 1, *(dialect.level_min for dialect in used)]), LEVEL_MAX + 1):
        higher = replace(subject, level=level)
        found = first_seed(program, higher, [seed])
        if found is None:
            baseline = measure(program, lower, BASELINE_FINDINGS * SHORT_SEEDS)
            if baseline is None or not baseline.is_complete():
                return Cell("rare", f"level {lower.level} finds it too seldom for a verdict on level {level}")
            budget = baseline.budget(budget_max)
            finding = try_seeds(program, higher, baseline.finding_seeds) or program.search(higher, SHORT_SEEDS + 1, budget)[0]
            if finding is None:
                return Cell("lost", f"level {lower.level} finds {baseline.signature} once in {baseline.seeds} seeds, but this passes:\n"
                            f"    raftsim run {' '.join(higher.arguments())} --seeds 1..{budget}")
            found = finding["seed"]
        lower, seed = higher, found
    return Cell("kept")


def print_row(names: str, cells: dict[str, Cell]) -> None:
    counts = Counter(cell.outcome for cell in cells.values())
    lines = [f"  {cell.outcome} {mutant}: {cell.detail}" for mutant, cell in cells.items() if cell.detail]
    print("\n".join(["".join(f"{counts[outcome]:8}" for outcome in OUTCOMES) + f"  {names or 'none'}", *lines]), flush=True)


def run_levels(program: Program, dialects: dict[str, Dialect], options: argparse.Namespace) -> bool:
    table = read_mutants()
    mutants = shuffled([table[id] for id in options.mutants or table], options)
    names = ["", *shuffled(options.dialects or plan_dialects(dialects), options)[: options.sample]]
    with ThreadPoolExecutor(options.jobs) as pool:
        search = partial(find_plain_seeds, program)
        # A sample searches lazily, and stops when it has enough mutants.
        searched = zip(mutants, map(search, mutants) if options.sample else pool.map(search, mutants))
        found = list(islice(((mutant, seeds) for mutant, seeds in searched if seeds), options.sample))
        futures = {name: {mutant.id: pool.submit(check_cell, program, Subject(mutant, name), seeds, dialects, options.budget_max)
                          for mutant, seeds in found} for name in names}
        print("".join(f"{outcome:>8}" for outcome in OUTCOMES) + "  dialects")
        counts: Counter[str] = Counter()
        for name, row in futures.items():
            cells = {id: future.result() for id, future in row.items()}
            print_row(name, cells)
            counts.update(cell.outcome for cell in cells.values())
    if not options.sample and (skipped := [mutant.id for mutant in mutants if mutant.id not in futures[""]]):
        print(f"skipped, because no level below {LEVEL_MAX} finds them in {SHORT_SEEDS} seeds: {' '.join(skipped)}")
    print(f"{' '.join(futures[''])} without a dialect and in {len(names) - 1} sets of dialects: {counts['lost']} lost")
    return bool(found) and counts["lost"] == 0

"""Measures how often campaigns find a mutant, and derives from that how long another campaign may search for it."""
from collections import Counter
from dataclasses import dataclass

from program import Dialect, Mutant, Program, Record, Subject

# A baseline is the mean number of seeds between the first findings.
BASELINE_FINDINGS = 5
# A campaign that finds a mutant as often as the baseline misses it in 40 times as many seeds with a probability of
# (1 + 40 / 5) ** -5, or 2 in 100,000. Only a cell without a finding uses up its budget.
BUDGET_FACTOR = 40
BUDGET_MIN = 2000


@dataclass
class Baseline:
    seeds: int  # For each finding.
    signature: str  # The most frequent one.
    finding_seeds: list[int]

    def is_complete(self) -> bool:
        """A complete baseline does not depend on the limit with which it was measured."""
        return len(self.finding_seeds) == BASELINE_FINDINGS

    def budget(self, budget_max: int) -> int:
        return min(max(BUDGET_FACTOR * self.seeds, BUDGET_MIN), budget_max)


def signature_of(finding: Record) -> str:
    return str(finding.get("signature") or finding["kind"])


def measure(program: Program, subject: Subject, limit: int) -> Baseline | None:
    """Returns None if that many seeds find nothing."""
    findings: list[Record] = []
    seed = 0
    while len(findings) < BASELINE_FINDINGS and seed < limit:
        finding, _ = program.search(subject, seed + 1, limit)
        seed = finding["seed"] if finding else limit
        findings += [finding] if finding else []
    if not findings:
        return None
    signature = Counter(map(signature_of, findings)).most_common(1)[0][0]
    return Baseline(-(-seed // len(findings)), signature, [finding["seed"] for finding in findings])


def try_seeds(program: Program, subject: Subject, seeds: list[int]) -> Record | None:
    for seed in seeds:
        if finding := program.search(subject, seed, seed)[0]:
            return finding
    return None


def find_obstacle(mutant: Mutant, dialects: list[Dialect]) -> tuple[str, str] | None:
    """Returns the reason why the mutant cannot misbehave in these dialects, and its detail."""
    for dialect in dialects:
        if mutant.id in dialect.repairs:
            return "repaired", dialect.name
        if lacking := [need for need in mutant.needs if need in dialect.lacks]:
            return "lacks", lacking[0]
    return None

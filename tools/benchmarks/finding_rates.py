"""Decides which findings have become rarer per CPU minute.

If two campaigns find a bug at the same rate, each finding belongs to either of them in proportion to its CPU time. The binomial test of
that share is exact for any number of findings. Holm's method divides the risk of a false alarm among all comparisons.
"""

import math
from dataclasses import dataclass

RISK = 0.05
# The CPU time of the same work varies by about this factor, so only a loss beyond it counts.
TOLERATED_LOSS = 1.25
# A bug has too few findings to judge unless they rule out a loss by this factor.
EXCLUDED_LOSS = 3


@dataclass
class Sample:
    """The findings and the CPU seconds of each trial of one build."""

    counts: list[int]
    seconds: list[float]

    def rate(self) -> float:
        return sum(self.counts) / sum(self.seconds)

    def chi_square(self) -> float:
        expected = [self.rate() * seconds for seconds in self.seconds]
        return sum((count - mean) ** 2 / mean for count, mean in zip(self.counts, expected) if mean > 0)

    def __str__(self) -> str:
        return f"{60 * self.rate():.1f} ({sum(self.counts)})"


@dataclass
class Comparison:
    name: str
    earlier: Sample
    now: Sample

    def __str__(self) -> str:
        return f"| {self.name} | {self.earlier} | {self.now} |"


def dispersion(first: Sample, second: Sample) -> float:
    """Returns the factor by which the trials vary more than independent findings would, as they do if a slow seed uses up a trial."""
    degrees = sum(len(sample.counts) - 1 for sample in (first, second) if any(sample.counts))
    return max(1, (first.chi_square() + second.chi_square()) / degrees) if degrees else 1


def p_value(low: Sample, high: Sample, ratio: float) -> float:
    """Returns the probability that `low` has at most its share of the findings, if the true rate of `high` is `ratio` times its own."""
    scale = dispersion(low, high)
    few = round(sum(low.counts) / scale)
    total = few + round(sum(high.counts) / scale)
    share = sum(low.seconds) / (sum(low.seconds) + ratio * sum(high.seconds))
    return sum(math.exp(math.lgamma(total + 1) - math.lgamma(count + 1) - math.lgamma(total - count + 1)
                        + count * math.log(share) + (total - count) * math.log(1 - share)) for count in range(few + 1))


def judge(comparisons: list[Comparison]) -> tuple[list[Comparison], list[Comparison]]:
    """Returns those that have become significantly rarer, and those with too few findings to judge."""
    def chance(comparison: Comparison) -> float:
        return p_value(comparison.now, comparison.earlier, TOLERATED_LOSS)

    rarer, others = [], sorted(comparisons, key=chance)
    while others and chance(others[0]) * len(others) < RISK:
        rarer.append(others.pop(0))
    return rarer, [other for other in others if p_value(other.earlier, other.now, 1 / EXCLUDED_LOSS) >= RISK]

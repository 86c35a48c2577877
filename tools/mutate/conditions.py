"""Finds the conditions in the functions of a C file.

A condition is a comparison, or a value that `if`, `while`, `?`, `&&` or `||` tests. It has no `&&` or `||` of its own, except within
parentheses. Assertions, the heads of `for` loops and the definitions of macros are left out.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

TOKEN = re.compile(
    r"""(?P<ignored> /\*.*?\*/ | //[^\n]* | ^[ \t]*\#(?:\\\n|[^\n])* )
      | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*' | \w+ | (?:<<|>>|[-+*/%&|^<>=!])= | -> | << | >> | && | \|\| | \S""",
    re.DOTALL | re.MULTILINE | re.VERBOSE)
COMPARISONS = {"<", "<=", "==", "!=", ">=", ">"}
ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="}
SEPARATORS = ASSIGNMENTS | {"&&", "||", "?", ":", ",", ";", "return", "else", "do", "case"}
STATEMENTS = {"if", "while", "for", "switch"}
UNSEARCHED = {"for", "assert", "static_assert", "_Static_assert", "sizeof", "enum"}


@dataclass
class Term:
    """A token, or an opening bracket with all terms up to its closing one."""

    word: str
    start: int
    end: int
    inner: list[Term] = field(default_factory=list)


@dataclass(frozen=True)
class Condition:
    function: str
    start: int
    end: int
    text: str  # It has no comments, and is on one line.


def parse(source: str) -> list[Term]:
    open_terms = [Term("", 0, len(source))]
    for token in TOKEN.finditer(source):
        if token["ignored"]:
            continue
        if token[0] in (")", "]", "}"):
            open_terms.pop().end = token.end()
            continue
        term = Term(token[0], token.start(), token.end())
        open_terms[-1].inner.append(term)
        if term.word in ("(", "[", "{"):
            open_terms.append(term)
    return open_terms[0].inner


def operands(terms: list[Term]) -> Iterator[tuple[str, list[Term], str]]:
    """Splits the terms at separators and around blocks. Yields each operand with the words before and after it."""
    before = ""
    operand: list[Term] = []
    for term in [*terms, Term(";", 0, 0)]:
        # The braces of a compound literal follow a cast. Those of a block follow a separator, a statement, or a macro with arguments.
        is_literal = bool(operand) and operand[-1].word == "(" and not (len(operand) > 1 and operand[-2].word.isidentifier())
        if term.word in SEPARATORS or term.word in STATEMENTS:
            yield before, operand, term.word
            before, operand = term.word, []
        elif (term.word == "(" and before in STATEMENTS and not operand) or (term.word == "{" and not is_literal):
            yield before, [*operand, term], ""
            before, operand = "", []
        else:
            operand.append(term)


def spans(terms: list[Term], is_tested: bool = False) -> Iterator[tuple[int, int]]:
    """Yields the start and the end of each condition. One that contains others comes before them."""
    for before, operand, after in operands(terms):
        words = [term.word for term in operand]
        if not operand or before == "for":
            continue
        is_condition = (before in ("if", "while", "&&", "||") or after in ("&&", "||", "?") or not COMPARISONS.isdisjoint(words)
                        or (is_tested and len(operand) == len(terms)))
        if words in (["("], ["!", "("]):
            yield from spans(operand[-1].inner, is_condition)
            continue
        if is_condition:
            yield operand[0].start, operand[-1].end
        for previous, term in zip(["", *words], operand):
            if previous not in UNSEARCHED:
                yield from spans(term.inner)


def find_conditions(source: str) -> Iterator[Condition]:
    terms = parse(source)
    for name, parameters, body in zip(terms, terms[1:], terms[2:]):
        if name.word.isidentifier() and parameters.word == "(" and body.word == "{":
            for start, end in spans(body.inner):
                text = TOKEN.sub(lambda token: "" if token["ignored"] else token[0], source[start:end])
                # The formatter may also break a line after a bracket, or before a member.
                text = re.sub(r"(?<=[(\[{])\s+|\s+(?=[)\]}])|(?<=[\w)\]])\s+(?=\.|->)", "", text)
                yield Condition(name.word, start, end, " ".join(text.split()))

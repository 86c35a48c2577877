"""The conditions that tools/mutate/conditions.py finds in a function."""

import runpy

import pytest

from support import ROOT

find_conditions = runpy.run_path(str(ROOT / "tools/mutate/conditions.py"))["find_conditions"]


@pytest.mark.parametrize("body, texts", [
    ("if (a) return; while (!b(c)) d();", ["a", "!b(c)"]),
    ("return a && !(b || c->d[e]);", ["a", "b", "c->d[e]"]),
    ("const bool x = a < b; y |= c; z = d ? e : f != 0;", ["a < b", "d", "f != 0"]),
    ("if ((a < b) != c) f(d >= 1, e >> 1);", ["(a < b) != c", "a < b", "d >= 1"]),
    ("if (a) { b(); } else if (c) { d(); } e = f == g;", ["a", "c", "f == g"]),
    ("if (a) (*b)(c);", ["a"]),
    ("if (f((struct s){.a = b == c}) && (struct s){1}.a) return;", ["f((struct s){.a = b == c})", "b == c", "(struct s){1}.a"]),
    ("FOR_EACH(a, b) { c(); } d || e;", ["d", "e"]),
    ("switch (a) { case 1: return b > 2; }", ["b > 2"]),
    ("do { a(); } while (b);", ["b"]),
    ("for (int i = 0; i < n; i++) if (a[i]) assert(b && c);", ["a[i]"]),
    ("enum { A = 1 < 2 }; f(\"a && b\", '?'); /* c || d */\n#define E (f && g)\n", []),
    ("if (f(\n    a, /* b */\n    c)\n  ->d) return;", ["f(a, c)->d"]),
])
def test_the_conditions_of_a_body(body: str, texts: list[str]) -> None:
    source = f"static const int table[] = {{1 < 2}};\nstatic int *rule(int a) {{\n{body}\n}}\n"
    assert [(condition.function, condition.text) for condition in find_conditions(source)] == [("rule", text) for text in texts]

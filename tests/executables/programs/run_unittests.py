"""run_unittests.py MODULE SKIPPED - runs the tests of a module of CPython after the first SKIPPED, and reports as Go's tests do."""
import sys
import time
import unittest


def flatten(suite):
    return [test for item in suite for test in (flatten(item) if isinstance(item, unittest.TestSuite) else [item])]


for test in flatten(unittest.defaultTestLoader.loadTestsFromName(f"test.{sys.argv[1]}"))[int(sys.argv[2]):]:
    time.sleep(0.1)  # A trace has room for only so many lines in one step.
    print("\n=== RUN  ", test.id(), flush=True)
    result = unittest.TestResult()
    unittest.TestSuite([test]).run(result)
    problems = result.errors + result.failures
    for _, trace in problems:
        print(*trace.strip().splitlines()[-3:], sep="\n", flush=True)
    print("\n---", "FAIL:" if problems else "SKIP:" if result.skipped else "PASS:", test.id(), flush=True)

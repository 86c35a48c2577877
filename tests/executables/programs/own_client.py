"""own_client.py [BUG] - a client that is its own store, with the operation `check-sum`. Some of its answers take eight seconds."""
import os
import random
import sys
import time

from raftsim_client import Refused, serve

BUG = sys.argv[1]
CLIENT_ID = random.Random().getrandbits(64)
STARTED = time.monotonic()
STAGES = ["cy", "dl", "ee", "et", "io", "mp"]  # The hashes of these errors are equal modulo 64.
values = {}


def put(key, value):
    print("draws", random.random(), os.urandom(4).hex())
    print("id", CLIENT_ID)
    if BUG in ("slow", "late-loss"):
        time.sleep(8)
    if BUG == "stages" and values and time.monotonic() < STARTED + 7 * len(STAGES):
        raise Refused("stage " + STAGES[int(time.monotonic() - STARTED) // 7])
    if BUG != "late-loss":
        values[key] = value


def check_sum():
    assert BUG != "sum" or not values, "the sum is wrong"
    if BUG == "library":
        import colorsys
        exec("assert False, 'within a library'", vars(colorsys))
    if BUG == "helper":
        import unittest
        unittest.TestCase().assertEqual(1, 2, "the sum is wrong")
    if BUG == "thread":
        import threading
        threading.Thread(target=fail).start()
    if BUG == "wrapped":
        try:
            fail()
        except AssertionError as error:
            raise RuntimeError("the transaction is aborted") from error
    if BUG == "cleanup":
        try:
            fail()
        finally:
            os.close(-1)
    if BUG == "refused-cleanup":
        try:
            fail()
        finally:
            try:
                os.close(-1)
            finally:
                raise Refused("the lock is not held")
    if BUG == "dismissed":
        try:
            fail()
        except AssertionError:
            raise Refused("the sum is not ready") from None
    if BUG == "module":
        sys.path.append("/checks")
        __import__("sums")


def fail():
    raise AssertionError("the sum is wrong")


if BUG == "timer":
    time.sleep(0.001)
print("imports")
serve(put, values.get, check_sum=check_sum)

"""own_client.py [BUG] - a client that is its own store, with the operation `check-sum`. Some of its answers take eight seconds."""
import os
import random
import sys
import time

from raftsim_client import serve

BUG = sys.argv[1]
values = {}


def put(key, value):
    print("draws", random.random(), os.urandom(4).hex())
    if BUG in ("slow", "late-loss"):
        time.sleep(8)
    if BUG != "late-loss":
        values[key] = value


def check_sum():
    assert BUG != "sum" or not values, "the sum is wrong"
    if BUG == "library":
        exec(compile("assert False, 'within a library'", "/usr/lib/library.py", "exec"))


print("imports")
serve(put, values.get, check_sum=check_sum)

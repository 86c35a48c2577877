"""failing.py CASE - raises the same exception in the function of that name, or deadlocks."""
import faulthandler
import json
import signal
import sys
import threading
import time
import traceback


def append() -> None:
    print([0][1])


def apply() -> None:
    print([0][1])


def load() -> None:
    json.loads("torn")


def survive() -> None:
    try:
        append()
    except IndexError:
        traceback.print_exc()
    time.sleep(1)
    sys.exit("the lease has expired")


def deadlock() -> None:
    faulthandler.register(signal.SIGQUIT)
    lock = threading.Lock()
    with lock, lock:
        pass


time.sleep(2)
globals()[sys.argv[1]]()

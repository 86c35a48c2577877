#!/usr/bin/env python3
"""progress.py LABEL COMMAND... - runs a step of a build, and shows its progress on the terminal of standard error.

The line has the label, ninja's count of finished commands and the time, and is erased at the end. It is drawn below the cursor,
because pip and pipx keep a spinner of their own in the cursor's line.
"""

import os
import re
import selectors
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

SILENT_SECONDS = 2  # A shorter step shows nothing.
REDRAW_SECONDS = 0.25
NINJA_STATUS = "ninja-status %f/%t "
STATUS_LINE = re.compile(rb"ninja-status (\d+)/(\d+) |ninja: (Entering directory|no work to do)")


class ProgressLine:
    def __init__(self, terminal: int | None, label: str) -> None:
        """`terminal` is a file descriptor. Without one, nothing is shown."""
        self.terminal, self.label = terminal, label
        self.start = time.monotonic()
        self.count = ""
        self.shown = ""

    def draw(self, text: str) -> None:
        if self.terminal is None or text == self.shown or os.environ.get("TERM", "dumb") == "dumb":
            return
        self.shown = text
        try:
            # A job in the background must not draw over the work of the one in the foreground.
            if os.tcgetpgrp(self.terminal) == os.getpgrp():
                width = os.get_terminal_size(self.terminal).columns or 80
                # Moving down and up scrolls at the bottom of the screen. Then the cursor is saved, and at the end restored.
                os.write(self.terminal, f"\033D\033M\0337\033D\r{text[:width - 1]}\033[K\0338".encode())
        except OSError:
            self.terminal = None  # The build continues if its terminal is closed.

    def update(self) -> None:
        seconds = int(time.monotonic() - self.start)
        if seconds >= SILENT_SECONDS:
            self.draw(f"{self.label}: {self.count}{seconds} s")

    def erase(self) -> None:
        self.draw("")


def run_with_progress(command: Sequence[str | Path], line: ProgressLine, write: Callable[[bytes], object],
                      environment: Mapping[str, str], directory: Path | None = None) -> int:
    """Passes both outputs of the command to `write`, without ninja's status lines, and returns its exit status."""
    with subprocess.Popen(command, cwd=directory, env={**environment, "NINJA_STATUS": NINJA_STATUS}, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as process, selectors.DefaultSelector() as selector:
        assert process.stdout is not None
        selector.register(process.stdout, selectors.EVENT_READ)
        rest, is_open = b"", True
        try:
            while is_open:
                line.update()
                if not selector.select(REDRAW_SECONDS):
                    continue
                data = os.read(process.stdout.fileno(), 1 << 16)
                is_open = data != b""
                lines = (rest + data).splitlines(keepends=True)
                rest = lines.pop() if is_open and not data.endswith(b"\n") else b""
                for text in lines:
                    if not (status := STATUS_LINE.match(text)):
                        line.erase()
                        write(text)
                    elif status[1]:
                        line.count = f"{int(status[1])} of {int(status[2])} steps, "
        finally:
            line.erase()
    return process.returncode


def main() -> None:
    line = ProgressLine(sys.stderr.fileno(), sys.argv[1])
    try:
        status = run_with_progress(sys.argv[2:], line, lambda text: os.write(sys.stdout.fileno(), text), os.environ)
    except KeyboardInterrupt:  # The shell that waits for this process stops only if the signal ends it.
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        signal.raise_signal(signal.SIGINT)
    sys.exit(status if status >= 0 else 128 - status)


if __name__ == "__main__":
    main()

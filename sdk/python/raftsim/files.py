"""File objects on the simulated disk."""
import errno
import io
import os
from typing import IO, Any, cast

from .host import Host, current
from .values import OpenFlag

_FLAGS: dict[str, tuple[OpenFlag, ...]] = {"r": (), "w": ("create", "truncate"), "x": ("create", "exclusive"), "a": ("create", "append")}


class _RawFile(io.RawIOBase):
    """Takes the place of io.FileIO below the standard buffers."""

    _file: int | None = None

    def __init__(self, host: Host, path: str, kind: str, is_updating: bool) -> None:
        self.name = path
        self.mode = kind + ("b+" if is_updating else "b")
        self._host = host
        self._file = host.open(path, *_FLAGS[kind])
        self._position = host.size(self._file) if kind == "a" else 0

    def fileno(self) -> int:
        """Returns the number for Host.sync() and the other file calls."""
        if self._file is None:
            raise ValueError("I/O operation on closed file")
        return self._file

    def readable(self) -> bool:
        return self.mode[0] == "r" or self.mode[-1] == "+"

    def writable(self) -> bool:
        return self.mode != "rb"

    def seekable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        view = memoryview(buffer).cast("B")
        data = self._read(len(view))
        view[:len(data)] = data
        return len(data)

    def readall(self) -> bytes:
        return self._read(1 << 40)

    def _read(self, size: int) -> bytes:
        if not self.readable():
            raise io.UnsupportedOperation("File not open for reading")
        data = self._host.pread(self.fileno(), size, self._position)
        self._position += len(data)
        return data

    def write(self, buffer: Any) -> int:
        chunk_max = 1 << 20  # A line of the protocol is limited.
        if not self.writable():
            raise io.UnsupportedOperation("File not open for writing")
        data = bytes(buffer)
        if self.mode[0] == "a" and Host.active is self._host:
            self._position = self._host.size(self.fileno())
        for at in range(0, len(data), chunk_max):
            self._host.pwrite(self.fileno(), data[at:at + chunk_max], self._position + at)
        self._position += len(data)
        return len(data)

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        file = self.fileno()
        origin = self._host.size(file) if whence == os.SEEK_END else self._position if whence == os.SEEK_CUR else 0
        if origin + offset < 0:
            raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
        self._position = origin + offset
        return self._position

    def truncate(self, size: int | None = None) -> int:
        if not self.writable():
            raise io.UnsupportedOperation("File not open for writing")
        size = self._position if size is None else size
        self._host.truncate(self.fileno(), size)
        return size

    def close(self) -> None:
        file, self._file = self._file, None
        if file is not None:
            self._host.close(file)
        super().close()


def open(file: str | os.PathLike[str], mode: str = "r", buffering: int = -1, encoding: str | None = None, errors: str | None = None,
         newline: str | None = None) -> IO[Any]:
    """Like the built-in open(), on the disk of the current node. As with a real file, a crash loses what is still in the buffer."""
    kinds = [letter for letter in mode if letter in _FLAGS]
    if len(kinds) != 1 or len(set(mode)) != len(mode) or not set(mode) <= set("rwxabt+") or set("bt") <= set(mode):
        raise ValueError(f"invalid mode: '{mode}'")
    if buffering == 0 and "b" not in mode:
        raise ValueError("can't have unbuffered text I/O")
    raw = _RawFile(current(), os.fspath(file), kinds[0], "+" in mode)
    if buffering == 0:
        return cast(IO[Any], raw)
    buffer_class = io.BufferedRandom if "+" in mode else io.BufferedReader if "r" in mode else io.BufferedWriter
    size = 1 << 18 if buffer_class is io.BufferedReader else 8192  # Each refill of a reader costs a round trip.
    buffered = cast(IO[bytes], buffer_class(raw, buffering if buffering > 1 else size))
    if "b" in mode:
        return buffered
    return io.TextIOWrapper(buffered, encoding or "utf-8", errors, newline, line_buffering=buffering == 1)

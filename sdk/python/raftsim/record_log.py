"""An append-only file of records. Each has a 32-bit length, a CRC-32 of that length and the payload, and the payload."""
import struct
from collections.abc import Callable, Iterable
from zlib import crc32

from .host import Host

_HEADER = struct.Struct("<II")
_DECODED_MAX = 256  # It bounds the memory if the paths keep changing.

# The intact bytes of each log when it was last opened, and their records. Probes open a log again and again while it grows.
_decoded: dict[tuple[int, str], tuple[bytes, list[bytes]]] = {}


def _decode(data: bytes, key: tuple[int, str]) -> tuple[list[bytes], int]:
    """Returns the intact records at the start of the data, and their size."""
    known, records = _decoded.get(key, (b"", []))
    if not data.startswith(known):
        known, records = b"", []
    size, total = len(known), len(data)
    while (start := size + 8) <= total:
        length, checksum = _HEADER.unpack_from(data, size)
        record = data[start:start + length]
        if start + length > total or crc32(record, crc32(data[size:size + 4])) != checksum:
            break
        records.append(record)
        size = start + length
    if len(_decoded) == _DECODED_MAX:
        _decoded.clear()
    _decoded[key] = data[:size], records
    return records.copy(), size


class RecordLog:
    """A write-ahead log. A crash keeps the records that were synced, and a prefix of the others.

    A failed sync leaves its bytes readable, but no later sync makes them durable. All later syncs of the log therefore fail too, until
    it is rewritten or opened again.
    """

    def __init__(self, host: Host, path: str, file: int, size: int) -> None:
        """Use open()."""
        self._host, self._path, self._file, self._size = host, path, file, size
        self._sync_error: OSError | None = None

    @staticmethod
    def open(host: Host, path: str) -> tuple[RecordLog, list[bytes]]:
        """Opens or creates the log, and returns it with all its records. It cuts off a torn tail, and makes the rest durable.

        After a failed sync, the records must be written again. They go to a new file, because a power loss during a write in place
        could destroy those that are durable.
        """
        file, data = host.open_and_read(path)
        records, size = _decode(data, (host.config.id, path))
        if size < len(data):
            host.truncate(file, size)
        host.sync(file)  # After a process crash, a power loss could still take what was just read.
        log = RecordLog(host, path, file, size)
        if host.all_syncs_succeeded:
            log._sync_name()
        else:
            log.rewrite(records)
        return log, records

    def append(self, record: bytes) -> None:
        """Adds a record, which is not durable until a sync."""
        framed = _HEADER.pack(len(record), crc32(record, crc32(len(record).to_bytes(4, "little")))) + record
        self._host.pwrite(self._file, framed, self._size)
        self._size += len(framed)

    def sync(self) -> None:
        """Blocks until all records are durable."""
        self._unless_failed(self._host.sync, self._file)

    def sync_async(self, token: int) -> None:
        """Starts a sync; the event synced(token) follows."""
        self._unless_failed(self._host.sync_async, self._file, token)

    def rewrite(self, records: Iterable[bytes]) -> None:
        """Replaces all records, atomically and durably."""
        host, temporary = self._host, self._path + ".tmp"
        new = RecordLog(host, temporary, host.open(temporary, "create", "truncate"), 0)
        try:
            for record in records:
                new.append(record)
            new.sync()
            host.rename(temporary, self._path)
        except OSError:
            host.close(new._file)
            raise
        host.close(self._file)
        self._file, self._size, self._sync_error = new._file, new._size, None
        self._unless_failed(self._sync_name)

    def _sync_name(self) -> None:
        self._host.sync_existing_directory(self._path.rpartition("/")[0] or ".")

    def _unless_failed(self, sync: Callable[..., None], *arguments: int) -> None:
        if self._sync_error is not None:
            raise self._sync_error
        try:
            sync(*arguments)
        except OSError as error:
            self._sync_error = error
            raise

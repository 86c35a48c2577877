"""older_profile.py DIRECTORY FILE... - copies raw profiles of LLVM 23 into the directory, in the format that LLVM 19 to 22 read.

Rust adopts an LLVM before distributions package its tools. Version 11 of the format differs from version 10 only by counters for GPUs.
"""
import struct
import sys
from pathlib import Path

HEADER = struct.Struct("<19Q")
VERSION, BINARY_IDS_SIZE, RECORD_COUNT, GPU_FIELDS = 1, 2, 3, slice(9, 12)
# A function's record has its name and hash; the offsets of its counters, GPU counters and bitmap; and further fields.
RECORD, OLD_RECORD = struct.Struct("<16sqqq32s"), struct.Struct("<16sqq32s")


def convert(profile: bytes) -> bytes:
    header = list(HEADER.unpack_from(profile))
    if header[VERSION] & 0xFFFFFFFF != 11 or header[GPU_FIELDS.start] != 0:
        raise ValueError("it is not a profile of version 11 for a CPU")
    start = HEADER.size + header[BINARY_IDS_SIZE]
    end = start + header[RECORD_COUNT] * RECORD.size
    header[VERSION] -= 1
    del header[GPU_FIELDS]
    parts = [struct.pack(f"<{len(header)}Q", *header), profile[HEADER.size : start]]
    for number, (name, counters, _, bitmap, rest) in enumerate(RECORD.iter_unpack(profile[start:end])):
        shift = number * (RECORD.size - OLD_RECORD.size)  # An offset is relative to its record.
        parts.append(OLD_RECORD.pack(name, counters + shift, bitmap + shift, rest))
    return b"".join([*parts, profile[end:]])


for path in map(Path, sys.argv[2:]):
    try:
        Path(sys.argv[1], path.name).write_bytes(convert(path.read_bytes()))
    except (OSError, ValueError, struct.error) as error:
        sys.exit(f"raftsim: cannot convert {path}: {error}")

#!/usr/bin/env python3
"""A lone node that uses the parts of the SDK that the template does not. A command is applied at once; EXERCISE selects the rest."""
import errno
import os
import pickle
import sys
from collections.abc import Callable

import raftsim
from raftsim import Command, Config, Entry, Host, Members, Promise, RecordLog, Status

EXERCISE = os.environ.get("EXERCISE", "")
LARGE = (1 << 64) - 1


def fails(number: int, call: Callable[[], object]) -> None:
    try:
        call()
    except OSError as error:
        assert error.errno == number, error
    else:
        raise AssertionError(f"no {errno.errorcode[number]}")


def use_files(host: Host) -> None:
    name = 'dir/\u00e9 "\U0001f600"\\'
    host.mkdir("dir")
    file = host.open(name, "create", "exclusive")
    fails(errno.EEXIST, lambda: host.open(name, "create", "exclusive"))
    fails(errno.ENOENT, lambda: host.open("missing"))
    fails(errno.EBADF, lambda: os.fsync(file))
    host.lock(file)
    fails(errno.EAGAIN, lambda: host.lock(host.open(name)))
    host.pwrite(file, bytes(range(256)), 2)
    host.truncate(file, 257)
    host.allocate(file, 260)
    assert (host.size(file), host.pread(file, 5, 255)) == (260, b"\xfd\xfe\0\0\0")
    assert host.listdir("dir") == [name[4:]] and host.exists(name)
    host.rename(name, "moved")
    host.sync_directory("dir")
    host.link("moved", "dir/link")
    host.sync_directory_async("dir", 77)
    assert host.stat("dir/link") == host.stat(file) and host.stat(file)[1:] == (260, 2, False)
    assert host.stat("dir").is_directory and host.stat("dir").id != host.stat(file).id
    fails(errno.ENOENT, lambda: host.stat(name))
    host.unlink("dir/link")
    host.unlink("dir")
    assert host.listdir() == ["log", "moved"] and not host.exists(name)
    host.close(file)
    host.waits_for_results = True
    fails(errno.EBADF, lambda: host.pwrite(file, b"x", 0))


def use_file_objects(host: Host) -> None:
    for mode, line in ("w", "one\n"), ("a", "tw\u00f6\n"):
        with raftsim.open("text", mode) as text:
            text.write(line)
            text.flush()
            host.sync(text.fileno())
    assert list(raftsim.open("text")) == ["one\n", "tw\u00f6\n"]
    fails(errno.EEXIST, lambda: raftsim.open("text", "x"))
    large = bytes(range(251)) * 5000
    with raftsim.open("large", "w+b") as binary:
        binary.write(large)
        assert binary.seek(-3, os.SEEK_END) == len(large) - 3 and binary.read() == large[-3:]
        binary.truncate(len(large) - 1)
    assert raftsim.open("large", "rb").read() == large[:-1]


def use_record_log(host: Host) -> None:
    log, _ = RecordLog.open(host, "records")
    log.append(b"old")
    log.rewrite([b"one", b""])
    log.append(b"torn")
    file = host.open("records")
    host.pwrite(file, b"x", host.size(file) - 1)
    log, records = RecordLog.open(host, "records")
    assert records == [b"one", b""] and host.size(file) == 19
    log.append(b"next")
    log.sync_async(LARGE)


def retry_sync(host: Host) -> None:
    host.waits_for_results = True
    log, _ = RecordLog.open(host, "retried")
    log.append(b"one")
    fails(errno.EIO, lambda: log.sync_async(1))
    fails(errno.EIO, log.sync)
    assert not host.all_syncs_succeeded
    log, records = RecordLog.open(host, "retried")
    log.sync()
    print("repaired", records)


class Everything(raftsim.Node):
    declaration = raftsim.Declaration(level=3, capabilities=["membership", "reads", "transfers", "sessions"], command_max=100,
                                      variations=["tasks"] if EXERCISE == "tasks" else [],
                                      election_min_us=200_000, election_max_us=400_000, heartbeat_us=50_000,
                                      election_quorum={4: 3}, commit_quorum={4: 2})

    def __init__(self, host: Host, config: Config) -> None:
        super().__init__(host, config)
        self.term = 1 if config.id == 1 and host.exists("voted") else 0
        self.is_leader = False
        self.disk, records = RecordLog.open(host, "log")
        self.log: list[Entry] = [pickle.loads(record) for record in records]
        self.members = Members(config.voters)
        host.set_timer(5, 500)
        host.cancel_timer(5)
        host.set_timer(LARGE, 1000)

    def append(self, entry: Entry) -> None:
        self.log.append(entry)
        self.disk.append(pickle.dumps(entry))
        self.disk.sync()

    def timer(self, timer: int) -> None:
        host = self.host
        assert timer == LARGE and raftsim.current() is host
        if self.config.id != 1:
            return
        if EXERCISE == "files":
            use_files(host)
            use_file_objects(host)
            use_record_log(host)
        elif EXERCISE == "retry":
            retry_sync(host)
        elif EXERCISE == "clock":
            start = host.now_us()
            assert host.now_us() == start
            assert abs(host.wall() - host.now() - 1735689600) < 86400
            while host.now_us() < start + 50_000:
                pass
            print("waited")
        elif EXERCISE == "promise":
            host.send(2, b"", "vote", Promise("vote", term=7, candidate=1))
        elif EXERCISE == "exception":
            raise LookupError("first\nsecond")
        elif EXERCISE == "exit":
            sys.exit()
        elif EXERCISE == "tasks":
            print(host.schedule)
            host.set_timer(LARGE, 1_000_000)
        else:
            host.sync(host.open("voted", "create"))
            self.term, self.is_leader = 1, True

    def synced(self, token: int) -> None:
        self.host.log(f"synced {token}")

    def receive(self, sender: int, packet: bytes) -> None:
        pass

    def open_session(self, request: int) -> None:
        self.append(Entry(1))
        self.host.reply(request, "ok", len(self.log))

    def propose(self, request: int, command: bytes) -> None:
        header = Command.of(command)
        assert header.id == request and len(command) <= 100
        self.append(Entry(1, request))
        self.host.apply(len(self.log), command)
        self.host.reply(request)
        print(f"session {header.session} serial {header.serial}")

    def read(self, request: int) -> None:
        self.host.reply(request)

    def change(self, request: int, wanted: Members, is_joint: bool) -> None:
        self.members = Members(wanted.voters, learners=wanted.learners)
        self.append(Entry(1, members=self.members))
        print(f"change to {sorted(wanted.voters)} and {sorted(wanted.learners)}, joint {is_joint}")

    def transfer(self, request: int, target: int) -> None:
        print(f"transfer to {target}")
        self.host.reply(request, "refused")

    def stacks(self) -> str:
        return "task 1\nwaits for a lock"

    def status(self) -> Status:
        match = {2: 9} if EXERCISE == "match" and self.is_leader else None
        return Status("leader" if self.is_leader else "follower", self.term, vote=self.term or None, leader=1 if self.is_leader else None,
                      commit=len(self.log), last=len(self.log), members=self.members, match=match)

    def entry(self, index: int) -> Entry:
        return self.log[index - 1]


if __name__ == "__main__":
    raftsim.serve(Everything)

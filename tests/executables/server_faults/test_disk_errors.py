"""A server may exit over an error of its disk, but not continue without its consensus or its state."""

import re

import pytest

RESTARTED = "the server exits after an error of its disk, and will be restarted"
LOOP = "Server(int(sys.argv[1]), sys.argv[2], sys.argv[3:]).run()"
LOAD = '            with open("state") as file:\n                self.term, self.vote, self.log = json.load(file)\n'
# The process outlives an error, as it would if a thread of its own ran the consensus.
LINGERS = (LOOP, f"try:\n    {LOOP}\nexcept OSError:\n    time.sleep(1e6)")
CANNOT_RESTART = '            sys.exit("it cannot restart")\n'
FORGETS = (LOAD, f"            try:\n    {LOAD.replace(chr(10), chr(10) + '    ', 1)}            except OSError:\n                pass\n")


def write(sim, *statements):
    head = ["cluster 3", "set file-errors on", "set space-model linux"]
    (sim.work / "case.scn").write_text("\n".join([*head, *statements, "run 100ms", "liveness", ""]))


SETUP = ["elect n1", "put n1 k1 v1", "run 100ms"]
ERRORS = {
    "sync": [*SETUP, "disk n3 fail sync", "put n1 k1 v2"],
    "write": [*SETUP, "disk n1 fail write", "put n1 k1 v2"],
    "full disk": [*SETUP, "disk n3 full", "put n1 k1 v2"],
    "read at a restart": [*SETUP, "crash n3", "disk n3 fail read", "restart n3"],
    "first sync": ["disk n1 fail sync", "elect n1"],
}


@pytest.mark.parametrize("error", ERRORS)
def test_a_server_that_exits_is_restarted(sim, server, error):
    write(sim, *ERRORS[error])
    assert RESTARTED in sim.run(f"replay case.scn {server()} --trace").out


def test_a_server_that_lingers_is_a_stall(sim, server):
    write(sim, *ERRORS["sync"])
    assert "waiting for clients; n3" in sim.run(f"replay case.scn {server(LINGERS)}", 3).text


@pytest.mark.parametrize("ending, is_finding", [("os.abort()", False), ("os.kill(os.getpid(), 11)", True)])
def test_only_an_invalid_access_is_no_decision_to_stop(sim, server, ending, is_finding):
    write(sim, *ERRORS["sync"])
    text = sim.run(f"replay case.scn {server((LOOP, LINGERS[1].replace('time.sleep(1e6)', ending)))}", int(is_finding)).text
    assert ("SIGSEGV" in text) == is_finding


REQUEST = "        request = client.recv(1000).decode()\n"
ACCESS_LOG = REQUEST + """        try:
            with open("access.log", "a") as file:
                file.write(request)
        except OSError as error:
            self.error = error
            {handle}
        if request == "local k2":
            {end}
"""


@pytest.mark.parametrize("handle, wait, end, is_finding", [
    ("pass", ["run 3s"], "assert False, 'unrelated'", True),
    ("print(error, flush=True)", ["run 3s"], "sys.exit('unrelated')", True),
    ("pass", ["run 3s"], "raise self.error", False),
    ("pass", ["run 3s"], "sys.exit('the disk is full')", False),
    ("pass", ["run 1s"], "sys.exit('unrelated')", False),
    ("pass", ["run 10ms", "pause n2", "run 5s", "resume n2"], "sys.exit('unrelated')", False),
    ("print(error, flush=True); time.sleep(5); sys.exit('stopped')", ["run 6s"], "pass", False),
], ids=["late", "logged", "named", "own-words", "close", "paused", "slow-shutdown"])
def test_an_error_excuses_only_an_exit_that_names_it_or_follows_closely(sim, server, handle, wait, end, is_finding):
    node = server((REQUEST, ACCESS_LOG.format(handle=handle, end=end)))
    sim.shell("sed -i '/^operations/s/ leader//' sample/sample.server")  # Only the scenario's requests reach the access log.
    (sim.work / "case.scn").write_text("\n".join([
        "cluster 3", "set election-timeout 500ms..1s", "set file-errors on", "run 2s", "disk n2 fail write", "local-get n2 k1", *wait,
        *(["local-get n2 k2"] if end != "pass" else []), "run 100ms", ""]))
    out = sim.run(f"replay case.scn {node} --trace", int(is_finding)).out
    assert (RESTARTED not in out) == is_finding


def test_an_error_excuses_no_later_incarnation(sim, server):
    write(sim, *ERRORS["sync"])
    assert "it cannot restart" in sim.run(f"replay case.scn {server((LOAD, LOAD + CANNOT_RESTART))}", 1).text


def test_a_server_may_exit_when_it_sees_that_its_disk_is_full(sim, server):
    checks = ("    def save(self) -> None:\n", '    def save(self) -> None:\n        assert os.statvfs(".").f_bavail\n')
    write(sim, *ERRORS["full disk"])
    out = sim.run(f"replay case.scn {server(checks)} --trace").out
    assert RESTARTED in out and "AssertionError" in out


def test_the_error_of_a_read_is_kept_for_the_server(sim, server):
    node, client = server(), sim.work / "sample/client.py"
    client.write_text(client.read_text().replace('    ask(f"put', '    open("state").read()\n    ask(f"put'))
    write(sim, *SETUP, "disk n1 fail read", "put n1 k1 v2", "expect result n1 k1 ok within 1s")
    sim.run(f"replay case.scn {node}")


@pytest.mark.full
@pytest.mark.parametrize("transport", [[], ["tcp"]])
def test_a_campaign_finds_a_server_that_lingers(sim, server, transport):
    sim.search(f"{server(*transport, LINGERS)} --nodes 3 --profile disk-errors --set stall-limit=10", "progress/*", 2)


@pytest.mark.full
def test_a_campaign_finds_a_server_that_takes_an_unreadable_file_for_a_missing_one(sim, server):
    sim.search(f"{server(FORGETS)} --nodes 3 --profile disk-errors",
               "monotonic/* or log-retention/* or leader-completeness/*", 4)


# This server also reads in service. It outlives only an error of one call, in one situation.
READS = ("    def save(self) -> None:\n", """    def save(self) -> None:
        if hasattr(self, "deadline") and os.path.exists("state"):
            with open("state") as file:
                file.read()
""")
SITUATIONS = [(call, place) for call in ("write", "fsync", "read", "ENOSPC") for place in ("__init__", "run")]


def lingers_after(call, place):
    """The call is in the innermost line of server.py. The template's writes take effect in flush(), and its start reads in load()."""
    words = {"write": ("flush(", "open("), "fsync": ("fsync(",), "read": ("read(", "load(")}.get(call, ("",))
    return (LOOP, f"""try:
    {LOOP}
except OSError as error:
    import errno, traceback
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename == __file__]
    if (frames[1].name == {place!r} and error.errno == errno.{"ENOSPC" if call == "ENOSPC" else "EIO"}
            and any(word in frames[-1].line for word in {words!r})):
        time.sleep(1e6)
    raise""")


def test_a_seed_has_each_error_in_service_and_at_a_start(sim, server):
    names = (LOOP, f"""try:
    {LOOP}
except OSError as error:
    print("ends in", error.__traceback__.tb_next.tb_frame.f_code.co_name, flush=True)
    raise""")
    node = server(READS, names)
    out = sim.run(f"run {node} --nodes 3 --profile disk-errors --seed 1 --trace --export run.scn").out
    errors = re.findall(r"(?s)raftsim: (\w+)\(\) fails for [\w.]+: (Input|No space).*?ends in (\w+)", out)
    assert {(call if reason == "Input" else "full", place) for call, reason, place in errors[:8]} == {
        (call, place) for call in ("pwrite", "sync", "pread", "full") for place in ("__init__", "run")}
    events = re.compile(r"(?m)^.*(?:deliver|fails for).*")
    assert events.findall(sim.run(f"replay run.scn {node} --trace").out) == events.findall(out)


@pytest.mark.full
@pytest.mark.parametrize("call, place", SITUATIONS)
def test_any_seed_of_the_kind_finds_a_server_that_lingers_after_one_error(sim, server, call, place):
    node = server(READS, lingers_after(call, place))
    result = sim.json(f"run {node} --nodes 3 --profile disk-errors --seed 1 --set stall-limit=10 --no-shrink", 3)
    assert result.finding["check"] == "progress"


@pytest.mark.full
def test_30_default_seeds_find_a_server_that_lingers_after_a_failed_sync_at_its_start(sim, server):
    node = server(lingers_after("fsync", "__init__"))
    assert sim.json(f"run {node} --nodes 3 --seeds 1..30 --no-shrink", 3).finding["check"] == "progress"


def test_a_description_can_rule_the_errors_out(sim, server):
    node = server(LINGERS)
    assert "needs file-errors other than off" in sim.run(f"run {node} --profile disk-errors --set file-errors=off", 2).err
    sim.shell("sed -i '/^election-timeout/a requires = no-file-errors' sample/sample.server")
    assert "needs an executable that allows file errors" in sim.run(f"run {node} --profile disk-errors", 2).err
    assert "file-errors" in sim.json(f"run {node} --nodes 3 --seed 1 --profile crashy --steps 20").summary["faults_off"]

"""A decoder's mistakes are errors of the description, and its messages show in traces, scenarios and summaries."""

from pathlib import Path

import pytest

from support import ROOT

NODE = "--node sample/sample.server"
CAMPAIGN = f"run {NODE} --nodes 3 --seeds 1..2 --steps 30 --profile calm -j 1"
READ = "    kind, _sender, term, *arguments = await stream.read_json()\n"


@pytest.mark.parametrize("old, new, texts", [
    ("arguments[0])", "arguments[1])", ["decoder.py:20: yield Accepted", "IndexError", "in a datagram to port 7000: b'[\"appended\""]),
    ("arguments[0])", "None)", ["decoder.py:20: it yields Accepted(term=1, match_index=None)", "b'[\"appended\""]),
    ("entries, commit)", "[(1, None)], commit)", ["decoder.py:18: it yields Append(", "each entry must be a pair of its term and"]),
    ("yield VoteReply(term, is_granted=True)", "yield term", ["decoder.py:15: it yields 1: it is no message"]),
    (READ, READ + "    while True: yield VoteReply(term, False)\n", ["decoder.py:11: it yields more messages than it has got bytes"]),
    (READ, READ + "    while True: pass\n", ["decoder.py:11: while True: pass", "it hangs", "b'[\"ask_vote\""]),
    (READ, READ + "    raise SystemExit\n", ["decoder.py:11: raise SystemExit"]),
    ("from collections", "import no_such_module\nfrom collections",
     ["decoder.py:4: import no_such_module", "-m pip install no_such_module"]),
    ("async def decode(", "async def other(", ["decoder.py has no function decode()"]),
    ("async def decode(", "def decode(stream): return []\nasync def other(", ["must be an 'async def'"]),
    ("async def decode(", "async def decode((", ["SyntaxError", "decoder.py"]),
], ids=["exception", "field", "entry", "type", "flood", "hang", "exit", "module", "function", "not-async", "syntax"])
def test_a_mistake_names_its_line_and_the_bytes(sim, template, old, new, texts):
    template("decoder.py", old, new)
    result = sim.run(f"replay rivals.scn {NODE}", 2)
    assert "the decoder fails" in result.err and "violation" not in result.text
    assert not [text for text in texts if text not in result.err]


def test_a_decoder_that_disables_its_watchdog_and_hangs_is_an_error(sim, template):
    template("decoder.py", READ, READ + "    import signal, time; signal.setitimer(signal.ITIMER_REAL, 0); time.sleep(3600)\n")
    assert "hangs" in sim.run(f"replay rivals.scn {NODE}", 2).err


def test_a_decoder_changes_no_real_file(sim, template):
    Path("precious").touch()
    template("decoder.py", READ, READ + f"    import os, tempfile; tempfile.mkstemp(); os.remove('{sim.work}/precious')\n")
    assert f"Permission denied: '{sim.work}/precious" in sim.run(f"replay rivals.scn {NODE}", 2).err
    assert Path("precious").exists()


def test_writes_without_a_decoded_append_are_an_error(sim, template):
    template("decoder.py", 'kind == "append"', 'kind == "apend"')
    result = sim.run(CAMPAIGN, 2)
    assert "the decoder has found no append with entries, although writes succeed" in result.err
    assert 'with port 7000: ["append"' in result.err


@pytest.mark.parametrize("edits, text", [
    ([("decoder.py", 'kind == "append"', 'kind == "apend"')], "no append with entries"),
    ([("decoder.py", "entries, commit)", "entries, 0)")], "no commit index"),
    ([("decoder.py", 'kind == "vote"', 'kind == "voted"'), ("sample.server", "messages =", "voters = 1\nmessages =")], "no vote"),
], ids=["entries", "commits", "votes"])
def test_a_decoder_that_misses_all_of_a_kind_is_an_error_in_every_command(sim, template, edits, text):
    for edit in edits:
        template(*edit)
    ending = "liveness" if len(edits) > 1 else "run 300ms"  # Before that phase, the cluster might have a single voter.
    (sim.work / "puts.scn").write_text(f"cluster 3\nrun 2s\nput n1 k1 v1\nput n2 k2 v2\nput n3 k3 v3\nrun 10ms\n{ending}\n")
    assert f"the decoder has found {text}" in sim.run(f"replay puts.scn {NODE}", 2).err
    assert f"the decoder has found {text}" in sim.run(f"{CAMPAIGN} --format json >shard.json", 2).err
    assert f"the decoder has found {text}" in sim.run("merge shard.json", 2).err


def test_a_run_may_end_before_its_first_commit_is_announced(sim, template):
    template("server.py", '            self.propose("get nothing")', "            self.broadcast()")
    (sim.work / "put.scn").write_text("cluster 3\nelect n1\nput n1 k1 v1\nexpect result n1 k1 ok within 1s\n")
    sim.run(f"replay put.scn {NODE}")


def test_a_wrong_message_in_the_trial_run_points_to_the_decoder(sim, template):
    template("server.py", "os.fsync(file)", "pass")
    template("server.py", "os.fsync(directory)", "pass")
    text = sim.run(CAMPAIGN + " --no-shrink --check all,promise-durable", 1).text
    assert "(seed 0), so check the decoder, and then the server" in " ".join(text.split())


def test_a_finding_says_if_the_decoder_has_missed_a_kind_of_message(sim, template):
    template("decoder.py", 'kind == "appended"', 'kind == "accepted"')
    assert "the decoder has found no acceptance of an append in the whole run" in sim.run(f"replay failover.scn {NODE}", 3).out


@pytest.mark.parametrize("value, text", [("raft", "expected etcd, hashicorp-raft or a file NAME.py"), ("", "expected etcd"),
                                         ("absent.py", "cannot read absent.py: No such file")])
def test_the_key_must_name_a_decoder(sim, template, value, text):
    template("sample.server", "messages = decoder.py", f"messages = {value}")
    assert text in sim.run(CAMPAIGN, 2).err


def test_what_a_decoder_prints_is_discarded(sim, template):
    template("decoder.py", READ, READ + "    print('noise' * 100000)\n")
    assert "noise" not in sim.run(f"replay rivals.scn {NODE}").text


def test_the_summary_says_what_was_decoded_and_checked(sim, template):
    result = sim.run(CAMPAIGN)
    assert "decoded in a trial run: " in result.err and " vote-reply, " in result.err
    assert " elections" in result.out and "no follower installed a snapshot" in result.out
    assert "commits by a quorum, syncs before replies" in result.out
    template("sample.server", "messages =", "voters = 1\nrequires = no-power-loss\nmessages =")
    out = sim.run(CAMPAIGN).out
    assert " log matching\n" in out and "commits by a quorum (the description has the key voters)" in out
    assert "syncs before replies (the description rules out power losses)" in out


def test_a_merge_knows_that_its_shards_have_decoded_messages(sim, template):
    sim.run(f"{CAMPAIGN} --format json >shard.json")
    assert '"decodes_messages":true' in (sim.work / "shard.json").read_text()
    assert "commits by a quorum, syncs before replies" in sim.run("merge shard.json").out


def test_without_the_key_nothing_is_decoded(sim, template):
    template("sample.server", "messages = decoder.py\n", "")
    result = sim.run(CAMPAIGN)
    assert "decoded" not in result.text and " elections" not in result.out
    assert "not checked: election safety (no leader" in result.out and "(logs are hidden)" in result.out


def test_a_trace_shows_messages_and_roles(sim, template):
    out = sim.run(f"replay rivals.scn {NODE} --trace").out
    assert "deliver n1 -> n2 vote term 2 last 1/2" in out and "datagram port" not in out
    assert "n1 *L2" in out and "n3 *C2" in out


def test_a_scenario_names_packets_by_their_type(sim, template):
    template("sample.server", "local-get leader", "local-get")
    sim.run(f"replay typed_packets.scn {NODE}")


def test_the_built_in_decoders_yield_each_message_at_its_last_byte(sim):
    """Debian's packages install the libraries only for its own Python."""
    python = "python3" if sim.shell("python3 -c 'import msgpack, google.protobuf'", None).status == 0 else "/usr/bin/python3"
    decoders = Path(__file__).resolve().parents[3] / "sdk/server/decoders"
    assert "all connections are decoded" in sim.shell(f"{python} -B built_in_decoders.py '{decoders}'").out


@pytest.mark.parametrize("name, module, package", [("etcd", "google", "protobuf"), ("hashicorp-raft", "msgpack", "msgpack")])
def test_a_missing_library_is_named_with_its_package(sim, template, name, module, package):
    template("sample.server", "decoder.py", name)
    (sim.work / "sitecustomize.py").write_text(f"import sys\nsys.modules['{module}'] = None\n")
    err = sim.shell(f"PYTHONPATH=$PWD raftsim replay rivals.scn {NODE}", 2).err
    assert f"-m pip install {package}" in err and f"the package is python3-{package}" in err


def test_an_old_protobuf_is_told_from_a_missing_one(sim, template):
    template("sample.server", "decoder.py", "etcd")
    (sim.work / "google/protobuf").mkdir(parents=True)
    (sim.work / "google/__init__.py").touch()
    (sim.work / "google/protobuf/__init__.py").write_text("__version__ = '3.20.3'\n")
    err = sim.shell(f"PYTHONPATH=$PWD raftsim replay rivals.scn {NODE}", 2).err
    assert "it needs protobuf 4.21 or later" in err and "has 3.20.3" in err and "pip install" not in err


def test_reports_for_ci_show_why_the_decoder_has_failed(sim, template):
    template("decoder.py", READ, READ + "    raise ValueError('no such kind')\n")
    out = sim.shell(f"GITHUB_ACTIONS=true raftsim {CAMPAIGN} --junit results.xml", 2).out
    for report in (out[out.index("::error"):], (sim.work / "results.xml").read_text()):
        assert "the decoder fails: decoder.py:11: ValueError: no such kind" in report


def test_a_stream_names_its_nodes_and_keeps_state_for_one_run(sim, template):
    """Without faults, a candidate asks once in each term. The state of an earlier run would show some request twice."""
    template("decoder.py", READ, READ + """    assert _sender == f"n{stream.source}" and stream.target in {1, 2, 3} - {stream.source}
    if kind == "ask_vote":
        assert (stream.source, stream.target, term) not in stream.run
        stream.run[stream.source, stream.target, term] = True
    if kind == "vote":
        assert (stream.target, stream.source, term) in stream.run
""")
    sim.run(f"run {NODE} --nodes 3 --seeds 1..4 --steps 30 --profile calm -j 1")


GREETER = """        greeters = [socket.socket(), socket.create_server(("", 7443))]
        self.greeted = False
"""
GREETING = """            if self.leader == self.name and not self.greeted:
                self.greeted = True
                greeters[0].connect((self.peers[0], 7443))
                greeters[0].send(HELLO)
"""


@pytest.mark.parametrize("hello, failure, is_tls", [
    (r"\x16\x03\x01\x00\x02\x01\x00", "assert stream.port == 7000 or not await stream.read(7)", True),
    (r"\x03\x16\x03\x01\x00\x02\x01\x00", "return", True),
    (r"\x16\x03\x01\x00\x02\x02\x00", "assert stream.port == 7000 or not await stream.read(7)", False),
    (r"\x16\x03\x01\x00\x02\x01\x00", "stream.run[stream.port] = 1; assert len(stream.run) == 1 or stream.port == 7443", False),
], ids=["exception", "no-entries", "no-hello", "other-stream"])
def test_a_failure_names_tls_if_that_is_its_reason(sim, template, hello, failure, is_tls):
    template("server.py", "        while True:\n", GREETER + "        while True:\n" + GREETING.replace("HELLO", f"b'{hello}'"))
    template("decoder.py", READ, f"    assert stream.target != stream.source\n    {failure}\n" + READ)
    err = sim.run(f"run {NODE} --nodes 3 --seed 1 --steps 100 --profile calm", 2).err
    assert ("cannot decode the TLS on port 7443" in err) == is_tls


def test_the_guide_decodes_frames_that_arrive_in_pieces(sim):
    guide = (ROOT / "docs/guide/servers.md").read_text()
    (sim.work / "framed.py").write_text("from __future__ import annotations\nimport json\nfrom raftsim_messages import *\n" +
                                        guide.split("```python\n")[1].split("```")[0] + """
frame = b'["vote", "n1", 7]'
stream = Stream(7000, True, {})
step = decode(stream).asend(None)
for byte in len(frame).to_bytes(4, "big") + frame:
    step.send(None)
    stream.unread.append(byte)
try:
    step.send(None)
except StopIteration as end:
    print(end.value)
""")
    assert "VoteReply(term=7, is_granted=True" in sim.shell("PYTHONPATH=$ROOT/sdk/server/decoders python3 -B framed.py").out

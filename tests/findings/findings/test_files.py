"""The files and the command of a finding."""

import pytest

SUSPECT = "suspect promise-durable"
RUN = "run --node mutant:P01 --check all,promise-durable"  # A named rule needs no search for its harm.


@pytest.fixture
def seed(sim):
    return sim.search("--node mutant:P01", lambda finding: finding.get("check") == "promise-durable", mean=4)["seed"]


def reproduce(sim, arguments, options=""):
    """Runs raftsim, and then the command that it prints. That goes through a file, because it need not be UTF-8."""
    status = 3 if arguments.startswith("replay") else 1  # A saved run names no rule.
    sim.run(f"{arguments} >printed.txt", status)
    assert SUSPECT in sim.shell(f"""sh -c "$(sed -n 's/^  reproduce: //p' printed.txt) {options}" """, status).out


def test_a_finding_has_a_saved_run_and_a_report(sim, seed):
    out = sim.run(f"{RUN} --seed {seed} --out found", 1).out
    stem = f"found/P01-seed-{seed}-promise-durable"
    assert SUSPECT in out
    assert f"report:    {stem}.html" in out
    assert SUSPECT in (sim.work / f"{stem}.html").read_text()
    reproduce(sim, f"replay {stem}.run")


def test_the_printed_command_saves_the_same_run(sim, seed):
    reproduce(sim, f"{RUN} --seeds {seed}..{seed + 50} --out found", "--out again")
    [saved] = sim.work.glob("found/*.run")
    assert (sim.work / "again" / saved.name).read_bytes() == saved.read_bytes()


def test_a_failed_campaign_prints_its_coverage_only_on_request(sim):
    assert "coverage points" not in sim.run(f"{RUN} --seeds 1..50", 1).out
    assert "election won" in sim.run(f"{RUN} --seeds 1..50 --coverage", 1).out


def test_a_saved_run_replaces_only_a_file_of_the_same_run(sim):
    """The finding comes so early that it is the same with either number of steps."""
    seed = sim.search("--node mutant:P01 --steps 900", lambda f: f.get("check") == "promise-durable" and f["step"] < 500, mean=2)["seed"]
    for options in ("--steps 900", "--steps 999", "--steps 900 --check -progress", "--steps 900", "--steps 999"):
        sim.run(f"{RUN} --seed {seed} {options} --out names", 1)
    stem = f"P01-seed-{seed}-promise-durable"
    assert {path.stem for path in sim.work.glob("names/*.run")} == {stem, f"{stem}-2", f"{stem}-3"}
    assert not list(sim.work.glob("names/**/*.tmp"))


def test_the_directory_need_not_be_utf_8_or_one_word(sim, seed):
    directory = r"$'odd \377\'$(x)'"
    assert len(sim.run(f"{RUN} --seed {seed} --out {directory} --format json | tee out.json", 1).findings) == 1
    assert (sim.work / "out.json").read_text(encoding="utf-8", errors="strict")
    reproduce(sim, f"replay {directory}/*.run")


def test_a_printed_path_does_not_look_like_an_option(sim, seed):
    assert "scenario:  ./-found/" in sim.run(f"{RUN} --seed {seed} --out -found", 1).out

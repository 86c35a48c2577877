import shutil

import pytest

COMPILE_NAIVE = '${CC:-cc} -c -fPIC -O1 -w -I"$ROOT/include" "$ROOT/sim/node/catalog/node_naive.c" -o naive.o'


def needs(tool):
    return pytest.mark.skipif(not shutil.which(tool), reason=f"{tool} is not installed")


def assert_behaves_like_naive(sim, library, seeds):
    for profile in ("calm", "lossy", "split", "crashy", "swarm"):
        campaign = f"run --profile {profile} --seeds 1..{seeds} --nodes 3..7"
        assert sim.json(f"{campaign} --node {library}").summary["digest"] == sim.json(f"{campaign} --node naive").summary["digest"]


@pytest.mark.parametrize("header", ["node.h", "disk.h", "blocking.h"])
@pytest.mark.parametrize("compiler", ["${CC:-cc} -xc -std=c11", pytest.param("c++ -xc++ -std=c++17", marks=needs("c++"))])
def test_a_header_compiles_alone(sim, compiler, header):
    sim.shell(f'echo "#include <raftsim/{header}>" | {compiler} -Wall -Wextra -Wpedantic -Werror -I"$ROOT/include" -fsyntax-only -')


def test_the_installed_headers_suffice_for_the_naive_node(sim):
    sim.shell('${CC:-cc} -xc -fsyntax-only -I"$ROOT/include" - <"$ROOT/sim/node/catalog/node_naive.c"')


@pytest.mark.parametrize("node, seeds", [("naive", 30), ("threads", 5)])
def test_a_library_in_c_gives_the_digests_of_the_built_in_node(sim, node, seeds):
    assert_behaves_like_naive(sim, f"./{node}.so", seeds)


@pytest.mark.parametrize("build", [
    pytest.param('c++ -shared -fPIC -I"$ROOT/include" forward.cpp naive.o', marks=needs("c++"), id="cpp"),
    pytest.param("rustc -C link-arg=naive.o forward.rs", marks=needs("rustc"), id="rust"),
])
def test_a_library_in_another_language_gives_the_same_digests(sim, build):
    sim.shell(f"{COMPILE_NAIVE} && {build} -o forward.so")
    assert_behaves_like_naive(sim, "./forward.so", 100)


def test_the_name_of_a_library_needs_no_directory(sim):
    sim.build("naive", "libnaive.so")
    assert "node libnaive.so" in sim.run("run --node libnaive.so --seeds 1..20 -j 2").text


def test_each_node_of_a_mixed_cluster_has_its_own_log_limit(sim):
    sim.build("short_log")
    assert sim.json("replay short_log.scn --seeds 1..50").records("scenario")[0]["seeds"] == 50

"""Retries are no storm while a fault blocks a link, and an endless exchange is one even then."""

import pytest

RUN = "    def run(self) -> None:\n"
# Like the waiting requests of a busy client library, it dials its peers at a fixed rate while it knows no leader.
DIALS = (RUN, f"""    def dial(self) -> None:
        while True:
            time.sleep(0.2 if self.leader else 0.002)
            for address in [] if self.leader else self.addresses.values():
                with socket.socket() as probe:
                    probe.setblocking(False)
                    probe.connect_ex((address[0], 9))

{RUN}        __import__("_thread").start_new_thread(self.dial, ())
""")
# Followers accept nothing after the first write, and the leader answers each reply with another append.
REFUSES = ("if first > len(self.log) or", "if self.values or first > len(self.log) or")
ECHOES = ("if previous != self.next[peer] < len(self.log):", "if self.next[peer] < len(self.log):")


def test_a_delayed_packet_causes_no_storm(sim, server):
    sim.run(f"replay delayed.scn {server('tcp', DIALS)}")


@pytest.mark.full
def test_a_silent_connection_causes_no_storm(sim, server):
    sim.run(f"replay silent.scn {server('tcp', DIALS, ('0.15, 2000', '0.15, 12000'))}")


def test_a_storm_is_found_in_spite_of_both_faults(sim, server):
    text = sim.run(f"replay storm.scn {server('tcp', REFUSES, ECHOES)}", 3).text
    assert "message storm" in text and "network was full" not in text


def test_a_stall_names_the_packets_that_a_full_network_has_dropped(sim, server):
    doubles = (ECHOES[0], "for _ in range(2):")
    assert "the simulated network was full, and has dropped" in sim.run(f"replay storm.scn {server(REFUSES, doubles)}", 3).text

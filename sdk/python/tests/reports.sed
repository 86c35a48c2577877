# Raises the template to level 3, with next indexes and recovery. The variable FLAW selects a bug; see sdk/tests/lib.sh.
s/^import pickle/import os\n&/
s/^TIMER = /FLAW = os.environ["FLAW"]\n&/
s/level=2, capabilities=\[/level=3, capabilities=["next_indexes", "recovery", /
s/(role=self\.role, /&match=self.match, next=self.next, is_recovering=FLAW == "recovery", /
s/^            self\.advance_commit()/&\n            if FLAW == "next":\n                self.next[peer] = index\n                return/
/= "follower", sender$/{n;s/self\.reset_election_timer()/if FLAW != "timer":\n                &/}

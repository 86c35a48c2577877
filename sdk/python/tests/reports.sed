# Raises the template to level 3, with next indexes and recovery. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^import pickle/import os\n&/
s/^TIMER = /VARIANT = os.environ["VARIANT"]\n&/
s/level=2, capabilities=\[/level=3, capabilities=["next_indexes", "recovery", /
s/(role=self\.role, /&match=self.match, next=self.next, is_recovering=VARIANT == "recovering", /
s/^            self\.advance_commit()/&\n            if VARIANT == "next":\n                self.next[peer] = index\n                return/
/= "follower", sender$/{n;s/self\.reset_election_timer()/if VARIANT != "timer":\n                &/}

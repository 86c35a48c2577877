# Raises the template to level 3, with next indexes, recovery and options. The variable VARIANT selects a variant; see sdk/tests/lib.sh.
s/^import pickle/import os\n&/
s/^TIMER = /VARIANT = os.environ["VARIANT"]\n&/
s/level=2, capabilities=\[/level=3, capabilities=["next_indexes", "recovery", /
s/(role=self\.role, /&match=self.match, next=self.next, is_recovering=VARIANT == "recovering", /
s/^            self\.advance_commit()/&\n            if VARIANT == "next":\n                self.next[peer] = index\n                return/
/= "follower", sender$/{n;s/self\.reset_election_timer()/if VARIANT != "timer":\n                &/}
s/level=3, /&options={"first": (7, 8), "limit": (0, 64, 4294967295)}, /
s/^        super()\.__init__(host, config)/&\n        host.log(f"options {host.option('first')} {host.option('other' if VARIANT == 'option' else 'limit')}")/

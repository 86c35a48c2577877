# Starts the log of the template at 2^52, and adds the events disconnected and shutdown; see sdk/tests/lib.sh.
s/capabilities=\[/first_index=1 << 52, &"disconnects", "shutdowns", /
s/self\.base, self\.snapshot = 0, /self.base, self.snapshot = (1 << 52) - 1, /
s/if self\.base > 0:/if self.base >= 1 << 52:/
s/^    def last(/    def disconnected_from(self, peer):\n        self.host.log(f"has lost n{peer}")\n\
    def begin_shutdown(self):\n        raise SystemExit\n\n&/

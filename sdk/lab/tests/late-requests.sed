# Correct: a request may wait for the lock, and then leaves with the term in which it was built.
s/^\t\tvar reply Packet$/\t\trf.step(func(*node) {})\n&/

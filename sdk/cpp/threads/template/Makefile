CXXFLAGS ?= -O2 -g -Wall -Wextra
# Without these flags, the node uses the shared libstdc++, and gives the same runs more slowly.
LDFLAGS ?= -static-libstdc++ -Wl,--gc-sections

# With this flag, raftsim can preempt a thread between basic blocks, and not only where it locks or waits.
PREEMPTION ?= -fsanitize-coverage=trace-pc

libnode.so: node.cpp journal.hpp $(wildcard include/raftsim/*)
	$(CXX) -std=c++23 -shared -fPIC -pthread -Iinclude $(PREEMPTION) $(CPPFLAGS) $(CXXFLAGS) node.cpp $(LDFLAGS) -o $@

test: libnode.so
	./raftsim-test ./libnode.so
	"$${RAFTSIM:-raftsim}" check-node ./libnode.so $(addprefix --known=,$(wildcard known.txt))

clean:
	rm -rf libnode.so raftsim-out

.PHONY: test clean

CXXFLAGS ?= -O2 -g -Wall -Wextra
# Without these flags, the node uses the shared libstdc++, and gives the same runs more slowly.
LDFLAGS ?= -static-libstdc++ -Wl,--gc-sections

libnode.so: node.cpp journal.hpp $(wildcard include/raftsim/*)
	$(CXX) -std=c++17 -shared -fPIC -pthread -Iinclude $(CPPFLAGS) $(CXXFLAGS) node.cpp $(LDFLAGS) -o $@

test: libnode.so
	./raftsim-test ./libnode.so

clean:
	rm -rf libnode.so raftsim-out

.PHONY: test clean

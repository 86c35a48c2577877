CXXFLAGS ?= -O2 -g -Wall -Wextra

libnode.so: node.cpp $(wildcard include/raftsim/*)
	$(CXX) -std=c++23 -shared -fPIC -fvisibility=hidden -Iinclude $(CPPFLAGS) $(CXXFLAGS) node.cpp $(LDFLAGS) -ldl -o $@

test: libnode.so
	./raftsim-test ./libnode.so
	"$${RAFTSIM:-raftsim}" check-node ./libnode.so $(addprefix --known=,$(wildcard known.txt))

clean:
	rm -rf libnode.so raftsim-out

.PHONY: test clean

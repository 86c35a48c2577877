CFLAGS ?= -O2 -g -Wall -Wextra

libnode.so: node.c $(wildcard include/raftsim/*.h)
	$(CC) -std=c23 -shared -fPIC -fvisibility=hidden -Iinclude $(CPPFLAGS) $(CFLAGS) node.c $(LDFLAGS) -o $@

test: libnode.so
	./raftsim-test ./libnode.so
	"$${RAFTSIM:-raftsim}" check-node ./libnode.so $(addprefix --known=,$(wildcard known.txt))

clean:
	rm -rf libnode.so raftsim-out

.PHONY: test clean

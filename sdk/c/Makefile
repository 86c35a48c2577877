# `make install PREFIX=DIRECTORY` installs the headers and the test helper. There is nothing to build.
PREFIX ?= /usr/local

all:

install:
	install -D -m 644 -t "$(DESTDIR)$(PREFIX)/include/raftsim" ../../include/raftsim/host.h include/raftsim/*.h
	install -D -t "$(DESTDIR)$(PREFIX)/bin" raftsim-test

.PHONY: all install

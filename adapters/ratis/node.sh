#!/bin/sh
# The program for `raftsim run --node`; build.sh puts its code into a directory beside it.
#
# All nodes share the static fields of Protocol Buffers, Guava, the generated messages, and a class that fills a megabyte with zeros.
# Otherwise each start would initialize them again.
cd "$(realpath "$0").d" || exit
shared=org.apache.ratis.thirdparty,org.apache.ratis.proto
shared=$shared,org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream
exec sdk/threads/java.sh "-Draftsim.shared=$shared" -cp 'checkout:*' adapter.Server

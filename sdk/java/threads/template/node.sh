#!/bin/sh
# The program for `raftsim run --node ./node.sh`. threads/java.sh stands for the command java and takes its options.
#
# raftsim.shared lists the packages and classes whose static fields all nodes may share, such as com.google.protobuf.
here=$(dirname "$0")
exec "$here/threads/java.sh" -Draftsim.shared= -cp "$here/target/classes:$(cat "$here/target/class-path" 2>/dev/null)" sample.Adapter

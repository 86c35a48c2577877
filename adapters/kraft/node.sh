#!/bin/sh
# The program for `raftsim run --node`; build.sh puts its code into a directory beside it. Only build.sh passes an argument, which is
# an option of the JVM.
#
# The JVM would omit the stack trace of a frequent exception, and with it the identity of a finding. One compiler and one
# collector thread suit a short-lived process that runs beside other workers. Compiled code of the immutable sets could keep the
# iteration order that SetOrder.java replaces.
cd "$(realpath "$0").d" || exit
[ $# -gt 0 ] || set -- -XX:SharedArchiveFile=classes.jsa
exec java -ea -XX:-OmitStackTraceInFastThrow -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx512m \
    -XX:CompileCommand=quiet -XX:CompileCommand=exclude,java.util.ImmutableCollections\$Set\*::\* \
    -Xlog:disable "$@" -cp "$(printf '%s:' *.jar | sed 's/:$//')" adapter.Server

#!/bin/sh
# The program for `raftsim run --node ./node.sh`. Add the JAR files of your library to the class path.
#
# The JVM would omit the stack trace of a frequent exception, and with it the identity of a finding. One compiler and one
# collector thread suit a short-lived process that runs beside other workers.
exec java -ea -XX:-OmitStackTraceInFastThrow -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m \
    -cp "$(dirname "$0")/target/classes" sample.Raft

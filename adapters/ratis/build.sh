#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - compiles the adapter with Maven. OUTPUT is a script that starts the JVM with the
# classes and libraries in OUTPUT.d.
# output: program
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
# shellcheck source=adapters/scripts/threaded_java_lib.sh
. "$here/../scripts/threaded_java_lib.sh"
require_full_version
case $version in
[0-2].* | 3.[01].*) unsupported "Ratis $version is not supported: the adapter needs 3.2 or later" ;;
esac

copy_project sdk/java/src
take_classes ratis-proto ratis-common ratis-client ratis-server-api ratis-server
maven_build org.apache.ratis

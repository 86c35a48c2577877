#!/bin/sh
# docs_job_cargo_maven.sh RAFTSIM - the guide's job for pull requests works with Cargo and Maven.
# suite: full
# shellcheck source=tests/docs/lib.sh
. "$(dirname "$0")/lib.sh"
require git cargo mvn
unset CARGO_TARGET_DIR
export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1"

use_table rust
judges_project rust
use_table java
judges_project java
finish

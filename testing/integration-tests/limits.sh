#!/usr/bin/env bash
# A manual test of the memory limits: creates one kind of object on a node with a 256 MB heap until it is rejected, then checks that
# the node still serves, before and after kill -9. Prints the estimated heap beside the measured one.
#
#   testing/integration-tests/limits.sh                   every flood on a node of its own, then all kinds together (minutes)
#   testing/integration-tests/limits.sh acls groups       these floods; their names are in Flood.java
#   testing/integration-tests/limits.sh topics+members    both on one node
#   testing/integration-tests/limits.sh together          all kinds on one node
#
# Exits with 0 on success. For another heap size: IT_OPTS=-Dit.heap=1g.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
case ${1:-} in
  -*)
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
    exit 2
    ;;
esac
../../.ci/build.sh
java=$(../../chronik --java-home)/bin/java
# shellcheck disable=SC2086
exec "$java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 ${IT_OPTS:-} \
  -cp "target/test-classes:$(cat target/test.classpath)" io.chronik.it.limits.LimitsCommand "$@"

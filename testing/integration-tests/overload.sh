#!/usr/bin/env bash
# Runs three nodes under produce and consume load, beside busy processes that starve them. Run it manually, on an
# otherwise idle machine with two cores.
#
#   testing/integration-tests/overload.sh SECONDS [BUSY-PROCESSES]     the default is 40 busy processes
#
# Prints how many connections the nodes closed and how many leaders changed, and exits with 0 if there were none.
# Extra JVM options: IT_OPTS="-Dit.keep=1" keeps the nodes' logs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if ! [[ ${1:-} =~ ^[0-9]+$ && ${2:-40} =~ ^[0-9]+$ ]]; then
  sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
  exit 2
fi
../../.ci/build.sh
java=$(../../chronik --java-home)/bin/java
# shellcheck disable=SC2086
exec "$java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow "-Dit.chronik=$PWD/../../packaging/target/program/usr/lib/chronik/bin/chronik" ${IT_OPTS:-} \
  -cp "${OVERLOAD_CLASSPATH:-target/test-classes:$(cat target/test.classpath)}" \
  io.chronik.it.cluster.OverloadCommand "$1" "${2:-40}"

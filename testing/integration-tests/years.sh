#!/usr/bin/env bash
# Takes a secured three-node cluster with every feature in use through two years of a shifted clock, with an upgrade,
# restarts and absences (docs/contributing/two-years.md).
#
#   testing/integration-tests/years.sh [ROUNDS]     each round has every event once; the default is 1
#
# It needs Linux and a C compiler. A failure keeps the nodes' files, and IT_OPTS="-Dit.seed=7" repeats its calendar.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if ! [[ ${1:-1} =~ ^[1-9][0-9]{0,5}$ ]]; then
  sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' years.sh
  exit 2
fi
old=$(./release.sh e0a2483)
../../.ci/build.sh
JAVA_HOME=$(../../chronik --java-home)
export JAVA_HOME CHRONIK_CLASS_ARCHIVE=off

clock=$(mktemp -d)
trap 'rm -rf "$clock"' EXIT
cc -std=gnu23 -O2 -Wall -shared -fPIC -o "$clock/clock.so" src/test/resources/clock.c -ldl
truncate -s 1M "$clock/clock.so.steps"

# shellcheck disable=SC2086 # IT_OPTS has several options.
LD_PRELOAD=$clock/clock.so CLOCK_WALL_ONLY=1 "$JAVA_HOME/bin/java" -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${IT_OPTS:-} \
  -cp "target/test-classes:$(cat target/test.classpath)" io.chronik.it.years.TwoYearsCommand "$old" "${1:-1}"

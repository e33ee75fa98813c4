#!/usr/bin/env bash
# Takes a secured three-node cluster of an earlier release to this build, back, and forward again under load, checks that
# nothing is lost, and finalizes the upgrade.
#
#   testing/integration-tests/upgrade.sh [COMMIT]     the default is af6ff0d, which is release 0.1
#
# The first run builds COMMIT from git into ${CHRONIK_CACHE:-~/.cache/chronik}. IT_OPTS="-Dit.keep=1" keeps the nodes' logs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
old=$(./release.sh "${1:-af6ff0d}")
../../.ci/build.sh
JAVA_HOME=$(../../chronik --java-home)
export JAVA_HOME CHRONIK_CLASS_ARCHIVE=off

# shellcheck disable=SC2086 # IT_OPTS has several options.
"$JAVA_HOME/bin/java" -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow ${IT_OPTS:-} -cp "${UPGRADE_CLASSPATH:-target/test-classes:$(cat target/test.classpath)}" \
  io.chronik.it.released.RollingUpgradeCommand "$old"

#!/usr/bin/env bash
# ./chronik bench: builds the benchmark if its sources have changed, fetches Apache Kafka from Maven Central once,
# and runs the benchmark. See `./chronik bench --help`.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
home=$PWD
JAVA_HOME=$(./chronik --java-home)
# Every distribution runs on this Java, even one that brings its own.
export JAVA_HOME CHRONIK_JAVA_HOME=$JAVA_HOME
built=.cache/bench/built
mkdir -p .cache/bench
distribution() { find apps/cli/target -maxdepth 2 -path 'apps/cli/target/chronik-*/chronik-*' -print -quit 2>/dev/null; }
if [ ! -f "$built" ] || [ ! -f testing/bench/target/bench.classpath ] || [ -z "$(distribution)" ] ||
  [ -n "$(find chronik conf pom.xml ./*/*/pom.xml ./*/*/src/main -newer "$built" -print -quit)" ]; then
  echo "bench: building ..." >&2
  touch "$built.new"
  # The cli module is included because the benchmark measures the distribution.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" "$(./chronik --maven)" -B -ntp \
    -DskipTests -Dspotless.check.skip=true -pl :chronik-bench,:chronik-cli -am package >.cache/bench/build.log 2>&1 || {
    grep -E '^\[ERROR\]|^\[WARNING\].*\.java' .cache/bench/build.log | head -n 30 >&2
    echo "bench: the build failed; the full output is in .cache/bench/build.log" >&2
    exit 1
  }
  mv "$built.new" "$built"
fi

peers=${CHRONIK_CACHE:-$HOME/.cache/chronik}

# fetch DIRECTORY NAME: writes the class path of testing/bench/DIRECTORY/pom.xml to $peers/DIRECTORY-peer/classpath.
fetch() {
  local pom=testing/bench/$1/pom.xml peer=$peers/$1-peer
  mkdir -p "$peer"
  if cmp -s "$pom" "$peer/pom.xml" && [ -s "$peer/classpath" ]; then return; fi
  echo "bench: fetching $2 from Maven Central ..." >&2
  "$(./chronik --maven)" -q -B -f "$pom" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
    -Dmdep.outputFile="$peer/classpath" >"$peer/install.log" 2>&1 || { cat "$peer/install.log" >&2; exit 1; }
  cp "$pom" "$peer/"
}
fetch kafka "Apache Kafka"
if [ "${1:-}" = compare ]; then
  fetch mirrormaker "MirrorMaker 2"
  testing/integration-tests/clients/python/install.sh ||
    echo "bench: warning: confluent-kafka could not be installed, so the cases app-librdkafka-* will fail" >&2
fi

# The clients' heap is touched before anything is measured: the first use of a page is expensive on a virtual machine.
heap=(-Xmx2g)
case ${1:-} in
  compare | quick | guard | run) heap=(-Xms2g -Xmx2g -XX:+AlwaysPreTouch) ;;
esac

exec "$JAVA_HOME/bin/java" "${heap[@]}" -XX:+UseParallelGC --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow \
  -Dlogback.configurationFile=logback.xml -Dbench.home="$home" -Dbench.commit="$(git rev-parse --short HEAD 2>/dev/null || echo unknown)" \
  -Dbench.distribution="$home/$(distribution)" -Dbench.kafka.classpath="$peers/kafka-peer/classpath" \
  -Dbench.mirrormaker.classpath="$peers/mirrormaker-peer/classpath" -Dbench.python="$peers/python/venv/bin/python" \
  -cp "testing/bench/target/classes:$(cat testing/bench/target/bench.classpath)" io.chronik.bench.Bench "$@"

#!/usr/bin/env bash
# apps/junit/compare.sh [RUNS [MAVEN-OPTION...]] times the sample's ReceiptsTest with @EmbeddedKafka and with
# @EmbeddedChronik, in copies outside the checkout, on the Java of `mvn`. Install chronik-junit first (docs/testing.md).
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for broker in kafka chronik; do
  mkdir "$work/$broker"
  cp -r "$(dirname "${BASH_SOURCE[0]}")"/sample/{pom.xml,src} "$work/$broker"
  rm "$work/$broker/src/test/java/example/LifecyclesTest.java"
done
sed -i '/chronik-junit/d' "$work/kafka/pom.xml"
sed -i 's/io.chronik.junit/org.springframework.kafka.test.context/; s/EmbeddedChronik/EmbeddedKafka/' \
  "$work/kafka/src/test/java/example/ReceiptsTest.java"

for _ in $(seq "${1:-3}"); do
  for broker in kafka chronik; do
    mvn -B -ntp -f "$work/$broker" "${@:2}" test >"$work/log" 2>&1 || { tail -n 50 "$work/log" && exit 1; }
    echo "$broker: $(grep -o 'Tests run.*Time elapsed: [0-9.]* s' "$work/log"), $(grep -o 'Total time.*' "$work/log")"
  done
done

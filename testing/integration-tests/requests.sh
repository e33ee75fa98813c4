#!/usr/bin/env bash
# A manual fuzz test: starts a node and sends it valid and nearly valid requests of every API and version that it serves.
#
#   testing/integration-tests/requests.sh run 10000000 [SEED]     sends that many; the node must respond to each, not leak, and restart
#   testing/integration-tests/requests.sh replay C:SEED...        replays the requests that a failure printed
#   testing/integration-tests/requests.sh compare PORT 20000 [SEED]  the same requests to the real Kafka on 127.0.0.1:PORT, with
#                                                         group.min.session.timeout.ms=50 and group.initial.rebalance.delay.ms=0:
#                                                         lists the error codes and other fields that differ
#   testing/integration-tests/requests.sh record [SCRIPT...]      starts a Kafka and records its full responses to the scenarios in
#                                                         src/test/resources/io/chronik/it/responses, which ResponsesTest replays
#
# Exits with 0 on success. Extra JVM options: IT_OPTS="-Dit.keep=1".
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
case ${1:-} in
  run | replay | compare | record) ;;
  *)
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
    exit 2
    ;;
esac
../../.ci/build.sh
# shellcheck source=testing/integration-tests/kafka.sh
source ./kafka.sh
classpath=target/test-classes:$(cat target/test.classpath)

record() {
  local scripts=src/test/resources/io/chronik/it/responses port=${KAFKA_PORT:-19492} settings
  mapfile -t settings < <(grep -v '^#' "$scripts/broker.properties")
  start_kafka "$port" "${settings[@]}" \
    "listeners=PLAINTEXT://127.0.0.1:$port,CONTROLLER://127.0.0.1:$((port + 1)),SASL_PLAINTEXT://127.0.0.1:$((port + 2))" \
    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
  # shellcheck disable=SC2086
  "$java" -Xmx512m --enable-native-access=ALL-UNNAMED ${IT_OPTS:-} -cp "$classpath" io.chronik.it.responses.RecordCommand \
    "$port" "$((port + 2))" "$scripts" "$@"
}

if [ "$1" = record ]; then
  record "${@:2}"
  exit
fi
# shellcheck disable=SC2086
exec "$java" -Xmx1g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${IT_OPTS:-} \
  -cp "$classpath" io.chronik.it.requests.RequestsCommand "$@"

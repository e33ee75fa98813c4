#!/usr/bin/env bash
# Records how Apache Kafka responds to clients that lack a permission: every version of every API, without each
# permission in turn.
#
#   testing/integration-tests/authorization.sh record   writes src/test/resources/io/chronik/it/authorization/kafka.tsv,
#                                               which AuthorizationTest compares a node's responses with
set -euo pipefail
if [ "${1:-}" != record ]; then
  sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
  exit 2
fi
cd "$(dirname "${BASH_SOURCE[0]}")"
../../.ci/build.sh
# shellcheck source=testing/integration-tests/kafka.sh
source ./kafka.sh

port=${KAFKA_PORT:-19392}
start_kafka "$port" authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer \
  allow.everyone.if.no.acl.found=true group.consumer.session.timeout.ms=600000 \
  group.consumer.max.session.timeout.ms=600000
"$java" -Xmx512m -cp "target/test-classes:$(cat target/test.classpath)" \
  io.chronik.it.authorization.RecordKafkaCommand "$port" src/test/resources/io/chronik/it/authorization/kafka.tsv

#!/usr/bin/env bash
# What Apache Kafka tells clients that lack a right: each API at each version, without each right in turn. Kafka comes from
# Maven Central (bench/kafka/pom.xml), runs on loopback with its StandardAuthorizer, and is stopped at the end.
# Maven must have built the module before (`mvn verify` or ./check).
#
#   integration-tests/authorization.sh record            writes src/test/resources/io/chronik/it/authorization/kafka.tsv, which RightsTest reads
#   integration-tests/authorization.sh kafka PORT DIR [key=value...]   runs a Kafka in the foreground, its data in DIR
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

java=$(../chronik --java-home)/bin/java
peer=${CHRONIK_CACHE:-$HOME/.cache/chronik}/kafka-peer

fetch() {
  mkdir -p "$peer"
  if cmp -s ../bench/kafka/pom.xml "$peer/pom.xml" && [ -s "$peer/classpath" ]; then return; fi
  echo "rights: fetching Apache Kafka from Maven Central ..." >&2
  mvn -q -B -f ../bench/kafka/pom.xml org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
    -Dmdep.outputFile="$peer/classpath" >"$peer/install.log" 2>&1 || { cat "$peer/install.log" >&2; exit 1; }
  cp ../bench/kafka/pom.xml "$peer/"
}

kafka() {
  local port=$1 dir=$2
  shift 2
  mkdir -p "$dir"
  {
    cat <<PROPERTIES
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:$((port + 1))
listeners=PLAINTEXT://127.0.0.1:$port,CONTROLLER://127.0.0.1:$((port + 1))
controller.listener.names=CONTROLLER
log.dirs=$dir/data
offsets.topic.replication.factor=1
offsets.topic.num.partitions=4
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=4
group.initial.rebalance.delay.ms=0
PROPERTIES
    printf '%s\n' "$@"
  } >"$dir/server.properties"
  "$java" -Xmx256m -cp "$(cat "$peer/classpath")" kafka.tools.StorageTool format --ignore-formatted \
    -t Q2hyb25pa0JlbmNoUGVlcg -c "$dir/server.properties" >/dev/null
  exec "$java" -Xmx1g -XX:+UseSerialGC -cp "$(cat "$peer/classpath")" kafka.Kafka "$dir/server.properties"
}

case ${1:-} in
  kafka)
    fetch
    shift
    kafka "$@"
    ;;
  record)
    fetch
    dir=$(mktemp -d)
    port=${RIGHTS_PORT:-19392}
    (kafka "$port" "$dir" authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer \
      allow.everyone.if.no.acl.found=true group.consumer.session.timeout.ms=600000 \
      group.consumer.max.session.timeout.ms=600000) >"$dir/log" 2>&1 &
    broker=$!
    trap 'kill "$broker" 2>/dev/null || true; wait "$broker" 2>/dev/null || true; rm -rf "$dir"' EXIT
    # It says nothing; it serves when its port is open.
    until (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do
      kill -0 "$broker" || { tail -n 20 "$dir/log" >&2; exit 1; }
      sleep 0.2
    done
    "$java" -Xmx512m -cp "${RIGHTS_CLASSPATH:-target/test-classes:$(cat target/test.classpath 2>/dev/null)}" \
      io.chronik.it.authorization.RecordKafkaCommand "$port" src/test/resources/io/chronik/it/authorization/kafka.tsv
    ;;
  *)
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
    exit 2
    ;;
esac

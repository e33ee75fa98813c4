#!/usr/bin/env bash
# Runs an Apache Kafka broker on loopback, to compare Chronik with or to mirror from. Kafka comes from Maven Central
# (testing/bench/kafka/pom.xml). It listens on PORT, and its controller on PORT + 1.
#
#   testing/integration-tests/kafka.sh PORT DIR [key=value...]   runs it in the foreground, with its data in DIR
#   testing/integration-tests/kafka.sh --install                 only downloads Kafka
#
# The settings override those of a single broker. KAFKA_JVM_OPTS has more options for the JVM.
# Other scripts in this directory source this file and call start_kafka.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

java=$(../../chronik --java-home)/bin/java
peer=${CHRONIK_CACHE:-$HOME/.cache/chronik}/kafka-peer

fetch_kafka() {
  mkdir -p "$peer"
  if cmp -s ../bench/kafka/pom.xml "$peer/pom.xml" && [ -s "$peer/classpath" ]; then return; fi
  echo "fetching Apache Kafka from Maven Central ..." >&2
  JAVA_HOME=${java%/bin/java} "$(../../chronik --maven)" -q -B -f ../bench/kafka/pom.xml org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
    -Dmdep.outputFile="$peer/classpath" >"$peer/install.log" 2>&1 || { cat "$peer/install.log" >&2; exit 1; }
  cp ../bench/kafka/pom.xml "$peer/"
}

run_kafka() {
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
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
share.coordinator.state.topic.num.partitions=4
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=4
group.initial.rebalance.delay.ms=0
group.streams.topology.description.plugin.class=org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin
PROPERTIES
    printf '%s\n' "$@"
  } >"$dir/server.properties"
  [ -f "$dir/data/meta.properties" ] ||
    "$java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(cat "$peer/classpath")" kafka.tools.StorageTool \
      format --ignore-formatted -t Q2hyb25pa0JlbmNoUGVlcg -c "$dir/server.properties" >/dev/null
  # shellcheck disable=SC2086
  exec "$java" -Xmx1g -XX:+UseSerialGC ${KAFKA_JVM_OPTS:-} -cp "$(cat "$peer/classpath")" kafka.Kafka "$dir/server.properties"
}

# start_kafka PORT [key=value...]: starts a broker in the background and returns when its port is open. The broker is
# stopped, and its data deleted, when the calling script exits.
start_kafka() {
  local port=$1
  shift
  fetch_kafka
  kafka_dir=$(mktemp -d)
  (run_kafka "$port" "$kafka_dir" "$@") >"$kafka_dir/log" 2>&1 &
  kafka_pid=$!
  trap 'kill "$kafka_pid" 2>/dev/null || true; wait "$kafka_pid" 2>/dev/null || true; rm -rf "$kafka_dir"' EXIT
  until (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do
    kill -0 "$kafka_pid" || { tail -n 20 "$kafka_dir/log" >&2; exit 1; }
    sleep 0.2
  done
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  if [ "${1:-}" = --install ]; then
    fetch_kafka
    exit 0
  elif [ $# -lt 2 ]; then
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' kafka.sh
    exit 2
  fi
  fetch_kafka
  run_kafka "$@"
fi

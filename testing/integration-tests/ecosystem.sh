#!/usr/bin/env bash
# Runs unmodified programs that need exactly-once against nodes built from this checkout; docs/tested.md describes
# each one. Builds and installs whatever is missing, and exits with 0 if all results are correct.
#
#   testing/integration-tests/ecosystem.sh           all of them
#   testing/integration-tests/ecosystem.sh NAME...   confluent-kafka kafkajs franz-go streams streams-groups connect
#                                            mirrormaker spring share-consumers share-tools debezium public-data spark
#   testing/integration-tests/ecosystem.sh migration moves from three Kafka brokers through a link, under load and with kill -9
#
# Extra options for the test JVM: IT_OPTS="-Dit.keep=1".
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")"
[ $# -gt 0 ] || set -- confluent-kafka kafkajs franz-go streams streams-groups connect mirrormaker spring \
  share-consumers share-tools debezium public-data spark
clients=io.chronik.it.files.ClientTransactionsTest
words=io.chronik.it.streams.WordCountTest
tests=()
for name in "$@"; do
  case $name in
    confluent-kafka) tests+=("--select-method=$clients#librdkafkaTransformsOnce") ;;
    kafkajs) tests+=("--select-method=$clients#kafkajsTransformsOnce") ;;
    franz-go) tests+=("--select-method=$clients#franzGoTransformsOnce") ;;
    streams) tests+=("--select-method=$words#eachWordIsCountedOnceInAClassicGroup") ;;
    streams-groups)
      tests+=("--select-method=$words#eachWordIsCountedOnceInAStreamsGroupWhoseDescriptionSurvives")
      tests+=(--select-class=io.chronik.it.tools.StreamsToolsTest)
      ;;
    connect) tests+=(--select-class=io.chronik.it.connect.ConnectTest) ;;
    mirrormaker) tests+=(--select-class=io.chronik.it.connect.MirrorMakerTest) ;;
    migration) tests+=(--select-class=io.chronik.it.link.MigrationUnderLoadTest) ;;
    debezium) tests+=(--select-class=io.chronik.it.sql.DebeziumTest) ;;
    public-data) tests+=(--select-class=io.chronik.it.sql.PublicDataTest) ;;
    spark) tests+=(--select-class=io.chronik.it.iceberg.SparkTest) ;;
    spring) tests+=(--select-class=io.chronik.it.spring.LedgerTest) ;;
    share-consumers) tests+=(--select-class=io.chronik.it.files.ClientQueuesTest) ;;
    share-tools) tests+=(--select-class=io.chronik.it.tools.ShareToolsTest) ;;
    *)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
      exit 2
      ;;
  esac
done

JAVA_HOME=$(../../chronik --java-home)
export JAVA_HOME
../../.ci/build.sh
# A program that can't be installed is an error, and so is a name without a test.
export CI=true
# shellcheck disable=SC2086
exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Xmx2g --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow ${IT_OPTS:-} -cp "target/test-classes:$(cat target/test.classpath)" \
  org.junit.platform.console.ConsoleLauncher execute "${tests[@]}" --fail-if-no-tests --details=tree --disable-banner

#!/usr/bin/env bash
# Runs unmodified programs that need exactly-once against nodes built from this checkout; docs/tested.md describes
# each one. Builds and installs whatever is missing, and exits with 0 if all results are correct.
#
#   testing/integration-tests/ecosystem.sh           all of them
#   testing/integration-tests/ecosystem.sh NAME...   confluent-kafka kafkajs franz-go streams streams-groups connect
#                                            mirrormaker spring share-consumers share-tools debezium public-data spark
#                                            engines
#   testing/integration-tests/ecosystem.sh migration moves from three Kafka brokers through a link, under load and with kill -9
#   testing/integration-tests/ecosystem.sh drill     follows the manual through a failover, a failback and a restore
#
# Extra options for the test JVM: IT_OPTS="-Dit.keep=1".
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")"
[ $# -gt 0 ] || set -- confluent-kafka kafkajs franz-go streams streams-groups connect mirrormaker spring \
  share-consumers share-tools debezium public-data spark engines
clients=io.chronik.it.files.ClientTransactionsTest
words=io.chronik.it.streams.WordCountTest
tests=()
for name in "$@"; do
  case $name in
    confluent-kafka) tests+=("$clients#librdkafkaTransformsOnce") ;;
    kafkajs) tests+=("$clients#kafkajsTransformsOnce") ;;
    franz-go) tests+=("$clients#franzGoTransformsOnce") ;;
    streams) tests+=("$words#eachWordIsCountedOnceInAClassicGroup") ;;
    streams-groups)
      tests+=("$words#eachWordIsCountedOnceInAStreamsGroupWhoseDescriptionSurvives")
      tests+=(io.chronik.it.tools.StreamsToolsTest)
      ;;
    connect) tests+=(io.chronik.it.connect.ConnectTest) ;;
    mirrormaker) tests+=(io.chronik.it.connect.MirrorMakerTest) ;;
    migration) tests+=(io.chronik.it.link.MigrationUnderLoadTest) ;;
    drill) tests+=(io.chronik.it.link.DrillTest) ;;
    debezium) tests+=(io.chronik.it.sql.DebeziumTest) ;;
    public-data) tests+=(io.chronik.it.sql.PublicDataTest) ;;
    spark) tests+=(io.chronik.it.iceberg.SparkTest) ;;
    engines) tests+=(io.chronik.it.iceberg.EmbeddedEnginesTest) ;;
    spring) tests+=(io.chronik.it.spring.LedgerTest) ;;
    share-consumers) tests+=(io.chronik.it.files.ClientQueuesTest) ;;
    share-tools) tests+=(io.chronik.it.tools.ShareToolsTest) ;;
    *)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
      exit 2
      ;;
  esac
done

../../.ci/build.sh
# A program that can't be installed is an error, and so is a name without a test.
export CI=true CHRONIK_TEST_LOGS=$PWD/target/logs
# shellcheck disable=SC2086
printf 'testing/integration-tests %s\n' "${tests[@]}" | ../../.ci/launch 'any() | none()' -da -Xmx2g ${IT_OPTS:-}

#!/bin/bash
# Kafka Connect and Debezium from Maven Central.
set -euo pipefail
exec "$(dirname "$0")/../classpath.sh" debezium

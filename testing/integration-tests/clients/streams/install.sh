#!/bin/bash
# Kafka Streams and WordNet from Maven Central.
set -euo pipefail
exec "$(dirname "$0")/../classpath.sh" streams

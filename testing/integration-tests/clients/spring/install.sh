#!/bin/bash
# Spring Kafka from Maven Central.
set -euo pipefail
exec "$(dirname "$0")/../classpath.sh" spring

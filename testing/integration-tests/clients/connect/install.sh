#!/bin/bash
# Kafka Connect and MirrorMaker from Maven Central.
set -euo pipefail
exec "$(dirname "$0")/../classpath.sh" connect

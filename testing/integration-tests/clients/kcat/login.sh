#!/bin/bash
# kcat logs in, writes a record and reads it back; see ../README.md.
set -euo pipefail
login=(-b "$1" -t "$2" -X security.protocol=sasl_plaintext -X "sasl.mechanism=$3" -X "sasl.username=$4" -X "sasl.password=$5")
kcat -P "${login[@]}" <<< hello
kcat -C -q -e -o beginning "${login[@]}"

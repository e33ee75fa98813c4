#!/usr/bin/env bash
# Rewrites the generated part of docs/contributing/protocol.md, from the heading "Different error codes" on: the known differences from
# Kafka, and the results of ApiMatrixTest (target/api-matrix.tsv, written by the stage `node`).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
matrix=${1:-target/api-matrix.tsv}
written=$(sed '/^## Different error codes/,$d' ../../docs/contributing/protocol.md)
{
  printf '%s\n\n' "$written"
  cat <<'HEAD'
## Different error codes

`testing/integration-tests/requests.sh compare` sends generated requests of every API and version to a node and to Kafka 4.4. The error codes
are equal except for these. `*` means any code, and `no answer` means that Kafka sends no response.

| API | Chronik | Kafka | When | Why |
|---|---|---|---|---|
HEAD
  awk -F'\t' '!/^#/ { printf "| %s | %s | %s | %s | %s |\n", $1, $2, $3, $4, $5 }' \
    src/test/resources/io/chronik/it/requests/differences.tsv
  cat <<'HEAD'

## Different response fields

`ResponsesTest` replays scenarios with every served API and version against one node, successful requests as well as errors, and
compares each response with the one recorded from Kafka 4.4: every field, null against empty, and the order of arrays. Only ids,
ports, clock times, disk sizes, metadata log offsets and the wording of messages are masked. The test fails on a difference that is
not in this table, and on a row that no longer applies. `*` is any text, and `~` marks a name from a scenario.

The scenarios are text files in `testing/integration-tests/src/test/resources/io/chronik/it/responses`. After adding a request there, run
`testing/integration-tests/requests.sh record` to get Kafka's response.

Broker settings are compared for a sample of names. Some have other defaults here, or are read-only where Kafka can change them
at run time; the [configuration reference](../reference/configuration.md) lists them all.

| API | Field | Chronik | Kafka | Why |
|---|---|---|---|---|
HEAD
  awk -F'\t' '!/^#/ { printf "| %s | `%s` | `%s` | `%s` | %s |\n", $1, $2, $3, $4, $5 }' \
    src/test/resources/io/chronik/it/responses/differences.tsv
  cat <<'HEAD'

## Every API and version

`ApiMatrixTest` sends each version of each API as raw bytes to a running node. It sends one request that succeeds and, if the version
has a field that can be invalid, one that fails. `testing/integration-tests/compatibility.sh` generates this table from the results.

| Key | API | Versions |
|---|---|---|
HEAD
  awk -F'\t' '
    { key = $1 + 0; name[key] = $2; v = $3 + 0
      if (!(key in low) || v < low[key]) low[key] = v
      if (!(key in high) || v > high[key]) high[key] = v }
    END { for (k = 0; k < 200; k++) if (k in name)
      printf "| %d | %s | %d-%d |\n", k, name[k], low[k], high[k] }' "$matrix"
} >../../docs/contributing/protocol.md

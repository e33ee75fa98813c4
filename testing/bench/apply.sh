#!/bin/bash
# Times the plan of `chronik apply` against `chronik topic list`, in turns, on a node of its own.
# Usage: apply.sh PATH-OF-CHRONIK [TOPICS [ROUNDS [PORT]]]
set -euo pipefail
chronik=$1 topics=${2:-5000} rounds=${3:-5} port=${4:-29470}
work=$(mktemp -d)
export CHRONIK_BOOTSTRAP=127.0.0.1:$port
unset CHRONIK_COMMAND_CONFIG

cat >"$work/server.properties" <<END
log.dirs=$work/data
listeners=PLAINTEXT://$CHRONIK_BOOTSTRAP
chronik.internal.listener=127.0.0.1:$((port + 1))
chronik.http.listener=off
END
"$chronik" start --config "$work/server.properties" >"$work/node.log" 2>&1 &
node=$!
trap 'kill "$node" && wait "$node"; rm -rf "$work"' EXIT
until grep -qw ready "$work/node.log"; do
  kill -0 "$node" || { cat "$work/node.log" && exit 1; }
  sleep 1
done

seq -f $'- topic: topic-%g\n  partitions: 1\n  replicas: 1\n  configs:\n    retention.ms: 86400000' "$topics" >"$work/same.yaml"
sed 's/topic-/new-/' "$work/same.yaml" >"$work/new.yaml"
sed 's/86400000/3600000/' "$work/same.yaml" >"$work/shorter.yaml"
"$chronik" apply "$work/same.yaml" --yes --timeout 120 | tail -n 1

milliseconds() {
  local start=${EPOCHREALTIME/[.,]/}
  "$chronik" "$@" --timeout 120 >/dev/null
  printf '%s\t' $(((${EPOCHREALTIME/[.,]/} - start) / 1000))
}

printf 'list\tsame\tnew\tshorter (ms)\n'
for _ in $(seq "$rounds"); do
  milliseconds topic list
  for file in same new shorter; do milliseconds apply "$work/$file.yaml" --dry-run; done
  echo
done

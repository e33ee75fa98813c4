#!/bin/bash
# The command of each pod. It adds what differs between the pods to the settings in server.properties.
set -euo pipefail
id=${POD_NAME##*-}
host=$POD_NAME.$POD_DOMAIN
export KAFKA_NODE_ID=$id
export KAFKA_ADVERTISED_LISTENERS=CLIENTS://$host:9092,CONTROLLER://$host:9093

fail() {
  echo "chronik: $*" >&2
  exit 1
}

# The first pods bootstrap the cluster together, and later ones join it.
voters=$(<"${0%/*}/initial-voters")
read -ra founders <<<"$voters"
if [ "$id" -lt ${#founders[@]} ]; then
  export KAFKA_CONTROLLER_QUORUM_VOTERS=${voters// /,}
else
  members=${founders[*]#*@}
  export KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=${members// /,}
fi

if [ -v EXTERNAL_HOSTS ]; then
  read -ra hosts <<<"$EXTERNAL_HOSTS"
  external=${hosts[id]:-${hosts[0]}}
  external=${external//'{id}'/$id}
  [[ $external != *:* ]] || external=[$external]
  KAFKA_ADVERTISED_LISTENERS+=,EXTERNAL://$external:${EXTERNAL_PORT:-$((FIRST_NODE_PORT + id))}
fi

if [ -v POD_ZONE ]; then
  [ -n "$POD_ZONE" ] || fail "rack.fromZone is set, but this pod has no label topology.kubernetes.io/zone." \
    "Kubernetes copies it from the machine from version 1.35 on. Label the machines, or unset rack.fromZone."
  export KAFKA_BROKER_RACK=$POD_ZONE
fi

# The password goes between quotes in a JAAS entry, so it is escaped. A final line break is not part of it.
if [ -f /etc/chronik/auth/password ]; then
  password=$(tr -d '\r' </etc/chronik/auth/password)
  [[ -n $password && $password != *$'\n'* ]] || fail "the key password of auth.secretName must be one line of text"
  (umask 077 && printf %s "$password" | sed 's/["\\]/\\&/g' >/tmp/admin-password)
fi

# A pod gets a new IP address with each restart, and the JVM would cache the old one for 30 s.
export CHRONIK_OPTS="-Dsun.net.inetaddr.ttl=2 ${NODE_JVM_OPTIONS:-}"

exec /etc/kafka/docker/run

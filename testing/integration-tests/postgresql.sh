#!/bin/bash
# Starts or stops Debian's PostgreSQL on loopback, with its data in an empty directory. The user postgres needs no
# password. Exits with 3 if the server is not installed.
# Usage: postgresql.sh start|stop DIRECTORY PORT [SETTING=VALUE...]
set -euo pipefail
action=$1 directory=$2 port=$3
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
[ -x "$bin/initdb" ] || exit 3
cd "$directory"

# The server does not run as root.
as_owner=()
if [ "$(id -u)" = 0 ]; then
  chown postgres .
  as_owner=(setpriv --reuid postgres --regid postgres --clear-groups)
fi

if [ "$action" = stop ]; then
  exec "${as_owner[@]}" "$bin/pg_ctl" -s -D data -m immediate stop
fi
"${as_owner[@]}" "$bin/initdb" --no-sync -A trust -U postgres -E UTF8 --locale=C.UTF-8 -D data >/dev/null
printf '%s\n' "port=$port" "listen_addresses='127.0.0.1'" "unix_socket_directories=''" timezone=UTC fsync=off "${@:4}" \
  >>data/postgresql.conf
"${as_owner[@]}" "$bin/pg_ctl" -s -D data -l log start || { cat log >&2; exit 1; }

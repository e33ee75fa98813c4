#!/bin/bash
# The command of the job that runs `chronik apply`. Its arguments are that command's.
set -euo pipefail

# Escaped for the JAAS entry, as in start.sh.
if [ -f /etc/chronik/auth/password ]; then
  (umask 077 && tr -d '\r\n' </etc/chronik/auth/password | sed 's/["\\]/\\&/g' >/tmp/admin-password)
fi

# Helm starts the job without waiting for the pods. The job's deadline ends this wait.
for nodes in $AWAITED_NODES; do
  until chronik node list --bootstrap "$nodes" >/dev/null; do sleep 5; done
done

exec chronik apply "$@"

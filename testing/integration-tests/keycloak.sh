#!/usr/bin/env bash
# Installs Keycloak from Maven Central into the cache, built for a quick start, and prints its directory.
set -euo pipefail
chronik=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/chronik
version=26.7.3
sha256=77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47
home=${CHRONIK_CACHE:-$HOME/.cache/chronik}/keycloak-$version

if [ ! -e "$home/installed" ]; then
  JAVA_HOME=$("$chronik" --java-home)
  export JAVA_HOME
  rm -rf "$home"
  mkdir -p "$home"
  cd "$home"
  "$("$chronik" --maven)" -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy \
    -Dartifact="org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory="$home"
  archive=keycloak-quarkus-dist-$version.tar.gz
  sha256sum -c --quiet <<<"$sha256  $archive"
  tar -xzf "$archive" --strip-components=1
  rm "$archive"
  # Keycloak would look for SSSD on the machine's D-Bus.
  DBUS_SYSTEM_BUS_ADDRESS=unix:path=$home/no-bus JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 bin/kc.sh build --db=dev-file
  touch installed
fi >&2
echo "$home"

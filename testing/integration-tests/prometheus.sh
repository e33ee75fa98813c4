#!/usr/bin/env bash
# Prints a directory that has Prometheus and promtool. Unless they are on the PATH, it unpacks the distribution's packages
# into the cache: installing them would start a service, and conda-forge's Prometheus has no promtool.
set -euo pipefail
if found=$(command -v promtool) && [ -x "${found%/*}/prometheus" ]; then
  echo "${found%/*}"
  exit
fi
home=${CHRONIK_CACHE:-$HOME/.cache/chronik}/prometheus

if [ ! -e "$home/installed" ]; then
  command -v apt-get >/dev/null || { echo "put prometheus and promtool on the PATH" && exit 1; }
  rm -rf "$home"
  mkdir -p "$home/lists/partial"
  cd "$home"
  # With package lists of its own, it needs no root.
  apt=(apt-get -qq -o "Dir::State::Lists=$home/lists" -o "Dir::Cache=$home/lists" -o "APT::Sandbox::User=$(id -un)")
  # One unreachable source among several fails the update, but not the download.
  "${apt[@]}" -o Acquire::http::Timeout=10 -o Acquire::Retries=1 update || true
  # Since Debian 13, promtool has its own package.
  for program in prometheus promtool; do
    [ ! -x "usr/bin/$program" ] || continue
    "${apt[@]}" download "$program"
    dpkg-deb -x "$program"_*.deb .
  done
  rm -r lists ./*.deb
  touch installed
fi >&2
echo "$home/usr/bin"

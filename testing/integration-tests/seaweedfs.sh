#!/usr/bin/env bash
# Installs SeaweedFS from conda-forge into the cache, and prints the path of its program. It is the S3 server of the
# integration tests and the benchmark.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
version=4.18
home=${CHRONIK_CACHE:-$HOME/.cache/chronik}/seaweedfs-$version

if [ ! -e "$home/installed" ]; then
  rm -rf "$home"
  if command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$home/conda" --override-channels -c conda-forge "seaweedfs=$version"
  else
    python3 -m venv "$home"
    "$home/bin/pip" -q install py-rattler==0.30.2
    "$home/bin/python" "$here/../../packaging/helm/conda_install.py" "$home/conda" "seaweedfs=$version"
  fi
  touch "$home/installed"
fi >&2
echo "$home/conda/bin/weed"

#!/bin/bash
# Polars, ClickHouse (chdb) and Daft from PyPI. The Python of the other clients imports them from the cache, and has their other
# dependencies.
set -euo pipefail
cache=${CHRONIK_CACHE:-$HOME/.cache/chronik}/engines
here=$(cd "$(dirname "$0")" && pwd)
"$here/../python/install.sh"
cmp -s "$here/requirements.txt" "$cache/requirements.txt" && exit 0
rm -rf "${cache:?}"
mkdir "$cache"
"$cache/../python/venv/bin/pip" -q install --no-deps --target "$cache/python" -r "$here/requirements.txt"
cp "$here/requirements.txt" "$cache/"

#!/bin/bash
# Spark from PyPI, Iceberg's jars from Maven Central, and Java 21 from conda-forge, because Spark 4.1 supports no newer one.
set -euo pipefail
cache=${CHRONIK_CACHE:-$HOME/.cache/chronik}/spark
here=$(cd "$(dirname "$0")" && pwd)
"$here/../classpath.sh" spark
cmp -s "$0" "$cache/install.sh" && exit 0
rm -rf "${cache:?}"/{venv,python,conda}
python3 -m venv "$cache/venv"
# The Python of the other clients imports it from there.
"$cache/venv/bin/pip" -q install --target "$cache/python" pyspark==4.1.4
if command -v micromamba >/dev/null; then
  micromamba create -q -y -p "$cache/conda" --override-channels -c conda-forge openjdk=21
else
  "$cache/venv/bin/pip" -q install py-rattler==0.30.2
  "$cache/venv/bin/python" "$here/../../../../packaging/helm/conda_install.py" "$cache/conda" openjdk=21
fi
cp "$0" "$cache/"

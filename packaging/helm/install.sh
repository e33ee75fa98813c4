#!/usr/bin/env bash
# Installs the tools that test the chart into the cache, and prints the directory that has them: Helm from conda-forge, and a
# Python with Kubernetes' schemas. With --api-server, it adds Kubernetes' API server, etcd and kubectl.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=(kubernetes-helm=4.2.0)
[ "${1:-}" != --api-server ] || programs+=(kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16)
libraries=(kubernetes-validate==1.37.0 pyyaml==6.0.5 py-rattler==0.30.2)
home=${CHRONIK_CACHE:-$HOME/.cache/chronik}/helm-$(cksum <<<"${programs[*]} ${libraries[*]}" | cut -d' ' -f1)

if [ ! -e "$home/installed" ]; then
  rm -rf "$home"
  python3 -m venv "$home"
  "$home/bin/pip" -q install "${libraries[@]}"
  if command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$home/conda" --override-channels -c conda-forge "${programs[@]}"
  else
    "$home/bin/python" "$here/conda_install.py" "$home/conda" "${programs[@]}"
  fi
  ln -s "$home"/conda/bin/* "$home/bin"
  touch "$home/installed"
fi >&2
echo "$home/bin"

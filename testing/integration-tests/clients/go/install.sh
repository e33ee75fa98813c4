#!/bin/bash
# franz-go through the module proxy; the test clients and the example are built into the cache. Go itself is installed
# there too, if the machine has none that is new enough for go.mod.
set -euo pipefail
cache=${CHRONIK_CACHE:-$HOME/.cache/chronik}/go
here=$(cd "$(dirname "$0")" && pwd)
example=$here/../../../../examples/go
version=go1.27.5
mkdir -p "$cache"
[ -x "$cache/orders" ] && [ -x "$cache/example" ] &&
  [ -z "$(find "$here" "$example" -newer "$cache/example" \( -name '*.go' -o -name go.mod \))" ] && exit 0

# Puts the toolchain that the Go project publishes as a module on the PATH.
use_own_go() {
  local platform sha256 name zip=$cache/toolchain.zip
  case $(uname -sm) in
    'Linux x86_64') platform=linux-amd64 sha256=4759eb3a2fe575e774414e1d470f4ba6306dabcd41721064d788ef09836a1476 ;;
    'Linux aarch64') platform=linux-arm64 sha256=925e6c32e83fc4081e5728484cfb43feefb530e39d38ee355a9753dba7d0993e ;;
    *) echo "needs $version or newer: https://go.dev/dl" >&2 && exit 1 ;;
  esac
  name=v0.0.1-$version.$platform
  export GOROOT=$cache/golang.org/toolchain@$name
  export PATH=$GOROOT/bin:$PATH
  [ ! -x "$GOROOT/bin/go" ] || return 0
  python3 -c 'import socket, sys, urllib.request; socket.setdefaulttimeout(20); urllib.request.urlretrieve(*sys.argv[1:])' \
    "https://proxy.golang.org/golang.org/toolchain/@v/$name.zip" "$zip"
  sha256sum --check --quiet <<<"$sha256  $zip"
  unzip -qo "$zip" -d "$cache"
  rm "$zip"
  chmod -R +x "$GOROOT/pkg/tool" "$GOROOT/bin"
}

cd "$here"
go list -m >/dev/null 2>&1 || use_own_go
go build -buildvcs=false -o "$cache/franz" .
go build -buildvcs=false -o "$cache/orders" ./orders
go env GOROOT >"$cache/goroot" # For .ci/lint/examples.
go -C "$example" build -buildvcs=false -o "$cache/example" .
touch "$cache/example"

#!/bin/bash
# franz-go through the module proxy; the test clients and the example are built into the cache. Go itself is installed
# there too, if the machine has none that is new enough for go.mod.
set -euo pipefail
cache=${CHRONIK_CACHE:-$HOME/.cache/chronik}/go
here=$(cd "$(dirname "$0")" && pwd)
example=$here/../../../../examples/go
version=go1.26.8
mkdir -p "$cache"
[ -x "$cache/orders" ] && [ -x "$cache/example" ] &&
  [ -z "$(find "$here" "$example" -newer "$cache/example" \( -name '*.go' -o -name go.mod \))" ] && exit 0

# Puts the toolchain that the Go project publishes as a module on the PATH.
use_own_go() {
  local platform sha256 name zip=$cache/toolchain.zip
  case $(uname -sm) in
    'Linux x86_64') platform=linux-amd64 sha256=30c2b1bf7dcc88d3eb0a1364e47ddd9128edb3110a30e8a0ef61cd5856b31de7 ;;
    'Linux aarch64') platform=linux-arm64 sha256=02b36b6787b3ac767668f630e2998df45a3b1f9ffee08d1bf3ef6487cd658d99 ;;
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

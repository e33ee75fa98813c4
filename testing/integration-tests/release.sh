#!/usr/bin/env bash
# Prints the `bin/chronik` of an earlier release. The first run builds it from git into ${CHRONIK_CACHE:-~/.cache/chronik}.
#
#   testing/integration-tests/release.sh COMMIT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
if ! commit=$(git rev-parse -q --verify "${1:-}^{commit}" 2>/dev/null); then
  echo "release.sh: this clone has no commit '${1:-}'; usage: testing/integration-tests/release.sh COMMIT" >&2
  exit 2
fi

release=${CHRONIK_CACHE:-$HOME/.cache/chronik}/release-$commit
if [ ! -d "$release" ]; then
  echo "release.sh: building $commit" >&2
  mkdir -p "${release%/*}"
  source=$(mktemp -d "$release.XXXXXX")
  trap 'rm -rf "$source"' EXIT
  git archive "$commit" | tar -x -C "$source"
  JAVA_HOME=$(./chronik --java-home) MAVEN_OPTS=-XX:TieredStopAtLevel=1 "$(./chronik --maven)" -B -q -f "$source/pom.xml" \
    -P 'product,!format,!tests' -DskipTests -pl :chronik-cli -am package >&2
  mv "$(find "$source" -type d -path '*/cli/target/chronik-*/chronik-*' -prune)" "$release"
fi
echo "$release/bin/chronik"

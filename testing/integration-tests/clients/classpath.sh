#!/bin/bash
# classpath.sh FOLDER: writes the class path of FOLDER/pom.xml into the cache, as FOLDER/classpath.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)/$1
cache=${CHRONIK_CACHE:-$HOME/.cache/chronik}/$1
mkdir -p "$cache"
cmp -s "$here/pom.xml" "$cache/pom.xml" && [ -s "$cache/classpath" ] && exit 0
chronik=$here/../../../../chronik
JAVA_HOME=$("$chronik" --java-home) "$("$chronik" --maven)" -q -B -f "$here/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
  -Dmdep.outputFile="$cache/classpath" > "$cache/install.log" 2>&1 || { cat "$cache/install.log" >&2; exit 1; }
cp "$here/pom.xml" "$cache/"

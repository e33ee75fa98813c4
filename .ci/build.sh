#!/usr/bin/env bash
# Sourced by ./check: the build. As a command, it builds what the integration tests need, unless that is up to date.
built=.cache/check/built
program_built=.cache/check/program-built
program=packaging/target/program/usr/lib/chronik/bin/chronik
# B, the unit of the budgets: the seconds of the first build of the product in this checkout. ./chronik writes it too.
first_build=.cache/first-build-seconds

find_tools() {
  JAVA_HOME=$(./chronik --java-home) || exit 1
  export JAVA_HOME
  # Tests use file names beyond ASCII, which Java cannot encode without a locale.
  [ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
  # Maven finishes too soon to benefit from the optimizing JIT compiler.
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:--XX:+UseParallelGC}"
}

maven() {
  "$(./chronik --maven)" -B -ntp -P '!format' "$@"
}

# Builds all modules with their tests.
build() {
  local from=$SECONDS is_first=true
  [ ! -d core/base/target ] || is_first=false
  rm -f "$built"
  touch "$built.new"
  maven -T 2 -DskipTests -pl '!.ci/lint' "$@" package && mv "$built.new" "$built" || return
  # The product alone, on one thread, takes about five sixths of that.
  ! $is_first || echo $(((SECONDS - from) * 5 / 6)) >"$first_build"
}

# build_modules MODULE...: builds them with their tests, and what they depend on.
build_modules() {
  maven -T 2 -DskipTests -pl "$(IFS=, && echo "$*")" -am package
}

# The files of the packages, with their Java runtime. The integration tests run their nodes from there.
build_program() {
  rm -f "$program_built"
  touch "$program_built.new"
  packaging/build program apps/cli/target/chronik-*/chronik-*/ && mv "$program_built.new" "$program_built"
}

# unchanged_since FILE PATH...
unchanged_since() {
  [ -f "$1" ] && [ -z "$(find "${@:2}" -name target -prune -o -newer "$1" -print -quit)" ]
}

is_built() {
  local module
  for module in $(all_modules); do
    [ ! -d "$module/src/test/java" ] || [ -f "$module/target/test.classpath" ] || return 1
  done
  unchanged_since "$built" chronik conf licenses pom.xml ./*/*/pom.xml ./*/*/src
}

is_program_built() {
  [ -x "$program" ] && unchanged_since "$program_built" "$built" packaging/*
}

# Prints their directories, such as core/log.
all_modules() {
  sed -n 's|.*<module>\([a-z]*/.*\)</module>|\1|p' pom.xml
}

# A running check keeps its build, also if sources are edited meanwhile.
if [ "${BASH_SOURCE[0]}" = "$0" ] && [ -z "${CHRONIK_IN_CHECK:-}" ]; then
  cd "$(dirname "$0")/.." && mkdir -p .cache/check || exit 1
  ! is_built || ! is_program_built || exit 0
  echo "building ..." >&2
  find_tools
  { is_built || build -q; } >&2 && build_program >&2
fi

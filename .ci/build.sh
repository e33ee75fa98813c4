#!/usr/bin/env bash
# Sourced by ./check: the build, and the tests that Maven runs. As a command, it builds what the integration tests need,
# unless that is up to date.
built=.cache/check/built
program=packaging/target/program/usr/lib/chronik/bin/chronik

find_tools() {
  JAVA_HOME=$(./chronik --java-home) && mvn=$(./chronik --maven) || exit 1
  export JAVA_HOME
  # Tests use file names beyond ASCII, which Java cannot encode without a locale.
  [ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
  # Maven finishes too soon to benefit from the optimizing JIT compiler.
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:--XX:+UseParallelGC}"
  # The wrapper downloads Maven now, and not in several stages at once.
  "$mvn" --version >/dev/null 2>&1 || "$mvn" --version || exit 1
}

maven() {
  "$mvn" -B -ntp -P '!format' "$@"
}

build() {
  rm -f "$built"
  touch "$built.new"
  maven -T 2 -DskipTests "$@" package
}

# The files of the packages, with their Java runtime. The integration tests run their nodes from there.
build_program() {
  packaging/build program apps/cli/target/chronik-*/chronik-*/ && mv "$built.new" "$built"
}

# Whether nothing has changed since the last build and build_program.
is_built() {
  [ -f "$built" ] && [ -x "$program" ] && [ -f testing/integration-tests/target/test.classpath ] &&
    [ -z "$(find chronik conf licenses packaging/* pom.xml .ci/lint/pom.xml ./*/*/pom.xml ./*/*/src \
      -name target -prune -o -newer "$built" -print -quit)" ]
}

all_modules() {
  sed -n 's|.*<module>[a-z]*/\(.*\)</module>|\1|p' pom.xml
}

# Prints the given modules and all that depend on them.
with_dependents() {
  local found before='' module
  found=$(printf '%s\n' "$@" | sort -u)
  while [ "$found" != "$before" ]; do
    before=$found
    found=$(for module in $before; do grep -l "<artifactId>chronik-$module<" ./*/*/pom.xml; done | cut -d / -f 3 | sort -u)
  done
  echo "$found"
}

# unit_tests MODULES [MAVEN-OPTION...]: runs the tests of these modules, which are built already.
unit_tests() {
  local module classes run result=0
  classes=$(mktemp)
  run=${classes##*/}
  for module in $1; do
    find ./*/"$module"/src/test/java -name '*Test.java' 2>/dev/null
  done | sed 's|.*/src/test/java/||' >"$classes"
  maven -T 3 -P built -Dsurefire.includesFile="$classes" -Dmaven.test.failure.ignore -Dtest.reports="$PWD/.cache/check/$run" \
    -DtempDir="surefire-$run" "${@:2}" test | tee "$classes.log" || result=1
  # Failures are ignored above so that dependent modules are tested too. A test JVM that died leaves no report.
  ! grep -q '^\[ERROR\]' "$classes.log" || result=1
  echo
  awk -f .ci/reports.awk ".cache/check/$run"/TEST-*.xml || result=1
  rm -f "$classes" "$classes.log"
  [ $result -ne 0 ] || rm -rf ".cache/check/$run"
  return $result
}

simulations() {
  unit_tests simulator -DexcludedGroups=mutants -Dtest.compiler.level=4 "$@"
}

# Each mutant loads all classes again, which the optimizing compiler would compile in vain.
mutants() {
  unit_tests simulator -Dgroups=mutants
}

# A running check keeps its build, also if sources are edited meanwhile.
if [ "${BASH_SOURCE[0]}" = "$0" ] && [ -z "${CHRONIK_IN_CHECK:-}" ]; then
  cd "$(dirname "$0")/.." && mkdir -p .cache/check || exit 1
  ! is_built || exit 0
  echo "building ..." >&2
  find_tools
  build -q >&2 && build_program >&2
fi

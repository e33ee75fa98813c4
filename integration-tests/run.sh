#!/usr/bin/env bash
# The integration tests of ./check: real processes, real clients, real faults. A stage is a tag of this module's JUnit
# tests; Maven must have built the module before (`mvn verify`).
#
#   integration-tests/run.sh                     all stages
#   integration-tests/run.sh --nightly           adds the long-running variants
#   integration-tests/run.sh [--nightly] STAGE…  these stages only: node tools files fault crash cluster chaos
#   integration-tests/run.sh [--nightly] CLASS…  these test classes only, such as ExactlyOnceTest
#
# Extra options for the test JVM: IT_OPTS="-Dit.seed=1 -Dit.keep=1". The last line is `N passed, N failed, N skipped`.
set -uo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")" || exit 1
opts=() stages=() classes=()
for arg in "$@"; do
  case $arg in
    --nightly) opts+=(-Dit.nightly=true -Dit.crash.cycles=1000) ;;
    node | tools | files | fault | crash | cluster | chaos) stages+=("$arg") ;;
    *Test) classes+=("$arg") ;;
    -h | --help)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
      exit 0
      ;;
    *)
      echo "run.sh: unknown stage $arg" >&2
      exit 2
      ;;
  esac
done
[ ${#classes[@]} -gt 0 ] || classes=('.*Test')
[ ${#stages[@]} -gt 0 ] || stages=(node tools files fault crash cluster chaos)

java=$(../chronik --java-home)/bin/java || exit 1
[ -f target/test.classpath ] || {
  echo "run.sh: build first: mvn -q verify (or ./check)" >&2
  exit 1
}
classpath=target/test-classes:$(cat target/test.classpath)

# Nodes run from the distribution, with its AOT cache. Without the cache, a start takes three times the CPU time.
for archive in "$PWD"/../cli/target/chronik-*/chronik-*/lib/classes*.aot; do
  [ ! -f "$archive" ] || opts+=("-Dit.archive=$archive" "-Dit.classpath=$(echo "${archive%/*}"/chronik-cli-*.jar)")
done
for archive in "$PWD"/../cli/target/chronik-*/chronik-*/lib/commands*.aot; do
  [ ! -f "$archive" ] || opts+=("-Dit.commands.archive=$archive")
done
for archive in "$PWD"/../cli/target/chronik-*/chronik-*/lib/sentinel*.aot; do
  [ ! -f "$archive" ] || opts+=("-Dit.sentinel.archive=$archive")
done
log=target/it.log reports=target/it-reports

# Prints the number of tests with the outcome `$1`, from the JUnit console launcher's summary.
count() {
  local n
  n=$(sed -n "s/^\[ *\([0-9]*\) tests $1 *\]$/\1/p" "$log" | tail -n 1)
  echo "${n:-0}"
}

# Prints each failed test with at most `$1` lines of its cause.
failures() {
  awk -v most="$1" '/^JUnit Jupiter > .* :: FAILED$/ { left = most + 1 } /^JUnit Jupiter > .* :: [SA]/ || /^Test run finished/ { left = 0 }
    left > 0 { print substr($0, 1, 400); left-- }' "$log"
}

# Prints the slowest test classes, with their seconds.
slowest() {
  sed -n 's/.*<testcase name=.* classname="\([^"]*\)" time="\([^"]*\)".*/\2 \1/p' "$reports"/*.xml |
    awk '{ took[$2] += $1 } END { for (name in took) printf "%5d s  %s\n", took[name], name }' | sort -rn | head -n 15
}

# The tests mostly wait for starts, elections and timeouts, so three classes run at once, in their @Order. Classes that
# measure time are @Isolated, and run alone at the end.
parallel=junit.jupiter.execution.parallel
settings=(
  "$parallel.enabled=true"
  "$parallel.mode.classes.default=concurrent"
  "$parallel.config.executor-service=worker_thread_pool"
  "$parallel.config.strategy=fixed"
  "$parallel.config.fixed.parallelism=3"
  "junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer\$OrderAnnotation"
)

mkdir -p "$reports"
rm -f "$reports"/*.xml
TIMEFORMAT='%U %S'
# shellcheck disable=SC2086
{ time "$java" -XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xmx3g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  ${IT_OPTS:-} ${opts[@]+"${opts[@]}"} -cp "$classpath" org.junit.platform.console.ConsoleLauncher execute \
  "${settings[@]/#/--config=}" "${stages[@]/#/--include-tag=}" --scan-classpath target/test-classes \
  "${classes[@]/#/--include-classname=.*\\.}" --reports-dir "$reports" --details=testfeed --disable-banner --disable-ansi-colors \
  >"$log" 2>&1; } 2>target/it-cpu
ok=$?
passed=$(count successful) failed=$(count failed) skipped=$(($(count skipped) + $(count aborted)))
grep -E '^(crash|chaos|cluster|files|bench):' "$log" || true
if [ "$ok" -ne 0 ] || [ "$passed" -eq 0 ]; then
  [ "$failed" -gt 0 ] || failed=1
  failures 60
  echo "full output: integration-tests/$log" >&2
fi

echo
slowest
echo "$SECONDS s in all, $(awk '{ print int($1 + $2) }' target/it-cpu) s of CPU time with all nodes and clients"
[ "$failed" -eq 0 ] || failures 3
echo "$passed passed, $failed failed, $skipped skipped"
[ "$failed" -eq 0 ] && [ "$passed" -gt 0 ]

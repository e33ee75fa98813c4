#!/usr/bin/env bash
# The integration tests: real processes, real clients, real faults. Nodes run from the packages' files, on their Java
# runtime; this script builds those if they are out of date.
#
#   testing/integration-tests/run.sh                     all that ./check --full runs
#   testing/integration-tests/run.sh guarantees          those that docs/guarantees.md names; `rest` runs the others
#   testing/integration-tests/run.sh TAG…                node tools files fault crash cluster chaos, or ecosystem
#   testing/integration-tests/run.sh CLASS…              such as ExactlyOnceTest
#   testing/integration-tests/run.sh --nightly[=SCALE] … the long variants; the tag `nightly` selects tests that have no short one
#
# Extra options for the test JVM: IT_OPTS="-Dit.seed=1 -Dit.keep=1". The last line is `N passed, N failed, N skipped`.
set -uo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")" || exit 1
usual='node | tools | files | fault | crash | cluster | chaos'
nightly=0 at_once=3 tags='' excluded='nightly | ecosystem' classes=() filters=()

# Prints a pattern for each test that docs/guarantees.md names. A class whose tests depend on their order runs whole.
guarantees() {
  local test ordered
  ordered=$(grep -rl @TestMethodOrder src/test/java)
  grep -oE '[A-Za-z0-9]+Test\.[A-Za-z0-9]+' ../../docs/guarantees.md | while read -r test; do
    if [[ $ordered == *"/${test%.*}.java"* ]]; then echo "${test%.*}#.*"; else echo "${test/./#}"; fi
  done | paste -sd '|' -
}

for arg in "$@"; do
  case $arg in
    --nightly) nightly=1 excluded=ecosystem ;;
    --nightly=*) nightly=${arg#*=} excluded=ecosystem ;;
    guarantees) filters=("--include-methodname=.*\.($(guarantees))") ;;
    rest) at_once=4 filters=("--exclude-methodname=.*\.($(guarantees))") ;;
    node | tools | files | fault | crash | cluster | chaos) tags+=" | $arg" ;;
    ecosystem) tags+=" | $arg" excluded=nightly ;;
    nightly) tags+=" | $arg" excluded=$usual ;;
    *Test) classes+=("$arg") ;;
    -h | --help)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"
      exit 0
      ;;
    *)
      echo "run.sh: unknown argument $arg" >&2
      exit 2
      ;;
  esac
done
if [ ${#classes[@]} -eq 0 ]; then
  classes=('.*Test') tags=${tags# | }
  filters+=("--include-tag=(${tags:-$usual}) & !($excluded)")
elif [ "$nightly" = 0 ]; then
  filters+=(--exclude-tag=nightly)
fi

java=$(../../chronik --java-home)/bin/java && ../../.ci/build.sh || exit 1
classpath=target/test-classes:$(cat target/test.classpath)
log=target/it.log reports=target/it-reports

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

# The tests mostly wait for starts, elections and timeouts, so several classes run at once, in their @Order. Classes that
# measure time are @Isolated, and run alone at the end.
parallel=junit.jupiter.execution.parallel
settings=(
  "$parallel.enabled=true"
  "$parallel.mode.classes.default=concurrent"
  "$parallel.config.executor-service=worker_thread_pool"
  "$parallel.config.strategy=fixed"
  "$parallel.config.fixed.parallelism=$at_once"
  "junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer\$OrderAnnotation"
)

mkdir -p "$reports"
rm -f "$reports"/*.xml
TIMEFORMAT='%U %S'
# shellcheck disable=SC2086
{ time "$java" -XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xmx3g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  "-Dit.nightly=$nightly" ${IT_OPTS:-} -cp "$classpath" org.junit.platform.console.ConsoleLauncher execute \
  "${settings[@]/#/--config=}" ${filters[@]+"${filters[@]}"} --scan-classpath target/test-classes --fail-if-no-tests \
  "${classes[@]/#/--include-classname=.*\\.}" --reports-dir "$reports" --details=testfeed --disable-banner --disable-ansi-colors 2>&1 |
  tee "$log" | grep -a --line-buffered -E '^(crash|chaos|cluster|files|bench|memory):|^JUnit Jupiter > .* :: (SUCCESSFUL|FAILED)$'; } 2>target/it-cpu
result=$?

echo
slowest
echo "$SECONDS s in all, $(awk '{ print int($1 + $2) }' target/it-cpu) s of CPU time with all nodes and clients"
if [ "$result" -ne 0 ]; then
  failures 30 | sed 's/^/[ERROR] /'
  echo "full output: testing/integration-tests/$log"
fi
awk -f ../../.ci/reports.awk "$reports"/*.xml && exit "$result"

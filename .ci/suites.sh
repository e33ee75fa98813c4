#!/usr/bin/env bash
# Sourced by ./check: which tests each kind of run has. A plan is a line `MODULE CLASS` for each test class.
#
# Every test is in exactly one of these sets, by its tags. A test without tags is quick, so that ./check runs it, and
# names it if it is not.
integration_tags='node | tools | files | fault | crash | cluster | chaos | history'
nightly_tags='nightly | ecosystem'
unit_tags="!(simulation | mutants | $integration_tags | $nightly_tags)"
quick_tags="$unit_tags & !slow"

# Reads the paths of test classes.
as_plan() {
  sed -e 's|^\./||' -e 's|/src/test/java/| |' -e 's|\.java$||' | awk '{ gsub("/", ".", $2); print }'
}

# tests_of MODULE...
tests_of() {
  local module
  for module in "$@"; do
    [ ! -d "$module/src/test/java" ] || find "$module/src/test/java" -name '*Test.java' | sort
  done | as_plan
}

all_tests() {
  # shellcheck disable=SC2046 # one argument for each module
  tests_of $(all_modules)
}

# with_tag PATTERN: reads a plan, and keeps the classes that have such a tag, which saves loading the others.
with_tag() {
  grep -xFf <(grep -rlE "@Tag\(\"($1)\"\)" ./*/*/src/test/java | as_plan) || true
}

# plan KIND: reads changed paths, and prints the plan of TestPlanner.
plan() {
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp testing/harness/target/classes io.chronik.harness.plan.TestPlanner "$1"
}

# changes_since COMMIT: prints the changed paths, committed or not.
changes_since() {
  git diff --name-only --no-renames "$1" -- && git ls-files --others --exclude-standard
}

# All tests, first those nearest to uncommitted changes and to the latest commits.
nearest_tests() {
  { changes_since HEAD && git log -n 20 --name-only --format=tformat:commit; } 2>/dev/null | plan nearest
  return "${PIPESTATUS[1]}"
}

# These take a file with a plan, and JVM options.

quick_tests() {
  .ci/launch "$quick_tags" "${@:2}" <"$1"
}

unit_tests() {
  .ci/launch "$unit_tags" "${@:2}" <"$1"
}

slow_tests_and_mutants() {
  with_tag 'slow|mutants' <"$1" | .ci/launch "(slow & $unit_tags) | mutants" "${@:2}"
}

# They run long enough for the optimizing JIT compiler. At a low priority, their length says nothing.
simulations() {
  with_tag simulation <"$1" | .ci/launch simulation -XX:TieredStopAtLevel=4 -Djunit.jupiter.execution.timeout.mode=disabled "${@:2}"
}

# Each mutant loads all classes again, which the optimizing compiler would compile in vain.
mutants() {
  with_tag mutants <"$1" | .ci/launch mutants -Djunit.jupiter.execution.timeout.mode=disabled "${@:2}"
}

#!/usr/bin/env bash
# The integration tests: real processes, real clients, real faults. Nodes run from the packages' files, on their Java
# runtime; this script builds those if they are out of date.
#
#   testing/integration-tests/run.sh                     all that ./check --full runs
#   testing/integration-tests/run.sh safety              chaos, crashes, power cuts and failovers
#   testing/integration-tests/run.sh others              all but those and the tag `history`
#   testing/integration-tests/run.sh TAG…                node tools files fault crash cluster chaos history, or ecosystem
#   testing/integration-tests/run.sh CLASS…              such as ExactlyOnceTest
#   testing/integration-tests/run.sh --nightly[=SCALE] … the long variants; the tag `nightly` selects tests that have no short one
#
# For ./check, --plan=FILE limits the classes to those of a plan, and --in-order starts them in its order.
# Extra options for the test JVM: IT_OPTS="-Dit.seed=1 -Dit.keep=1". The last line is `N passed, N failed, N skipped`.
set -uo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 1
# shellcheck source=.ci/suites.sh
source .ci/suites.sh
module=testing/integration-tests
safety='chaos | crash | safety'
nightly=0 may_be_empty=false at_once=4 tags='' excluded=$nightly_tags classes=() options=()
plan=$(tests_of $module)
# The longest classes have an @Order, so that they start first.
order=("-Djunit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer\$OrderAnnotation")

for arg in "$@"; do
  case $arg in
    --nightly | --nightly=*)
      nightly=${arg#--nightly} nightly=${nightly#=} nightly=${nightly:-1} excluded=ecosystem
      options+=(-Djunit.jupiter.execution.timeout.default=12h)
      ;;
    --plan=*) plan=$(grep "^$module " "${arg#*=}") may_be_empty=true ;;
    --in-order) order=() ;;
    # Their loads run for as long as they take, so more at once would cost CPU time.
    safety) at_once=2 tags+=" | $safety" ;;
    others) excluded+=" | $safety | history" ;;
    node | tools | files | fault | crash | cluster | chaos | history) tags+=" | $arg" ;;
    ecosystem) tags+=" | $arg" excluded=nightly ;;
    nightly) tags+=" | $arg" excluded="$integration_tags | upgrade" ;;
    *Test)
      classes+=("$(grep "\.$arg\$" <<<"$plan")") || { echo "run.sh: there is no class $arg" >&2 && exit 2; }
      ;;
    -h | --help)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' $module/run.sh
      exit 0
      ;;
    *)
      echo "run.sh: unknown argument $arg" >&2
      exit 2
      ;;
  esac
done
if [ ${#classes[@]} -eq 0 ]; then
  tags=${tags# | }
  tags="(${tags:-$integration_tags}) & !($excluded)"
else
  plan=$(printf '%s\n' "${classes[@]}") tags='!nightly'
  [ "$nightly" = 0 ] || tags='any() | none()'
fi
[ -n "$plan" ] || exit 0
.ci/build.sh || exit 1

# The tests mostly wait for starts, elections and timeouts, so several classes run at once. Classes that measure time are
# @Isolated, and run alone at the end.
parallel=-Djunit.jupiter.execution.parallel
options+=(
  "$parallel.enabled=true"
  "$parallel.mode.classes.default=concurrent"
  "$parallel.config.executor-service=worker_thread_pool"
  "$parallel.config.strategy=fixed"
  "$parallel.config.fixed.parallelism=$at_once"
)
export CHRONIK_TEST_LOGS=${CHRONIK_TEST_LOGS:-$PWD/$module/target/logs}
echo "full output: ${CHRONIK_TEST_LOGS#"$PWD/"}/integration-tests.log"
# shellcheck disable=SC2086 # several options in one variable
.ci/launch "$tags" -da -Xmx3g "-Dit.nightly=$nightly" "${options[@]}" ${order[@]+"${order[@]}"} ${IT_OPTS:-} <<<"$plan" || exit
$may_be_empty || ! grep -aqx 'check> 0 passed, 0 failed, 0 skipped' "$CHRONIK_TEST_LOGS/integration-tests.log" ||
  { echo "run.sh: no test was selected; some run only with --nightly" >&2 && exit 1; }

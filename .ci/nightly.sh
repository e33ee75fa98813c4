#!/usr/bin/env bash
# Sourced by ./check: the stages of --nightly, which CONTRIBUTING.md describes. They run one after the other.
# shellcheck disable=SC2154 # The variables are from check, build.sh and suites.sh.
nightly_stages=(ecosystem upgrade years simulations fuzz queries node fault crash cluster chaos memory requests limits overload
  churn caps semantic-search console packages bench speed)
scale=1

nightly_stage() {
  case $1 in
    ecosystem) testing/integration-tests/run.sh ecosystem ;;
    upgrade) one_test testing/integration-tests/upgrade.sh af6ff0d && one_test testing/integration-tests/upgrade.sh 56d5fe4 &&
      one_test testing/integration-tests/upgrade.sh e0a2483 && one_test testing/integration-tests/upgrade.sh 1145487 &&
      soak ReleasedLinkTest UpgradeEventsTest ;;
    years) one_test testing/integration-tests/years.sh "$(scaled 12)" ;;
    simulations) nightly_simulations ;;
    fuzz)
      grep -vE '^(testing/simulator|core/metadata|services/(sql|iceberg|postgres|search)) ' "$planned" | fuzz 100 &&
        grep -E '^(core/metadata|services/(sql|iceberg|postgres|search)) ' "$planned" | fuzz 25
      ;;
    queries) grep '^services/sql ' "$planned" | nightly_tests -Dtest.nodes=1 && grep -v '^testing/integration-tests ' "$planned" | nightly_tests ;;
    node) soak node tools files ;;
    fault | crash | cluster | chaos) soak "$1" ;;
    memory) IT_OPTS="-Dtest.scale=$(scaled 2) ${IT_OPTS:-}" soak nightly ;;
    requests) one_test testing/integration-tests/requests.sh run "$(scaled 10000000)" ;;
    limits) one_test testing/integration-tests/limits.sh ;;
    overload) one_test testing/integration-tests/overload.sh "$(scaled 300)" ;;
    # The end is compared with the tenth minute.
    churn) one_test ./chronik bench compare --case scale-churn --quiet-minutes "$(scaled 60 12)" --work-dir .cache/check/churn ;;
    caps) shrunk_caps ;;
    semantic-search) one_test semantic_search ;;
    console) one_test apps/console/browser/run scale && one_test apps/console/browser/run sign-on ;;
    packages) packaging/test/run nightly ;;
    bench) one_test ./chronik bench quick ;;
    speed) one_test .ci/speed "$(git rev-list -1 --before='25 hours ago' HEAD)" ;;
  esac
}

# Prints $1 times the scale factor, and at least $2, or 1.
scaled() {
  awk "BEGIN { n = int($1 * $scale + 0.5); printf \"%.0f\", (n < ${2:-1} ? ${2:-1} : n) }"
}

# fuzz TIMES: reads a plan.
fuzz() {
  .ci/launch "$unit_tags | simulation" -Dtest.scale="$(scaled "$1")" -XX:TieredStopAtLevel=4 -Djunit.jupiter.execution.timeout.mode=disabled
}

# nightly_tests [JVM-OPTION...]: reads a plan.
nightly_tests() {
  with_tag nightly | .ci/launch nightly -Djunit.jupiter.execution.timeout.default=12h "$@"
}

soak() {
  testing/integration-tests/run.sh "--nightly=$scale" "$@"
}

# Runs all tests, the integration tests with the caps of one seed, and names the caps that none has reached.
shrunk_caps() {
  local seed=${CHRONIK_CAPS_SEED:-$((RANDOM * 32768 + RANDOM))} reached result=0
  reached=$(mktemp -d) || return
  echo "caps: replay with CHRONIK_CAPS_SEED=$seed ./check --nightly caps"
  CHRONIK_TEST_JVMS=3 unit_tests "$planned" "-Dchronik.test.caps.directory=$reached" || result=1
  simulations "$planned" "-Dchronik.test.caps.directory=$reached" || result=1
  IT_OPTS="-Dchronik.test.caps.seed=$seed -Dchronik.test.caps.directory=$reached ${IT_OPTS:-}" \
    testing/integration-tests/run.sh node tools files crash cluster chaos || result=1
  unreached_caps "$reached"
  rm -r "$reached"
  return $result
}

# unreached_caps DIRECTORY: the formatter may put a cap's name on a line of its own.
unreached_caps() {
  local name
  git grep -h -A1 'Cap\.of(' -- '*/src/main/*.java' | tr -d ' \n' | grep -o 'Cap\.of("[^"]*' | cut -d '"' -f 2 | sort -u |
    while read -r name; do [ -e "$1/$name" ] || echo "caps: no test has reached $name"; done
}

semantic_search() {
  local home=${CHRONIK_CACHE:-$HOME/.cache/chronik}/semantic-search
  python3 -m venv "$home" && "$home/bin/pip" -q install huggingface_hub numpy onnxruntime 'tokenizers>=1' &&
    "$home/bin/python" testing/integration-tests/semantic_search.py "$program"
}

read_nightly_options() {
  local named=()
  while [ $# -gt 0 ]; do
    case $1 in
      --list) printf '%s\n' "${nightly_stages[@]}" && exit ;;
      --scale)
        [[ ${2:-} =~ ^[0-9]*\.?[0-9]+$ && $2 =~ [1-9] ]] || usage_error "--scale needs a number above 0, such as 0.1"
        scale=$2
        shift
        ;;
      *)
        [[ " ${nightly_stages[*]} " == *" $1 "* ]] || usage_error "$1 is not a nightly stage (${nightly_stages[*]})"
        named+=("$1")
        ;;
    esac
    shift
  done
  [ ${#named[@]} -eq 0 ] || nightly_stages=("${named[@]}")
}

check_nightly() {
  local stage
  start setup .ci/setup --nightly "${nightly_stages[@]}"
  is_built || run build build || return
  is_program_built || run program build_program || return
  await setup || return
  all_tests >"$planned"
  for stage in "${nightly_stages[@]}"; do run "$stage" nightly_stage "$stage"; done
}

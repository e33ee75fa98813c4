#!/usr/bin/env bash
# Sourced by ./check: --simulate, and the nightly stage of the simulation (docs/contributing/simulation.md).
# shellcheck disable=SC2154 # The variables are from check.
jacoco_version=0.8.16
covered_modules=(core/log core/replication node/partitions broker/tiers)

# simulate --simulate[-PRESET] SEED [COUNT | normal]
simulate() {
  local preset=${1#--simulate} count=1 options=(-Dsim.trace=true "-Dsim.caps=${3:-shrunk}")
  [[ ${2:-} =~ ^[0-9]+$ && $# -le 3 && ${3:-normal} =~ ^(normal|[0-9]+)$ ]] || usage_error "$1 needs a seed, and may have a count"
  [ "${3:-normal}" = normal ] || count=$3 options=(-Dsim.trace=false)
  preset=${preset#-}
  find_tools
  mkdir -p "$(dirname "$built")"
  is_built || build -q || exit
  cd testing/simulator || exit
  exec "$JAVA_HOME/bin/java" @../../.ci/test-jvm.args @src/test/jvm.args -ea "${options[@]}" \
    -cp "target/test-classes:$(<target/test.classpath)" io.chronik.simulator.Seeds "${preset:-free}" "$2" "$count"
}

nightly_simulations() {
  local out=$PWD/.cache/check/coverage artifact result=0
  rm -rf "$out"
  for artifact in "agent:$jacoco_version:jar:runtime" "cli:$jacoco_version:jar:nodeps"; do
    maven -q -N dependency:copy "-Dartifact=org.jacoco:org.jacoco.$artifact" "-DoutputDirectory=$out" -Dmdep.stripVersion || return
  done
  simulations <(grep -v '^testing/simulator ' "$planned") || result=1
  simulations <(grep '^testing/simulator ' "$planned") -Dsim.scale="$(scaled 50)" -Dsim.handover.seeds="$(scaled 1000 50)" \
    "-javaagent:$out/org.jacoco.agent-runtime.jar=destfile=$out/seeds.exec,includes=io.chronik.*,excludes=io.chronik.simulator.*" || result=1
  untaken_branches "$out" && return $result
}

# untaken_branches DIRECTORY: prints the totals of each package, and writes the sources with their branches marked.
untaken_branches() {
  local module inputs=()
  for module in "${covered_modules[@]}"; do inputs+=(--classfiles "$module/target/classes" --sourcefiles "$module/src/main/java"); done
  "$JAVA_HOME/bin/java" -jar "$1/org.jacoco.cli-nodeps.jar" report "$1/seeds.exec" "${inputs[@]}" --quiet --csv "$1/classes.csv" --html "$1" || return
  awk -F , 'NR > 1 { missed[$2] += $6; all[$2] += $6 + $7 }
    END { for (name in all) if (missed[name]) print "simulation: " name ": no seed took " missed[name] " of " all[name] " branches" }' "$1/classes.csv" | sort
  echo "simulation: each branch is marked in $1/index.html"
}

#!/usr/bin/env bash
# Sourced by ./check: runs stages side by side, shows their progress, and adds up their results.
#
# A stage is a command whose output goes to $logs/NAME.log. It may print lines that begin with `skipped:`, `failed:`,
# `slow:` or `not reached:`, and `N passed, N failed[, N skipped]`, which the summary repeats and adds up.
logs=$PWD/.cache/check
stages=() stage_pids=() stage_results=() stage_starts=() stage_seconds=()
stages_not_reached=() stop_seconds=''

begin_stages() {
  mkdir -p "$logs"
  next_progress=20
  trap stop_stages EXIT
  trap 'exit 130' INT TERM HUP
}

# limit_minutes MINUTES: no stage starts later than that, and one that still runs at twice that time fails.
limit_minutes() {
  stop_seconds=$(($1 * 60))
}

# Prints that limit as a second of the epoch.
stop_time() {
  echo $(($(date +%s) - SECONDS + stop_seconds))
}

stop_stages() {
  local i
  for i in "${!stages[@]}"; do
    [ -n "${stage_results[i]}" ] || kill -- "-${stage_pids[i]}" 2>/dev/null
  done
}

say() {
  printf '[%2d:%02d] %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# start NAME COMMAND...: starts a stage in a process group of its own.
start() {
  if [ -n "$stop_seconds" ] && [ $SECONDS -ge "$stop_seconds" ]; then
    stages_not_reached+=("$1")
    return
  fi
  say "$1: started"
  rm -rf "${logs:?}/$1" "$logs/$1".{log,times}
  set -m
  (
    export CHRONIK_TEST_LOGS=$logs/$1
    ("${@:2}")
    result=$?
    times >"$logs/$1.times"
    exit $result
  ) </dev/null >>"$logs/$1.log" 2>&1 &
  set +m
  stages+=("$1") stage_pids+=($!) stage_results+=('') stage_starts+=("$SECONDS")
}

# idle COMMAND...: as the command of a stage, runs it at the lowest CPU priority.
idle() {
  sh -c 'renice -n 19 -p $PPID' >/dev/null 2>&1
  "$@"
}

# one_test COMMAND...: counts it as a test.
one_test() {
  "$@" && echo "1 passed, 0 failed"
}

# await NAME...: waits for these stages, and succeeds if all of them did.
await() {
  local i result=0
  for i in "${!stages[@]}"; do
    [[ " $* " == *" ${stages[i]} "* ]] || continue
    while [ -z "${stage_results[i]}" ]; do
      sleep 0.3
      watch_stages
    done
    [ "${stage_results[i]}" -eq 0 ] || result=1
  done
  return $result
}

# run NAME COMMAND...
run() {
  start "$@"
  await "$1"
}

watch_stages() {
  local i
  for i in "${!stages[@]}"; do
    [ -z "${stage_results[i]}" ] || continue
    if ! kill -0 "${stage_pids[i]}" 2>/dev/null; then
      wait "${stage_pids[i]}"
      stage_results[i]=$? stage_seconds[i]=$((SECONDS - stage_starts[i]))
      show_result "${stages[i]}" "${stage_results[i]}"
    elif [ -n "$stop_seconds" ] && [ $SECONDS -ge $((2 * stop_seconds)) ]; then
      echo "[ERROR] still running after $((SECONDS / 60)) minutes" >>"$logs/${stages[i]}.log"
      kill -KILL -- "-${stage_pids[i]}" 2>/dev/null
    elif [ $SECONDS -ge "$next_progress" ]; then
      say "${stages[i]}: $(progress_of "$logs/${stages[i]}.log")"
    fi
  done
  # Less often in a run of hours.
  [ $SECONDS -lt "$next_progress" ] || next_progress=$((SECONDS + 20 + SECONDS / 30))
}

# Counts the finished tests. Of other output, prints the last line.
progress_of() {
  awk -F '[:,] *' '/^ran: / { done += $3; last = $2; next }
    /^failed: / { failed++ }
    NF && !done && !/WARNING|\] *-*$/ { last = substr($0, 1, 100) }
    END { print done ? done " tests done" (failed ? ", " failed " FAILED" : "") ", last " last : last ? last : "running" }' "$1"
}

# Prints the CPU seconds of a stage that has ended, with all processes that it has waited for.
cpu_seconds_of() {
  tr , . 2>/dev/null <"$logs/$1.times" | awk -F '[ms] *' '{ cpu += 60 * ($1 + $3) + $2 + $4 } END { print int(cpu) }'
}

show_result() {
  local log=$logs/$1.log context=4
  grep '^setup: ' "$log"
  if [ "$2" -eq 0 ]; then
    say "$1: passed"
    return
  fi
  say "$1: FAILED (exit code $2); the full output is in ${log#"$PWD/"}$([ ! -d "$logs/$1" ] || echo " and $1/")"
  [ ! -d "$logs/$1" ] || context=0
  { grep -a -m 300 -A $context -E '^failed: |^\[ERROR\]|^\[WARNING\].*\.java' "$log" || tail -n 150 "$log"; } | cut -c 1-400
}

# Waits for all stages, prints the summary, and succeeds if some tests ran and nothing failed.
end_stages() {
  local i cpu all_cpu=0 result=0 files=()
  await "${stages[@]}" || result=1
  printf '\n%7s %7s\n' time CPU
  for i in "${!stages[@]}"; do
    cpu=$(cpu_seconds_of "${stages[i]}")
    all_cpu=$((all_cpu + cpu))
    printf '%5d s %5d s  %s%s\n' "${stage_seconds[i]}" "$cpu" "${stages[i]}" "$([ "${stage_results[i]}" -eq 0 ] || echo ' FAILED')"
    files+=("$logs/${stages[i]}.log")
    # A stage can fail without a failed test.
    [ "${stage_results[i]}" -eq 0 ] || grep -qE '^[0-9]+ passed, [1-9]' "${files[i]}" ||
      printf '\nfailed: stage %s\n0 passed, 1 failed\n' "${stages[i]}" >>"${files[i]}"
  done
  printf '%5d s %5d s  in all\n' $SECONDS $all_cpu
  [ ${#stages_not_reached[@]} -eq 0 ] || printf 'not reached: the stage %s\n' "${stages_not_reached[@]}"
  grep -ahE '^not reached: ' "${files[@]}" | cut -d ' ' -f 3 | xargs -n 6 | sed -n 's/^./not reached: &/p'
  grep -ahE '^(skipped|slow|caps): ' "${files[@]}"
  awk '/^failed: / { print }
    /^[0-9]+ passed, [0-9]+ failed/ { passed += $1; failed += $3; skipped += $5 }
    END { print passed + 0 " passed, " failed + 0 " failed" (skipped ? ", " skipped " skipped" : ""); exit failed || !passed }' \
    "${files[@]}" && return $result
}

# shellcheck shell=bash
# Runs and times the sections of .ci/run. The section NAME is the function run_NAME.

scratch=$(mktemp -d)
touch "$scratch/times" "$scratch/skipped" "$scratch/tests.log"
trap 'print_times; rm -rf "$scratch"' EXIT

heading() { printf '\n=== %s (at %d s)\n' "$*" "$SECONDS"; }

# skip REASON: says now, and again in the summary, that a section could not do its work.
skip() { echo "Skipped: $*" | tee -a "$scratch/skipped"; }

has_run() { grep -q " $1$" "$scratch/times"; }

# sections NAME…: runs those that have not run yet, so a section can name the ones that it needs.
sections() {
  local name start
  for name; do
    declare -F "run_$name" >/dev/null && continue
    echo "ci: unknown section $name; use $(compgen -A function run_ | cut -c 5- | xargs)" >&2
    exit 2
  done
  for name; do
    if has_run "$name"; then continue; fi
    start=$SECONDS
    "run_$name"
    printf '%5d s  %s\n' $((SECONDS - start)) "$name" >>"$scratch/times"
  done
}

# side_by_side 'NAME…' 'NAME…': runs two lists of sections at once, because most use only one core.
# Both are background jobs, since bash would ignore "set -e" in a function that is followed by "||".
side_by_side() {
  local first second status=0
  # shellcheck disable=SC2086
  sections $1 &
  first=$!
  # shellcheck disable=SC2086
  sections $2 >"$scratch/second.log" 2>&1 &
  second=$!
  wait "$first" || status=$?
  wait "$second" || status=$?
  cat "$scratch/second.log"
  return "$status"
}

print_times() {
  [ -s "$scratch/times" ] || return 0
  printf '\nSections that passed (some run side by side):\n'
  cat "$scratch/times"
  printf '%5d s  in total\n\n' "$SECONDS"
  grep -A 10 '^Slowest files:' "$scratch/tests.log" || true
  cat "$scratch/skipped"
}

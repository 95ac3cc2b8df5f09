# shellcheck shell=bash
# Runs and times the sections of .ci/run. The section NAME is the function run_NAME.

scratch=$(mktemp -d)
touch "$scratch/times" "$scratch/skipped" "$scratch/tests.log"
trap 'print_times; rm -rf "$scratch"' EXIT

heading() { printf '\n=== %s (at %d s)\n' "$*" "$SECONDS"; }

# skip REASON: says now, and again in the summary, that a section could not do its work.
skip() { echo "Skipped: $*" | tee -a "$scratch/skipped"; }

has_run() { grep -q " $1$" "$scratch/times"; }

# Sets cpu to the CPU seconds of the programs that this shell has waited for. It cannot print them,
# because a command substitution is a new shell, whose count starts at 0.
read_cpu() {
  local file=$scratch/cpu.$BASHPID
  times >"$file"
  cpu=$(awk -F '[ms ]+' 'NR == 2 { printf "%d", 60 * ($1 + $3) + $2 + $4 }' "$file")
}

# sections NAME…: runs those that have not run yet, so a section can name the ones that it needs.
sections() {
  local name start cpu cpu_before
  for name; do
    declare -F "run_$name" >/dev/null && continue
    echo "ci: unknown section $name; use $(compgen -A function run_ | cut -c 5- | xargs)" >&2
    exit 2
  done
  for name; do
    if has_run "$name"; then continue; fi
    start=$SECONDS
    read_cpu
    cpu_before=$cpu
    "run_$name"
    read_cpu
    printf '%5d s  %5d s  %s\n' $((SECONDS - start)) $((cpu - cpu_before)) "$name" \
      >>"$scratch/times"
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
  printf '\nSections that passed (some run side by side):\nelapsed      CPU\n'
  cat "$scratch/times"
  read_cpu
  printf '%5d s  %5d s  in total\n\n' "$SECONDS" "$cpu"
  sed -n '/^Slowest files:/,/^$/p' "$scratch/tests.log"
  cat "$scratch/skipped"
}

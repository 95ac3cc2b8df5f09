#!/usr/bin/env bash
# Fails for each input of the Action that has no effect. action.yml puts them in the environment.
set -euo pipefail
# GitHub's expressions ignore case too.
shopt -s nocasematch

status=0

# reject INPUT REASON
reject() {
  echo "::error::The input \"$1\" $2."
  status=2
}

# unused INPUT VALUE DEFAULT CONDITION: for an input that no step of this run uses.
unused() { [[ $2 == "$3" ]] || reject "$1" "has no effect $4"; }

# flag INPUT VALUE
flag() { [[ $2 == true || $2 == false ]] || reject "$1" 'is neither true nor false'; }

if [[ -z $PROOFS ]]; then
  unused n "$PROCESSES" '' 'without "verify"'
  unused f "$MAX_FAILURES" '' 'without "verify"'
  unused failures "$FAILURE_MODEL" '' 'without "verify"'
fi

if [[ -z $SCENARIOS ]]; then
  unused forbid-unchecked "$FORBID_UNCHECKED" true 'without "scenarios"'
else
  flag forbid-unchecked "$FORBID_UNCHECKED"
fi

if [[ -n $PROOFS || -n $SCENARIOS ]]; then
  not_grading='with "verify" or "scenarios", because nothing is graded'
  unused assignment "$ASSIGNMENT" homework.json "$not_grading"
  unused answers "$ANSWERS" . "$not_grading"
  unused single "$SINGLE" false "$not_grading"
  unused hints "$HINTS" '' "$not_grading"
else
  flag single "$SINGLE"
fi

if [[ -n $PROOFS && -z $SCENARIOS ]]; then
  unused trust "$TRUST" false 'with "verify", which runs no algorithm'
else
  flag trust "$TRUST"
fi

exit "$status"

#!/usr/bin/env bash
# Builds the proofs and the extracted checker, and says what each theorem rests on. --install
# installs Coq first (Debian). All results are in formal/build.
set -euo pipefail
cd "$(dirname "$0")"

if [ "${1:-}" = --install ]; then
  as_root=$([ "$(id -u)" = 0 ] || echo sudo)
  $as_root apt-get update --quiet
  $as_root apt-get install --yes --quiet --no-install-recommends coq ocaml-nox
fi
command -v coqc >/dev/null || { echo 'Coq is missing: formal/build.sh --install' >&2; exit 2; }

rm -rf build
mkdir build
cp ./*.v judge.ml build
cd build

echo 'Proofs, in their order:'
for file in $(grep '\.v$' ../_CoqProject); do
  echo "  $file"
  coqc -Q . SameView "$file"
done

echo 'What the theorems rest on:'
coqc -Q . SameView Assumptions.v >assumptions
paste -d ' ' <(sed -n 's/^Print Assumptions \(.*\)\.$/  \1:/p' Assumptions.v) assumptions
if grep -qv '^Closed under the global context$' assumptions; then
  echo 'A theorem rests on an assumption.' >&2
  exit 1
fi

echo 'The checker in OCaml: formal/build/judge'
coqc -Q . SameView Extract.v
ocamlopt -o judge checker.mli checker.ml judge.ml

# wrong TITLE FILE OLD NEW LEMMA: with OLD replaced by NEW in FILE, the proof must fail in LEMMA.
wrong() {
  local title=$1 file=$2 old=$3 new=$4 lemma=$5 text message line found
  rm -rf wrong
  mkdir wrong
  cp {Model,Crashes,Views,Similarity,Difference,Checker,Problem}.vo "../$file" wrong
  text=$(<"wrong/$file")
  [[ $text == *"$old"* ]] || { echo "$file does not contain: $old" >&2; exit 1; }
  echo "${text/"$old"/"$new"}" >"wrong/$file"
  if message=$(cd wrong && coqc -Q . SameView "$file" 2>&1); then
    echo "A checker with this error is still proven right: $title" >&2
    exit 1
  fi
  line=$(sed -n "s/^File \"\.\/$file\", line \([0-9]*\),.*/\1/p" <<<"$message" | head -n 1)
  found=$(head -n "${line:-1}" "wrong/$file" |
    sed -n 's/^ *\(Lemma\|Theorem\) \([a-z_]*\) .*/\2/p' | tail -n 1)
  [ "$found" = "$lemma" ] || { echo "$title: failed in '$found': $message" >&2; exit 1; }
  echo "  $title: $lemma"
}

echo 'Errors in the checker, and the lemma that does not hold any more:'
wrong 'the witness is faulty in one execution' Checker.v \
  'is_correct a p && is_correct b p' 'is_correct a p && is_correct a p' is_witness_sound
wrong 'D_k forgets who is told' Difference.v \
  '(fun q => member q before) (heard a k p)' '(fun q => member q before) []' outside_after_step
wrong 'the last execution is not looked at' Checker.v \
  '[] => is_unanimous a true' '[] => true' check_links_sound
wrong 'lost messages of the last round are not counted' Checker.v \
  '(seq 1 (rounds m))' '(seq 0 (rounds m))' check_execution_sound
wrong 'a faulty witness binds the others without uniform agreement' ProblemChecker.v \
  '(uniform P || is_correct b p)' '(true || is_correct b p)' carries_sound
wrong 'the witness may crash before the deadline' ProblemChecker.v \
  '&& computes b (due m P a) p' '&& computes a (due m P a) p' carries_sound
wrong 'a failure does not allow an abort' ProblemChecker.v \
  'else if is_unanimous e true' 'else if true' forced_sound

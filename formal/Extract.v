(** * The checker as an OCaml program: checker.ml, which judge.ml reads chains for

    Numbers become OCaml's machine integers, and booleans, lists and pairs OCaml's own. *)

From Coq Require Import Arith Extraction ExtrOcamlBasic ExtrOcamlNatInt.
From SameView Require Import Model Checker ProblemChecker.

Extract Constant Nat.eq_dec => "(fun (x : int) y -> x = y)".
Extraction "checker.ml" check check_problem.

(** What each theorem rests on. build.sh demands that the answer is "nothing" every time. *)

From SameView Require Import Views Similarity Difference Checker LowerBound FloodSet Tokens.
From SameView Require Import ProblemChecker.

Print Assumptions view_determines.
Print Assumptions link.
Print Assumptions chain.
Print Assumptions ends.
Print Assumptions difference_correct.
Print Assumptions check_sound.
Print Assumptions textbook_links.
Print Assumptions lower_bound.
Print Assumptions upper_bound.
Print Assumptions n_minus_one.
Print Assumptions exact_bound.
Print Assumptions checked_once.
Print Assumptions check_problem_sound.
Print Assumptions solvable_alone.

(** * Other agreement problems

    A problem has a validity condition, uniform or non-uniform agreement, and a deadline. These are
    the definitions of src/model/problem/problem.ts and src/kernel/model/model.ts. *)

From Coq Require Import List Arith Bool.
From SameView Require Import Model.
Import ListNotations.

Inductive validity_condition := Proposed | Unanimous | Commit | Weak | Sender.

(** Entry [e] of [deadline] is the round by which the correct processes decide if [e] processes are
    faulty. Without an entry, they decide by the last round. *)
Record problem := Problem { condition : validity_condition; uniform : bool; deadline : list nat }.

(** What [p] has decided by the end of round [k]. Its first decision is final, and it keeps sending
    after it. An algorithm that only decides in the last round counts the rounds in its state. *)
Fixpoint decided (A : algorithm) (e : execution) (k p : nat) : option bool :=
  match k with
  | 0 => decide A (state_of A e 0 p)
  | S j =>
      match decided A e j p with
      | Some v => Some v
      | None => decide A (state_of A e k p)
      end
  end.

(** The round by which the correct processes of [e] must decide. *)
Definition due (m : model) (P : problem) (e : execution) : nat :=
  Nat.min (rounds m) (nth (length (faulty e)) (deadline P) (rounds m)).

Definition failure_free (e : execution) : Prop := crashes e = [] /\ omissions e = [].

Definition all_inputs (e : execution) (v : bool) : Prop := forall w, In w (inputs e) -> w = v.

(** Whether a correct process may decide [v]. For [Commit], [true] is commit and [false] is abort. *)
Definition allows (c : validity_condition) (e : execution) (v : bool) : Prop :=
  match c with
  | Proposed => In v (inputs e)
  | Unanimous => forall w, all_inputs e w -> v = w
  | Weak => failure_free e -> forall w, all_inputs e w -> v = w
  | Commit => if v then all_inputs e true else In false (inputs e) \/ ~ failure_free e
  | Sender => In 0 (correct e) -> v = input e 0
  end.

(** Agreement binds the correct processes or, if it is uniform, all of them. *)
Definition is_bound (P : problem) (e : execution) (p : nat) : Prop :=
  In p (correct e) \/ (uniform P = true /\ In p (processes e)).

Record solves (A : algorithm) (m : model) (P : problem) : Prop := {
  decides_in_time : forall e p,
    is_execution m e -> In p (correct e) -> decided A e (due m P e) p <> None;
  decides_the_same : forall e p q v w,
    is_execution m e -> is_bound P e p -> is_bound P e q ->
    decided A e (rounds m) p = Some v -> decided A e (rounds m) q = Some w -> v = w;
  decides_validly : forall e p v,
    is_execution m e -> In p (correct e) -> decided A e (rounds m) p = Some v ->
    allows (condition P) e v
}.

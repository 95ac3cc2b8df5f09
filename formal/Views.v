(** * Views determine states (lemma L1) *)

From Coq Require Import List Arith Bool.
From SameView Require Import Model.
Import ListNotations.

(** The state that [p] is in when it has this view. *)
Fixpoint replay (A : algorithm) (p : nat) (v : view) : state A :=
  match v with
  | Start _ x => initial A p x
  | Step before received =>
      receive A (replay A p before)
        (map (fun heard => match heard with (q, u) => (q, send A (replay A q u) p) end) received)
  end.

Lemma state_of_view : forall A e k p, state_of A e k p = replay A p (view_of e k p).
Proof.
  intros A e k.
  induction k as [| k IH]; intros p; simpl.
  - reflexivity.
  - destruct (computes e (S k) p); simpl.
    + rewrite IH, map_map.
      f_equal. apply map_ext. intros q. rewrite IH. reflexivity.
    + apply IH.
Qed.

(** L1: equal views, equal states, for every algorithm. *)
Theorem view_determines : forall A a b k p,
  view_of a k p = view_of b k p -> state_of A a k p = state_of A b k p.
Proof.
  intros A a b k p same.
  rewrite !state_of_view, same. reflexivity.
Qed.

(** ** How to show that views are equal

    [unaware k p] says that [p] has not noticed any difference between [a] and [b] by the end of
    round [k]. If this is kept from round to round, the views are equal. *)
Section Unaware.
  Variables a b : execution.
  Variable unaware : nat -> nat -> Prop.

  Hypothesis same_processes : processes a = processes b.
  Hypothesis same_input : forall p, unaware 0 p -> input a p = input b p.
  Hypothesis unaware_before : forall k p, unaware (S k) p -> unaware k p.
  Hypothesis same_step : forall k p, unaware (S k) p -> computes a (S k) p = computes b (S k) p.
  Hypothesis same_heard : forall k p,
    unaware (S k) p -> computes a (S k) p = true -> heard a (S k) p = heard b (S k) p.
  Hypothesis heard_unaware : forall k p q,
    unaware (S k) p -> computes a (S k) p = true -> In q (heard a (S k) p) -> unaware k q.

  Theorem same_view : forall k p, unaware k p -> view_of a k p = view_of b k p.
  Proof.
    intros k.
    induction k as [| k IH]; intros p here; simpl.
    - rewrite (same_input p here). reflexivity.
    - pose proof (IH p (unaware_before k p here)) as before.
      rewrite <- (same_step k p here).
      destruct (computes a (S k) p) eqn:step.
      + rewrite before, <- (same_heard k p here step).
        f_equal. apply map_ext_in. intros q hears.
        rewrite (IH q (heard_unaware k p q here step hears)). reflexivity.
      + exact before.
  Qed.
End Unaware.

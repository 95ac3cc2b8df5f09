(** * Silencing a process, and why nobody can tell (docs/theory.md) *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Similarity Textbook.
Import ListNotations.

(** ** Crashes, one more *)

Lemma crash_of_crashing : forall e p k reached x,
  crash_of (crashing e p k reached) x = if p =? x then Some (Crash p k reached) else crash_of e x.
Proof. intros. unfold crash_of. simpl. destruct (p =? x); reflexivity. Qed.

Lemma crash_of_itself : forall e p k reached,
  crash_of (crashing e p k reached) p = Some (Crash p k reached).
Proof. intros. rewrite crash_of_crashing, Nat.eqb_refl. reflexivity. Qed.

Lemma crash_of_other : forall e p k reached x,
  x <> p -> crash_of (crashing e p k reached) x = crash_of e x.
Proof.
  intros e p k reached x other. rewrite crash_of_crashing.
  apply Nat.neq_sym, Nat.eqb_neq in other. rewrite other. reflexivity.
Qed.

Lemma silent_cases : forall rest e p k,
  rest = 0 /\ silent rest e p k = e \/ 0 < rest /\ silent rest e p k = crashing e p k [].
Proof. intros [| rest] e p k; [left | right]; split; reflexivity || lia. Qed.

Lemma silent_other : forall rest e p k x,
  x <> p -> crash_of (silent rest e p k) x = crash_of e x.
Proof. intros [| rest] e p k x other; [reflexivity | exact (crash_of_other e p k [] x other)]. Qed.

Lemma silent_omissions : forall rest e p k, omissions e = [] -> omissions (silent rest e p k) = [].
Proof. intros [| rest] e p k none; [exact none | reflexivity]. Qed.

Lemma silent_inputs : forall rest e p k, inputs (silent rest e p k) = inputs e.
Proof. intros [| rest] e p k; reflexivity. Qed.

(** ** Nobody can tell

    Up to round [k] the executions [a] and [b] are the same, but for the message of round [k] from
    [p] to [q]. After round [k] neither [p] nor [q] sends anything. Then all others have the same
    view of both. (With [k] = 0: only the input of [p] differs, and nobody ever hears [p].) *)
Section NobodyCanTell.
  Variables (a b : execution) (p q k r : nat).

  Hypothesis no_omissions_a : omissions a = [].
  Hypothesis no_omissions_b : omissions b = [].
  Hypothesis same_size : length (inputs a) = length (inputs b).
  Hypothesis same_inputs : forall x, 0 < k \/ x <> p -> input a x = input b x.
  Hypothesis same_crashes : forall x, x <> p -> crash_of a x = crash_of b x.
  Hypothesis same_steps : forall j, j < k -> computes a j p = computes b j p.
  Hypothesis same_before : forall j y, j < k -> sends a j p y = sends b j p y.
  Hypothesis same_in_round : forall y, y < length (inputs a) ->
    y <> p -> y <> q -> computes a k y = true -> sends a k p y = sends b k p y.
  Hypothesis silent_after : forall j y, k < j <= r ->
    sends a j p y = false /\ sends b j p y = false /\ sends a j q y = false.

  (** Before round [k] nobody has seen a difference, and later nobody but [p] and [q]. *)
  Let unaware (j x : nat) : Prop :=
    x < length (inputs a) /\ j <= r /\ (j < k \/ x <> p /\ x <> q).

  Lemma same_sends : forall j x y,
    unaware j y -> computes a j y = true -> sends a j x y = sends b j x y.
  Proof.
    intros j x y [in_range [in_time here]] step.
    destruct (Nat.eq_dec x p) as [-> | other].
    - destruct (lt_eq_lt_dec j k) as [[before | ->] | after].
      + exact (same_before j y before).
      + apply same_in_round; [exact in_range | lia | lia | exact step].
      + destruct (silent_after j y) as [in_a [in_b _]]; [lia |]. congruence.
    - apply same_crash_same_sends. exact (same_crashes x other).
  Qed.

  Theorem nobody_can_tell : forall w,
    w < length (inputs a) -> w <> p -> w <> q -> view_of a r w = view_of b r w.
  Proof.
    intros w in_range not_p not_q.
    apply (same_view a b unaware); unfold unaware.
    - intros x here. apply same_inputs. lia.
    - intros j x here. lia.
    - intros j x here. destruct (Nat.eq_dec x p) as [-> | other].
      + apply same_steps. lia.
      + apply same_crash_same_steps. exact (same_crashes x other).
    - intros j x here step. unfold heard, processes. rewrite same_size.
      apply filter_ext. intros y. rewrite !arrives_if_sent by assumption.
      rewrite (same_sends (S j) y x here step). reflexivity.
    - intros j x y here step hears. apply filter_In in hears. destruct hears as [exists_y sent].
      apply in_seq in exists_y. apply andb_true_iff in sent. destruct sent as [_ sent].
      rewrite arrives_if_sent in sent by assumption.
      split; [lia |]. split; [lia |].
      destruct (le_lt_dec (S j) k) as [early | late]; [lia |].
      destruct (silent_after (S j) x) as [p_silent [_ q_silent]]; [lia |].
      right. split; intros ->; congruence.
    - split; [exact in_range | split; [lia | tauto]].
  Qed.
End NobodyCanTell.

(** * Similar executions have the same decision (lemmas L2, L3, L4) *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views.
Import ListNotations.

(** The relation a ~p b: [p] is correct in both executions and has the same view of both. *)
Record similar (m : model) (p : nat) (a b : execution) : Prop := {
  correct_in_first : In p (correct a);
  correct_in_second : In p (correct b);
  looks_the_same : view_of a (rounds m) p = view_of b (rounds m) p
}.

(** [Chain m a es b]: the executions [es] of the model lead from [a] to [b], each similar to the one
    before it with respect to some process. *)
Inductive Chain (m : model) : execution -> list execution -> execution -> Prop :=
  | chain_start : forall a, is_execution m a -> Chain m a [] a
  | chain_link : forall a b c es p,
      is_execution m a -> similar m p a b -> Chain m b es c -> Chain m a (b :: es) c.

(** The relation a ≈ b, the transitive closure. *)
Definition linked (m : model) (a b : execution) : Prop := exists es, Chain m a es b.

(** The decision dec(e): what the first correct process decides, and so every correct one. *)
Definition dec (A : algorithm) (m : model) (e : execution) : option bool :=
  match correct e with
  | p :: _ => decision A m e p
  | [] => None
  end.

Section Consensus.
  Variable A : algorithm.
  Variable m : model.
  Hypothesis solves : solves_consensus A m.

  Lemma dec_of_correct : forall e p,
    is_execution m e -> In p (correct e) -> decision A m e p = dec A m e.
  Proof.
    intros e p valid p_correct.
    unfold dec.
    destruct (correct e) as [| q others] eqn:all; [destruct p_correct |].
    assert (q_correct : In q (correct e)) by (rewrite all; left; reflexivity).
    rewrite <- all in p_correct.
    destruct (decision A m e p) as [v |] eqn:p_decides.
    - destruct (decision A m e q) as [w |] eqn:q_decides.
      + f_equal.
        exact (agreement A m solves e p q v w valid p_correct q_correct p_decides q_decides).
      + destruct (termination A m solves e q valid q_correct q_decides).
    - destruct (termination A m solves e p valid p_correct p_decides).
  Qed.

  (** L2: if a ~p b, then dec(a) = dec(b). *)
  Theorem link : forall p a b,
    is_execution m a -> is_execution m b -> similar m p a b -> dec A m a = dec A m b.
  Proof.
    intros p a b valid_a valid_b [p_in_a p_in_b same].
    rewrite <- (dec_of_correct a p valid_a p_in_a), <- (dec_of_correct b p valid_b p_in_b).
    unfold decision. rewrite (view_determines A a b _ p same). reflexivity.
  Qed.

  Lemma chain_begins : forall a es b, Chain m a es b -> is_execution m a.
  Proof. intros a es b chain. destruct chain; assumption. Qed.

  (** L3: if a ≈ b, then dec(a) = dec(b). *)
  Theorem chain : forall a b, linked m a b -> dec A m a = dec A m b.
  Proof.
    intros a b [es chain].
    induction chain as [a valid | a b c es p valid similar rest IH].
    - reflexivity.
    - rewrite (link p a b valid (chain_begins b es c rest) similar). exact IH.
  Qed.
End Consensus.

(** ** Chains put together *)

Lemma chain_append : forall m a es b fs c,
  Chain m a es b -> Chain m b fs c -> Chain m a (es ++ fs) c.
Proof.
  intros m a es b fs c first second.
  induction first as [a valid | a a' b es p valid similar rest IH]; simpl.
  - exact second.
  - exact (chain_link m a a' c _ p valid similar (IH second)).
Qed.

Lemma similar_symmetric : forall m p a b, similar m p a b -> similar m p b a.
Proof.
  intros m p a b [in_a in_b same].
  split; [exact in_b | exact in_a | symmetry; exact same].
Qed.

(** A link from [a] to the end of a chain, and the chain in reverse. *)
Lemma chain_reverse : forall m p a b es b',
  is_execution m a -> Chain m b es b' -> similar m p a b' -> Chain m a (rev (b :: es)) b.
Proof.
  intros m p a b es b' valid chain similar.
  induction chain as [b valid_b | b c b' es q valid_b link rest IH].
  - exact (chain_link m a b b [] p valid similar (chain_start m b valid_b)).
  - simpl. apply chain_append with (b := c).
    + exact (IH similar).
    + apply chain_link with (p := q).
      * exact (chain_begins m c es b' rest).
      * apply similar_symmetric. exact link.
      * exact (chain_start m b valid_b).
Qed.

Lemma chain_ends : forall m a es b, Chain m a es b -> is_execution m b.
Proof. intros m a es b chain. induction chain; assumption. Qed.

(** From an execution to [target] in three steps: [there], one link, and [back] in reverse, where
    [back] is the way from [target]. *)
Definition detour (there : list execution) (target : execution) (back : list execution) :=
  there ++ rev (target :: back).

Lemma chain_detour : forall m p a there a' b back b',
  Chain m a there a' -> Chain m b back b' -> similar m p a' b' -> Chain m a (detour there b back) b.
Proof.
  intros m p a there a' b back b' first second link.
  apply chain_append with (b := a'); [exact first |].
  exact (chain_reverse m p a' b back b' (chain_ends m a there a' first) second link).
Qed.

(** ** The ends *)

(** The execution α^i of n processes: no failures occur, and only p0 ... p(i-1) propose 1. *)
Definition alpha (n i : nat) : execution := Execution (repeat true i ++ repeat false (n - i)) [].

Lemma alpha_length : forall n i, i <= n -> length (inputs (alpha n i)) = n.
Proof. intros n i small. simpl. rewrite app_length, !repeat_length. lia. Qed.

Lemma alpha_valid : forall m i, i <= size m -> is_execution m (alpha (size m) i).
Proof.
  intros m i small. split.
  - apply (alpha_length (size m) i small).
  - apply Nat.le_trans with (m := 0); [| lia].
    exact (few_faulty_if_few_crashes (alpha (size m) i) eq_refl).
  - constructor.
  - intros c [].
  - intros o [].
  - intros _. split; [reflexivity |]. intros k _. apply Nat.le_0_l.
Qed.

(** Where all propose [v] and nobody is faulty, the decision is [v]. *)
Lemma unanimous : forall A m e v,
  solves_consensus A m -> is_execution m e -> 1 <= size m -> crashes e = [] -> omissions e = [] ->
  (forall q, In q (processes e) -> input e q = v) -> dec A m e = Some v.
Proof.
  intros A m e v solves valid some_process no_crash no_omission all_v.
  assert (p0 : In 0 (correct e)).
  { apply correct_iff; [exact no_omission |]. unfold crash_of.
    rewrite no_crash, (one_input_each m e valid). split; [lia | reflexivity]. }
  rewrite <- (dec_of_correct A m solves e 0 valid p0).
  destruct (decision A m e 0) as [w |] eqn:decides.
  - f_equal. exact (validity A m solves e 0 v w valid all_v p0 decides).
  - destruct (termination A m solves e 0 valid p0 decides).
Qed.

(** L4: validity fixes the decision at both ends: 0 in α^0, and 1 in α^n. *)
Theorem ends : forall A m, 1 <= size m -> solves_consensus A m ->
  dec A m (alpha (size m) 0) = Some false /\ dec A m (alpha (size m) (size m)) = Some true.
Proof.
  intros A m some_process solves.
  split; apply unanimous; try assumption; try reflexivity; try (apply alpha_valid; lia).
  - intros q _. unfold input, alpha; simpl. apply nth_repeat.
  - intros q here. unfold processes in here. rewrite alpha_length, in_seq in here by lia.
    unfold input, alpha; simpl. rewrite Nat.sub_diag, app_nil_r.
    rewrite nth_indep with (d' := true) by (rewrite repeat_length; lia). apply nth_repeat.
Qed.

(** The proof by contradiction: a chain between the two ends leaves no algorithm. *)
Theorem impossible : forall m,
  1 <= size m -> linked m (alpha (size m) 0) (alpha (size m) (size m)) ->
  ~ exists A, solves_consensus A m.
Proof.
  intros m some_process similar [A solves].
  destruct (ends A m some_process solves) as [zero one].
  pose proof (chain A m solves _ _ similar) as same.
  rewrite zero, one in same. discriminate same.
Qed.

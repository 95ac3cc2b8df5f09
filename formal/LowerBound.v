(** * The lower bound

    The textbook's chain leads from α^0 to α^n: by induction from the last round back. *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Similarity Textbook Silence Messages.
Import ListNotations.

Section Bound.
  Variables (kind : failures) (n f r : nat).
  Hypothesis few_rounds : r <= f.
  Hypothesis two_more : r + 2 <= n.
  Hypothesis may_crash : kind <> MessageLoss.
  Let m := Failing kind n f r.

  (** From [e] to [e] with [p] silent from round [k]: by induction from the last round back. *)
  Theorem silence_links : forall rest e p k,
    rest + k = S r -> ready m e k -> In p (correct e) ->
    Chain m e (silence rest e p k) (silent rest e p k).
  Proof.
    intros rest.
    induction rest as [| later IH]; intros e p k in_time e_ready p_correct.
    - apply chain_start. exact (valid m e k e_ready).
    - simpl. apply chain_append with (b := silent later e p (S k)).
      + apply IH; [lia | apply ready_later; assumption | exact p_correct].
      + apply remove_links; try assumption; try lia.
        * intros d q. apply IH. lia.
        * apply incl_refl.
        * apply stage_first; try assumption. lia.
        * intros none. contradict none.
          apply (others_exist kind n f r) with (k := k) (later := later); assumption || lia.
  Qed.

  (** ** From α^i to α^(i+1) *)

  Lemma alpha_ready : forall i, i <= n -> ready m (alpha n i) 1.
  Proof.
    intros i small. split; [exact (alpha_valid m i small) | reflexivity | simpl; lia |].
    intros x c crashed. discriminate crashed.
  Qed.

  Lemma input_alpha : forall i x, input (alpha n i) x = (x <? i).
  Proof.
    intros i x. unfold input, alpha; simpl.
    destruct (Nat.ltb_spec x i) as [before | after].
    - rewrite app_nth1 by (rewrite repeat_length; exact before).
      rewrite nth_indep with (d' := true) by (rewrite repeat_length; exact before).
      apply nth_repeat.
    - rewrite app_nth2 by (rewrite repeat_length; exact after). apply nth_repeat.
  Qed.

  Lemma flip_link : forall i, i < n ->
    exists w, similar m w (silent r (alpha n i) i 1) (silent r (alpha n (S i)) i 1).
  Proof.
    intros i in_range.
    destruct (somebody_else n [i]) as [w [w_in_range other]]; [simpl; lia |].
    assert (not_i : w <> i) by (intros ->; apply other; left; reflexivity).
    assert (same_crash : forall x, crash_of (silent r (alpha n i) i 1) x =
                                   crash_of (silent r (alpha n (S i)) i 1) x).
    { intros x. destruct r; reflexivity. }
    assert (i_silent : forall j y, 0 < j <= r -> sends (silent r (alpha n i) i 1) j i y = false).
    { intros j y in_time.
      destruct (silent_cases r (alpha n i) i 1) as [[none ->] | [some ->]]; [lia |].
      unfold sends. rewrite crash_of_itself. simpl.
      rewrite andb_false_r, orb_false_r. apply Nat.ltb_ge. lia. }
    exists w. split.
    - apply correct_iff; [apply silent_omissions; reflexivity |].
      rewrite silent_inputs, silent_other, alpha_length by lia. easy.
    - apply correct_iff; [apply silent_omissions; reflexivity |].
      rewrite silent_inputs, silent_other, alpha_length by lia. easy.
    - apply nobody_can_tell with (p := i) (q := i) (k := 0); try lia;
        try (apply silent_omissions; reflexivity).
      + rewrite !silent_inputs, !alpha_length by lia. reflexivity.
      + intros x not_x. unfold input. rewrite !silent_inputs.
        change (input (alpha n i) x = input (alpha n (S i)) x). rewrite !input_alpha.
        destruct (Nat.ltb_spec x i), (Nat.ltb_spec x (S i)); lia || reflexivity.
      + intros x _. exact (same_crash x).
      + intros y _ _ _ _. apply same_crash_same_sends, same_crash.
      + intros j y in_time. rewrite <- (same_crash_same_sends _ _ i (same_crash i)).
        rewrite (i_silent j y in_time). easy.
      + rewrite silent_inputs, alpha_length by lia. exact w_in_range.
  Qed.

  Lemma turn_links : forall i, i < n -> Chain m (alpha n i) (turn n r i) (alpha n (S i)).
  Proof.
    intros i in_range.
    assert (silence_i : forall j, j <= n ->
      Chain m (alpha n j) (silence r (alpha n j) i 1) (silent r (alpha n j) i 1)).
    { intros j small. apply silence_links; [lia | exact (alpha_ready j small) |].
      apply correct_iff; [reflexivity |]. rewrite alpha_length by exact small. easy. }
    destruct (flip_link i in_range) as [w link].
    apply (chain_detour m w _ _ _ _ _ _ (silence_i i ltac:(lia)) (silence_i (S i) in_range) link).
  Qed.

  Lemma turns_link : forall count i, i + count <= n ->
    Chain m (alpha n i) (flat_map (turn n r) (seq i count)) (alpha n (i + count)).
  Proof.
    intros count.
    induction count as [| count IH]; intros i small; simpl.
    - rewrite Nat.add_0_r. apply chain_start. exact (alpha_valid m i ltac:(simpl; lia)).
    - apply chain_append with (b := alpha n (S i)).
      + exact (turn_links i ltac:(lia)).
      + rewrite <- Nat.add_succ_comm. apply IH. lia.
  Qed.

  (** The textbook's chain is a chain from α^0 to α^n. *)
  Theorem textbook_links : Chain m (alpha n 0) (textbook n r) (alpha n n).
  Proof. exact (turns_link n 0 (le_n n)). Qed.
End Bound.

(** No algorithm solves consensus in [r] rounds if r <= f and r <= n-2, whether the faulty processes
    only crash or also omit messages. *)
Theorem no_algorithm : forall kind n f r,
  r <= f -> r + 2 <= n -> kind <> MessageLoss ->
  ~ exists A, solves_consensus A (Failing kind n f r).
Proof.
  intros kind n f r few_rounds two_more may_crash. apply impossible; [simpl; lia |].
  exists (textbook n r). exact (textbook_links kind n f r few_rounds two_more may_crash).
Qed.

(** The textbook theorem: in the presence of f crash failures there is no algorithm that solves
    consensus in fewer than f+1 rounds, if n >= f+2. *)
Theorem lower_bound : forall n f r,
  r < f + 1 -> f + 2 <= n -> ~ exists A, solves_consensus A (Model n f r).
Proof. intros n f r fewer enough. apply no_algorithm; discriminate || lia. Qed.

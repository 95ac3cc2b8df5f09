(** * Removing the messages of one round (α_j^i; see also
    docs/theory.md#more-rounds)

    Let [p] be silent after round [k]. Its messages of round [k] go one at a time. Before the one to
    [q] goes, [q] falls silent after round [k]; then nobody else can tell whether [q] received it.
    Afterwards [q] speaks again. Everywhere [now] is the execution before such a step, and [next]
    the one after it. *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Similarity Textbook Silence.
Import ListNotations.

(** Whoever is faulty in [e] sends nothing from round [k] on. *)
Definition quiet (e : execution) (k : nat) : Prop :=
  forall x c, crash_of e x = Some c -> round c < k \/ round c = k /\ reaches c = [].

(** The executions in which a process can be silenced from round [k] on. *)
Record ready (m : model) (e : execution) (k : nat) : Prop := {
  valid : is_execution m e;
  no_omissions : omissions e = [];
  few : length (crashes e) < k;
  all_quiet : quiet e k
}.

Section Bound.
  Variables (kind : failures) (n f r : nat).
  Hypothesis few_rounds : r <= f.
  Hypothesis two_more : r + 2 <= n.
  Hypothesis may_crash : kind <> MessageLoss.
  Let m := Failing kind n f r.

  Lemma ready_later : forall e k, ready m e k -> ready m e (S k).
  Proof.
    intros e k [valid none few all_quiet]. split; [exact valid | exact none | lia |].
    intros x c crashed. destruct (all_quiet x c crashed); lia.
  Qed.

  Lemma crashing_valid : forall e p k reached,
    is_execution m e -> length (crashes e) < k <= r -> In p (correct e) ->
    is_execution m (crashing e p k reached).
  Proof.
    intros e p k reached [size_ok few once in_range _ _] in_time p_correct.
    pose proof (correct_never_crashed e p p_correct) as no_crash.
    apply filter_In in p_correct. destruct p_correct as [p_in_range _]. apply in_seq in p_in_range.
    split.
    - exact size_ok.
    - pose proof (few_faulty_if_few_crashes (crashing e p k reached) eq_refl) as few_faulty.
      simpl in *. lia.
    - constructor; [apply not_crashed; exact no_crash | exact once].
    - intros c [<- | here]; [simpl in *; lia | exact (in_range c here)].
    - intros o [].
    - intros lossy. destruct (may_crash lossy).
  Qed.

  (** ** Removing the messages of one round *)

  Section Round.
    Variables (e : execution) (p k later : nat).
    Hypothesis in_time : later + k = r.
    Hypothesis e_ready : ready m e k.
    Hypothesis p_correct : In p (correct e).

    (** [now] is [e] without all that [p] sends after round [k], and in round [k] [p] reaches only
        the processes in [reached] (and perhaps some that have crashed). *)
    Record stage (now : execution) (reached : list nat) : Prop := {
      now_ready : ready m now (S k);
      now_inputs : inputs now = inputs e;
      now_crashes : forall x, x <> p -> crash_of now x = crash_of e x;
      now_steps : forall j, j < k -> computes now j p = true;
      now_before : forall j y, j < k -> sends now j p y = true;
      now_in_round : forall y, In y (correct e) -> y <> p -> sends now k p y = member y reached;
      now_after : forall j y, k < j <= r -> sends now j p y = false
    }.

    Lemma ready_crashing : forall j reached,
      k <= j <= r -> j = k \/ j = S k /\ reached = [] -> ready m (crashing e p j reached) (S k).
    Proof.
      intros j reached in_range silent. destruct e_ready as [valid _ few all_quiet]. split.
      - apply crashing_valid; [exact valid | lia | exact p_correct].
      - reflexivity.
      - simpl. lia.
      - intros x c. rewrite crash_of_crashing. destruct (p =? x).
        + intros same. injection same as <-. simpl.
          destruct silent as [-> | [-> ->]]; [left; lia | right; split; reflexivity].
        + intros crashed. destruct (all_quiet x c crashed); lia.
    Qed.

    Lemma in_others : forall q, In q (others e p) <-> In q (correct e) /\ q <> p.
    Proof.
      intros q. unfold others. rewrite <- in_rev, filter_In, negb_true_iff, Nat.eqb_neq. tauto.
    Qed.

    Lemma e_none : omissions e = [].
    Proof. exact (no_omissions m e k e_ready). Qed.

    Lemma p_never_crashed : crash_of e p = None.
    Proof. exact (correct_never_crashed e p p_correct). Qed.

    (** At first [p] is silent after round [k], and reaches everybody in round [k]. *)
    Lemma stage_first : stage (silent later e p (S k)) (others e p).
    Proof.
      assert (everybody : forall y, In y (correct e) -> y <> p -> true = member y (others e p)).
      { intros y y_correct other. symmetry. apply member_In, in_others. tauto. }
      destruct (silent_cases later e p (S k)) as [[last ->] | [more ->]]; split; try reflexivity.
      - exact (ready_later e k e_ready).
      - intros j _. unfold computes. rewrite p_never_crashed. reflexivity.
      - intros j y _. unfold sends. rewrite p_never_crashed. reflexivity.
      - unfold sends. rewrite p_never_crashed. exact everybody.
      - lia.
      - apply ready_crashing; [lia | right; split; reflexivity].
      - exact (crash_of_other e p (S k) []).
      - intros j before. unfold computes. rewrite crash_of_itself. apply Nat.ltb_lt. simpl. lia.
      - intros j y before. unfold sends. rewrite crash_of_itself. apply orb_true_iff. left.
        apply Nat.ltb_lt. simpl. lia.
      - unfold sends. rewrite crash_of_itself. simpl.
        rewrite (proj2 (Nat.ltb_lt k (S k)) (Nat.lt_succ_diag_r k)). exact everybody.
      - intros j y after. unfold sends. rewrite crash_of_itself. simpl.
        rewrite andb_false_r, orb_false_r. apply Nat.ltb_ge. lia.
    Qed.

    (** Then [p] crashes in round [k]. *)
    Lemma stage_next : forall reached, stage (crashing e p k reached) reached.
    Proof.
      intros reached. split; try reflexivity.
      - apply ready_crashing; [lia | left; reflexivity].
      - exact (crash_of_other e p k reached).
      - intros j before. unfold computes. rewrite crash_of_itself. apply Nat.ltb_lt. exact before.
      - intros j y before. unfold sends. rewrite crash_of_itself. apply orb_true_iff. left.
        apply Nat.ltb_lt. exact before.
      - intros y _ _. unfold sends. rewrite crash_of_itself. simpl.
        rewrite Nat.ltb_irrefl, Nat.eqb_refl. reflexivity.
      - intros j y after. unfold sends. rewrite crash_of_itself. simpl.
        apply orb_false_iff. rewrite andb_false_iff, Nat.ltb_ge, Nat.eqb_neq. lia.
    Qed.

    Section Message.
      Variables (now next : execution) (q : nat) (rest : list nat).
      Hypothesis q_correct : In q (correct e).
      Hypothesis not_p : q <> p.
      Hypothesis here : stage now (q :: rest).
      Hypothesis there : stage next rest.
      Let a := silent later now q (S k).
      Let b := silent later next q (S k).

      Lemma a_none : omissions a = [].
      Proof. exact (silent_omissions _ _ _ _ (no_omissions _ _ _ (now_ready _ _ here))). Qed.

      Lemma b_none : omissions b = [].
      Proof. exact (silent_omissions _ _ _ _ (no_omissions _ _ _ (now_ready _ _ there))). Qed.

      Lemma others_crash_alike : forall x, x <> p -> crash_of a x = crash_of b x.
      Proof.
        intros x other. unfold a, b.
        assert (same : crash_of now x = crash_of next x).
        { rewrite (now_crashes _ _ here x other), (now_crashes _ _ there x other). reflexivity. }
        destruct later; simpl; [| rewrite !crash_of_crashing, same]; congruence.
      Qed.

      Lemma q_silent : forall j y, k < j <= r -> sends a j q y = false.
      Proof.
        intros j y after. unfold a.
        destruct (silent_cases later now q (S k)) as [[last ->] | [more ->]]; [lia |].
        unfold sends. rewrite crash_of_itself. simpl.
        rewrite andb_false_r, orb_false_r. apply Nat.ltb_ge. lia.
      Qed.

      Lemma p_in_a : crash_of a p = crash_of now p.
      Proof. apply silent_other. congruence. Qed.

      Lemma p_in_b : crash_of b p = crash_of next p.
      Proof. apply silent_other. congruence. Qed.

      (** Who computes in round [k] and is not [p] is correct in [e]. *)
      Lemma computes_correct : forall y, y < length (inputs e) -> y <> p -> y <> q ->
        computes a k y = true -> In y (correct e).
      Proof.
        intros y in_range other other_q step. apply correct_iff; [exact e_none |].
        split; [exact in_range |].
        unfold computes, a in step.
        rewrite silent_other, (now_crashes _ _ here y other) in step by exact other_q.
        destruct (crash_of e y) as [c |] eqn:crashed; [| reflexivity].
        apply Nat.ltb_lt in step. destruct (all_quiet m e k e_ready y c crashed); lia.
      Qed.

      (** One message less, from [p] to [q]: while [q] is silent, the others cannot tell. *)
      Lemma one_message_less : forall w,
        w < length (inputs e) -> w <> p -> w <> q -> view_of a r w = view_of b r w.
      Proof.
        assert (inputs_a : inputs a = inputs e).
        { unfold a. rewrite silent_inputs. exact (now_inputs _ _ here). }
        assert (inputs_b : inputs b = inputs e).
        { unfold b. rewrite silent_inputs. exact (now_inputs _ _ there). }
        pose proof (same_crash_same_sends a now p p_in_a) as sends_a.
        pose proof (same_crash_same_sends b next p p_in_b) as sends_b.
        rewrite <- inputs_a. apply nobody_can_tell with (k := k).
        - exact a_none.
        - exact b_none.
        - rewrite inputs_a, inputs_b. reflexivity.
        - intros x _. unfold input. rewrite inputs_a, inputs_b. reflexivity.
        - exact others_crash_alike.
        - intros j before.
          rewrite (same_crash_same_steps a now p p_in_a), (same_crash_same_steps b next p p_in_b).
          rewrite (now_steps _ _ here j before), (now_steps _ _ there j before). reflexivity.
        - intros j y before. rewrite sends_a, sends_b.
          rewrite (now_before _ _ here j y before), (now_before _ _ there j y before). reflexivity.
        - intros y in_range other other_q step. rewrite inputs_a in in_range.
          pose proof (computes_correct y in_range other other_q step) as y_correct.
          rewrite sends_a, sends_b, (now_in_round _ _ here y y_correct other).
          rewrite (now_in_round _ _ there y y_correct other). simpl.
          apply Nat.eqb_neq in other_q. rewrite other_q. reflexivity.
        - intros j y after. rewrite sends_a, sends_b. split; [| split].
          + exact (now_after _ _ here j y after).
          + exact (now_after _ _ there j y after).
          + exact (q_silent j y after).
      Qed.

      Lemma message_link : exists w, similar m w a b.
      Proof.
        pose proof (one_input_each m e (valid m e k e_ready)) as size_ok. simpl in size_ok.
        destruct (somebody_else n (q :: p :: map process (crashes e))) as [w [in_range other]].
        { simpl. rewrite map_length. destruct e_ready as [_ _ few _]. lia. }
        assert (not_q : w <> q) by (intros ->; apply other; left; reflexivity).
        assert (w_not_p : w <> p) by (intros ->; apply other; right; left; reflexivity).
        assert (no_crash : crash_of e w = None).
        { apply not_crashed. intros crashed. apply other. right; right. exact crashed. }
        rewrite <- size_ok in in_range.
        exists w. split.
        - apply correct_iff; [exact a_none |]. unfold a.
          rewrite silent_inputs, (now_inputs _ _ here), silent_other by exact not_q.
          rewrite (now_crashes _ _ here w w_not_p). split; assumption.
        - apply correct_iff; [exact b_none |]. unfold b.
          rewrite silent_inputs, (now_inputs _ _ there), silent_other by exact not_q.
          rewrite (now_crashes _ _ there w w_not_p). split; assumption.
        - exact (one_message_less w in_range w_not_p not_q).
      Qed.
    End Message.

    (** The way from [now] to [e] with [p] silent from round [k], if a process can be silenced from
        the next round on. *)
    Hypothesis silence_later : forall d q, ready m d (S k) -> In q (correct d) ->
      Chain m d (silence later d q (S k)) (silent later d q (S k)).

    Lemma remove_links : forall reached now,
      incl reached (others e p) -> stage now reached ->
      (reached = [] -> now = crashing e p k []) ->
      Chain m now (remove_messages (fun d q => silence later d q (S k)) e now p k reached)
        (crashing e p k []).
    Proof.
      intros reached.
      induction reached as [| q rest IH]; intros now known here last; simpl.
      - rewrite (last eq_refl). apply chain_start.
        exact (valid _ _ _ (now_ready _ _ (stage_next []))).
      - destruct (proj1 (in_others q) (known q (or_introl eq_refl))) as [q_correct not_p].
        pose proof (stage_next rest) as there.
        assert (silence_q : forall d reached', stage d reached' ->
          Chain m d (silence later d q (S k)) (silent later d q (S k))).
        { intros d reached' at_stage. apply silence_later; [exact (now_ready _ _ at_stage) |].
          apply correct_iff in q_correct; [| exact e_none].
          apply correct_iff; [exact (no_omissions _ _ _ (now_ready _ _ at_stage)) |].
          rewrite (now_inputs _ _ at_stage), (now_crashes _ _ at_stage q not_p). exact q_correct. }
        destruct (message_link now _ q rest not_p here there) as [w link].
        apply chain_append with (b := crashing e p k rest).
        + exact (chain_detour m w _ _ _ _ _ _ (silence_q _ _ here) (silence_q _ _ there) link).
        + apply IH; [| exact there | intros ->; reflexivity].
          intros x x_here. apply known. right. exact x_here.
    Qed.

    Lemma others_exist : others e p <> [].
    Proof.
      pose proof (one_input_each m e (valid m e k e_ready)) as size_ok. simpl in size_ok.
      destruct (somebody_else n (p :: map process (crashes e))) as [w [in_range other]].
      { simpl. rewrite map_length. destruct e_ready as [_ _ few _]. lia. }
      intros none. assert (here : In w (others e p)); [| rewrite none in here; exact here].
      apply in_others. rewrite (correct_iff e w e_none), size_ok, not_crashed. split; [split |].
      - exact in_range.
      - intros crashed. apply other. right. exact crashed.
      - intros ->. apply other. left. reflexivity.
    Qed.
  End Round.
End Bound.

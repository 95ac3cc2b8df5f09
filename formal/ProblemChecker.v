(** * The checker of chains for other problems, and why it is right (src/kernel/chain/problem.ts) *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Difference Checker Problem.
Import ListNotations.

(** ** The checker *)

(** The decision that validity forces on the correct processes, if there is one. *)
Definition forced (c : validity_condition) (e : execution) : option bool :=
  let first := input e 0 in
  let only_if (holds : bool) := if holds then Some first else None in
  match c with
  | Proposed | Unanimous => only_if (forallb (Bool.eqb first) (inputs e))
  | Weak => only_if (is_unanimous e first)
  | Commit => if existsb negb (inputs e) then Some false
              else if is_unanimous e true then Some true else None
  | Sender => only_if (is_correct e 0)
  end.

(** Whether [p] carries the decision from [a] to [b]. It must decide by the deadline of [a], it has
    the same view in [b] until then, and the correct processes of [b] must agree with it. *)
Definition carries (m : model) (P : problem) (a b : execution) (p : nat) : bool :=
  is_correct a p && (uniform P || is_correct b p) && computes b (due m P a) p
  && negb (member p (difference a b (due m P a))).

Definition is_problem_witness (m : model) (P : problem) (a b : execution) (p : nat) : bool :=
  carries m P a b p || carries m P b a p.

Definition check_problem_link (m : model) (P : problem) (a b : execution) (witness : option nat) :=
  match witness with
  | Some p => (p <? size m) && is_problem_witness m P a b p
  | None => existsb (is_problem_witness m P a b) (seq 0 (size m))
  end.

(** The executions after [a]. Validity must force [v] in the last one. *)
Fixpoint check_problem_links (m : model) (P : problem) (v : bool) (a : execution)
    (links : list (option nat * execution)) : bool :=
  match links with
  | [] => match forced (condition P) a with Some w => Bool.eqb v w | None => false end
  | (witness, b) :: rest =>
      check_execution m b && check_problem_link m P a b witness && check_problem_links m P v b rest
  end.

(** Whether every execution of the model has a correct process. *)
Definition has_correct (m : model) : bool :=
  match kind m with
  | MessageLoss => 1 <=? size m
  | _ => faults m <? size m
  end.

(** Whether this is a chain between two executions in which validity forces different decisions. *)
Definition check_problem (m : model) (P : problem) (start : execution)
    (links : list (option nat * execution)) : bool :=
  has_correct m && (faults m <=? most_faults m) && check_execution m start
  && match forced (condition P) start with
     | Some v => check_problem_links m P (negb v) start links
     | None => false
     end.

(** ** Every execution has a correct process *)

Lemma filter_lengths : forall (f : nat -> bool) l,
  length (filter f l) + length (filter (fun p => negb (f p)) l) = length l.
Proof. intros f l. induction l as [| p rest IH]; simpl; [| destruct (f p); simpl]; lia. Qed.

Lemma nobody_blamed : forall m e p, kind m = MessageLoss -> is_execution m e -> is_correct e p = true.
Proof.
  intros m e p lossy valid. unfold is_correct, crash_of.
  rewrite (proj1 (few_lost m e valid lossy)). simpl.
  apply negb_true_iff, not_true_iff_false. unfold omits. rewrite existsb_exists.
  intros [o [here blames]]. pose proof (omissions_allowed m e valid o here) as allowed.
  rewrite lossy in allowed. simpl in allowed. destruct (blamed o); discriminate.
Qed.

Lemma some_correct : forall m e,
  has_correct m = true -> is_execution m e -> exists p, In p (correct e).
Proof.
  intros m e enough valid. pose proof (one_input_each m e valid) as same_size.
  assert (cases : (kind m = MessageLoss /\ 1 <= size m) \/ faults m < size m).
  { unfold has_correct in enough. destruct (kind m); try (right; apply Nat.ltb_lt; exact enough).
    left. split; [reflexivity | apply Nat.leb_le; exact enough]. }
  destruct cases as [[lossy some_process] | few].
  - exists 0. apply filter_In. split; [apply in_seq; lia | exact (nobody_blamed m e 0 lossy valid)].
  - pose proof (filter_lengths (is_correct e) (processes e)) as total.
    fold (correct e) (faulty e) in total. unfold processes in total. rewrite seq_length in total.
    pose proof (few_faulty m e valid).
    destruct (correct e) as [| p others]; [simpl in total; lia | exists p; left; reflexivity].
Qed.

(** ** Decisions *)

Lemma decided_later : forall A e p v k l, k <= l -> decided A e k p = Some v -> decided A e l p = Some v.
Proof.
  intros A e p v k l later early. induction later as [| l _ IH]; [exact early |].
  simpl. rewrite IH. reflexivity.
Qed.

(** A process with the same view after round [k] has made the same decision by then. *)
Lemma same_decided : forall A a b p k,
  computes a k p = true -> computes b k p = true -> view_of a k p = view_of b k p ->
  decided A a k p = decided A b k p.
Proof.
  intros A a b p k. induction k as [| k IH]; intros in_a in_b same; cbn [decided];
    rewrite (view_determines A a b _ p same); [reflexivity |].
  apply (same_after_step a b k p in_a in_b) in same.
  rewrite (IH (computes_before a k p in_a) (computes_before b k p in_b) (proj1 same)). reflexivity.
Qed.

Lemma forallb_inputs : forall e v, forallb (Bool.eqb v) (inputs e) = true -> all_inputs e v.
Proof.
  intros e v accepted w here. rewrite forallb_forall in accepted.
  symmetry. apply eqb_prop, accepted, here.
Qed.

Lemma unanimous_inputs : forall e v, is_unanimous e v = true -> failure_free e /\ all_inputs e v.
Proof.
  intros e v accepted. unfold is_unanimous, failure_free in *.
  destruct (crashes e), (omissions e); try discriminate accepted.
  split; [split; reflexivity | exact (forallb_inputs e v accepted)].
Qed.

(** Validity allows no other decision than the forced one. *)
Lemma forced_sound : forall c e v w,
  In 0 (processes e) -> forced c e = Some v -> allows c e w -> w = v.
Proof.
  intros c e v w some_process forces allowed. destruct c; simpl in forces, allowed.
  - destruct (forallb _ _) eqn:all in forces; inversion forces.
    exact (forallb_inputs e _ all w allowed).
  - destruct (forallb _ _) eqn:all in forces; inversion forces.
    exact (allowed _ (forallb_inputs e _ all)).
  - destruct (existsb negb (inputs e)) eqn:abort.
    + inversion forces. destruct w; [| reflexivity].
      apply existsb_exists in abort. destruct abort as [x [here is_abort]].
      rewrite (allowed x here) in is_abort. discriminate is_abort.
    + destruct (is_unanimous e true) eqn:all; inversion forces. destruct w; [reflexivity |].
      destruct (unanimous_inputs e true all) as [no_failure all_commit].
      destruct allowed as [here | failure]; [exact (all_commit false here) | tauto].
  - destruct (is_unanimous _ _) eqn:all in forces; inversion forces.
    destruct (unanimous_inputs e _ all) as [no_failure same]. exact (allowed no_failure _ same).
  - destruct (is_correct e 0) eqn:sender; inversion forces.
    apply allowed, filter_In. split; assumption.
Qed.

(** ** What it accepts is true *)

Section Solved.
  Variable A : algorithm.
  Variable m : model.
  Variable P : problem.
  Hypothesis solved : solves A m P.
  Hypothesis enough : has_correct m = true.

  (** Some process that agreement binds decides [v], and so every correct one does. *)
  Definition decides (e : execution) (v : bool) : Prop :=
    exists p, is_bound P e p /\ decided A e (rounds m) p = Some v.

  Lemma decides_once : forall e v w, is_execution m e -> decides e v -> decides e w -> v = w.
  Proof.
    intros e v w valid [p [p_bound p_decides]] [q [q_bound q_decides]].
    exact (decides_the_same A m P solved e p q v w valid p_bound q_bound p_decides q_decides).
  Qed.

  Lemma correct_decides : forall e p, is_execution m e -> In p (correct e) ->
    exists v, decided A e (due m P e) p = Some v /\ decided A e (rounds m) p = Some v.
  Proof.
    intros e p valid p_correct. destruct (decided A e (due m P e) p) as [v |] eqn:in_time.
    - exists v. split; [reflexivity | exact (decided_later A e p v _ _ (Nat.le_min_l _ _) in_time)].
    - destruct (decides_in_time A m P solved e p valid p_correct in_time).
  Qed.

  Lemma forced_decides : forall e v, is_execution m e -> forced (condition P) e = Some v -> decides e v.
  Proof.
    intros e v valid forces. destruct (some_correct m e enough valid) as [p p_correct].
    destruct (correct_decides e p valid p_correct) as [w [_ p_decides]].
    exists p. split; [left; exact p_correct |]. rewrite p_decides. f_equal.
    apply (forced_sound (condition P) e); [| exact forces |].
    - apply filter_In, proj1, in_seq in p_correct. apply in_seq. lia.
    - exact (decides_validly A m P solved e p w valid p_correct p_decides).
  Qed.

  (** The link rule: both executions have the decision of the witness. *)
  Lemma carries_sound : forall a b p,
    is_execution m a -> is_execution m b -> p < size m -> carries m P a b p = true ->
    exists v, decides a v /\ decides b v.
  Proof.
    intros a b p valid_a valid_b in_range accepted. unfold carries in accepted.
    rewrite !andb_true_iff, orb_true_iff, negb_true_iff, not_member in accepted.
    destruct accepted as [[[is_correct_a bound_b] gets_as_far] outside].
    pose proof (one_input_each m a valid_a). pose proof (one_input_each m b valid_b).
    assert (in_a : In p (processes a)) by (apply in_seq; lia).
    assert (in_b : In p (processes b)) by (apply in_seq; lia).
    assert (correct_a : In p (correct a)) by (apply filter_In; split; assumption).
    assert (runs : computes a (due m P a) p = true) by (apply correct_computes; assumption).
    apply (outside_difference a b) in outside; try assumption; [| lia].
    destruct (correct_decides a p valid_a correct_a) as [v [in_time finally]].
    exists v. split; exists p; split.
    - left. exact correct_a.
    - exact finally.
    - destruct bound_b; [right | left; apply filter_In]; split; assumption.
    - rewrite (same_decided A a b p _ runs gets_as_far outside) in in_time.
      exact (decided_later A b p v _ _ (Nat.le_min_l _ _) in_time).
  Qed.

  Lemma check_problem_link_sound : forall a b witness v,
    is_execution m a -> is_execution m b -> check_problem_link m P a b witness = true ->
    decides a v -> decides b v.
  Proof.
    intros a b witness v valid_a valid_b accepted in_a.
    assert (found : exists p, p < size m /\ is_problem_witness m P a b p = true).
    { destruct witness as [p |]; simpl in accepted.
      - exists p. rewrite andb_true_iff, Nat.ltb_lt in accepted. exact accepted.
      - apply existsb_exists in accepted. destruct accepted as [p [here accepted]].
        exists p. apply in_seq in here. split; [lia | exact accepted]. }
    destruct found as [p [in_range either]]. apply orb_true_iff in either.
    assert (shared : exists w, decides a w /\ decides b w).
    { destruct either as [forwards | backwards].
      - exact (carries_sound a b p valid_a valid_b in_range forwards).
      - destruct (carries_sound b a p valid_b valid_a in_range backwards) as [w both].
        exists w. tauto. }
    destruct shared as [w [also_in_a in_b]].
    rewrite (decides_once a v w valid_a in_a also_in_a). exact in_b.
  Qed.

  Lemma check_problem_links_sound : forall links a v w,
    is_execution m a -> check_problem_links m P w a links = true -> decides a v -> v = w.
  Proof.
    intros links. induction links as [| [witness b] rest IH]; intros a v w valid_a accepted in_a;
      simpl in accepted.
    - destruct (forced (condition P) a) as [x |] eqn:forces; [| discriminate accepted].
      rewrite (eqb_prop w x accepted).
      exact (decides_once a v x valid_a in_a (forced_decides a x valid_a forces)).
    - rewrite !andb_true_iff in accepted. destruct accepted as [[b_ok link_ok] rest_ok].
      pose proof (check_execution_sound m b b_ok) as valid_b.
      exact (IH b v w valid_b rest_ok
               (check_problem_link_sound a b witness v valid_a valid_b link_ok in_a)).
  Qed.
End Solved.

(** If the checker accepts a chain for a problem, no algorithm solves that problem in the model. *)
Theorem check_problem_sound : forall m P start links,
  check_problem m P start links = true -> ~ exists A, solves A m P.
Proof.
  intros m P start links accepted [A solved]. unfold check_problem in accepted.
  rewrite !andb_true_iff in accepted. destruct accepted as [[[enough _] start_ok] links_ok].
  pose proof (check_execution_sound m start start_ok) as valid.
  destruct (forced (condition P) start) as [v |] eqn:forces; [| discriminate links_ok].
  apply (no_fixpoint_negb v). symmetry.
  exact (check_problem_links_sound A m P solved enough links start v (negb v) valid links_ok
           (forced_decides A m P solved enough start v valid forces)).
Qed.

(** ** The definitions are not contradictory

    A definition that no algorithm meets would make the theorem above empty. A single process solves
    every problem by deciding its own input. *)

Definition own_input : algorithm :=
  Algorithm bool unit (fun _ v => v) (fun _ _ => tt) (fun v _ => v) (fun v => Some v).

Theorem solvable_alone : forall r P, solves own_input (Model 1 0 r) P.
Proof.
  intros r P.
  assert (own : forall e k p, decided own_input e k p = Some (input e p)).
  { intros e k p. induction k as [| k IH]; [reflexivity |]. cbn [decided]. rewrite IH. reflexivity. }
  assert (alone : forall e p, is_execution (Model 1 0 r) e -> is_bound P e p ->
                    p = 0 /\ inputs e = [input e 0]).
  { intros e p valid bound. pose proof (one_input_each _ e valid) as one. simpl in one.
    assert (here : In p (processes e)) by (destruct bound as [H | H]; [apply filter_In in H |]; tauto).
    apply in_seq in here. split; [lia |]. unfold input.
    destruct (inputs e) as [| x [| y others]]; try discriminate one. reflexivity. }
  split.
  - intros e p _ _. rewrite own. discriminate.
  - intros e p q v w valid p_bound q_bound. rewrite !own.
    rewrite (proj1 (alone e p valid p_bound)), (proj1 (alone e q valid q_bound)). congruence.
  - intros e p v valid p_correct. destruct (alone e p valid (or_introl p_correct)) as [-> only].
    rewrite own. intros same. inversion same. unfold allows, all_inputs. rewrite only. simpl.
    destruct (condition P), (input e 0); intuition.
Qed.

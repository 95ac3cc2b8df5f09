(** * The bound is exact: FloodSet solves consensus in min(f+1, n-1) rounds

    Every process tells everybody which values it knows, in every round; at the end it decides 0 if
    it knows 0, and 1 otherwise. *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Similarity Difference Silence LowerBound.
Import ListNotations.

(** Which values a process knows: 0, and 1. *)
Definition known := (bool * bool)%type.

Definition knows (k : known) (v : bool) : bool := if v then snd k else fst k.

Definition union (k l : known) : known := (fst k || fst l, snd k || snd l).

Definition flood_set : algorithm := {|
  state := known;
  message := known;
  initial := fun _ input => (negb input, input);
  send := fun k _ => k;
  receive := fun k messages => fold_left union (map snd messages) k;
  decide := fun k => Some (negb (fst k))
|}.

Lemma knows_union_all : forall v messages k,
  knows (fold_left union messages k) v = true <->
  knows k v = true \/ exists l, In l messages /\ knows l v = true.
Proof.
  intros v messages.
  induction messages as [| l rest IH]; intros k; simpl.
  - split; [tauto | intros [here | [l [[] _]]]; exact here].
  - rewrite IH.
    assert (one : knows (union k l) v = true <-> knows k v = true \/ knows l v = true).
    { destruct v; simpl; apply orb_true_iff. }
    rewrite one. split.
    + intros [[here | here] | [l' [in_rest here]]]; [tauto | right; exists l; auto |].
      right. exists l'. auto.
    + intros [here | [l' [[<- | in_rest] here]]]; [tauto | tauto |].
      right. exists l'. auto.
Qed.

Section Execution.
  Variable e : execution.

  Let knowledge (k p : nat) (v : bool) : bool := knows (state_of flood_set e k p) v.

  (** What a process knows after a computation step: what it knew, and what it was told. *)
  Lemma knows_after_step : forall k p v, computes e (S k) p = true ->
    (knowledge (S k) p v = true <->
     knowledge k p v = true \/ exists q, In q (heard e (S k) p) /\ knowledge k q v = true).
  Proof.
    intros k p v step. unfold knowledge. simpl. rewrite step, knows_union_all, map_map. simpl.
    split; (intros [before | told]; [left; exact before | right]).
    - destruct told as [known [here known_v]]. apply in_map_iff in here.
      destruct here as [q [<- hears]]. exists q. split; [exact hears | exact known_v].
    - destruct told as [q [hears known_v]]. exists (state_of flood_set e k q).
      split; [| exact known_v]. apply in_map_iff. exists q. split; [reflexivity | exact hears].
  Qed.

  (** Every process knows what it proposed. *)
  Lemma knows_own_input : forall k p, knowledge k p (input e p) = true.
  Proof.
    intros k p.
    induction k as [| k IH].
    - unfold knowledge. simpl. destruct (input e p); reflexivity.
    - destruct (computes e (S k) p) eqn:step.
      + apply (knows_after_step k p _ step). left. exact IH.
      + unfold knowledge in *. simpl. rewrite step. exact IH.
  Qed.

  (** Nobody knows a value that nobody proposed. *)
  Lemma knows_proposed : forall k p v, In p (processes e) -> knowledge k p v = true ->
    exists q, In q (processes e) /\ input e q = v.
  Proof.
    intros k.
    induction k as [| k IH]; intros p v here knows_v.
    - exists p. split; [exact here |]. revert knows_v. unfold knowledge. simpl.
      destruct v, (input e p); easy.
    - destruct (computes e (S k) p) eqn:step.
      + apply (knows_after_step k p v step) in knows_v.
        destruct knows_v as [before | [q [hears q_knows]]].
        * exact (IH p v here before).
        * apply filter_In in hears. exact (IH q v (proj1 hears) q_knows).
      + apply (IH p v here). unfold knowledge in *. simpl in knows_v. rewrite step in knows_v.
        exact knows_v.
  Qed.

  (** All that compute in round [k] know the same afterwards. *)
  Definition agreed (k : nat) : Prop := forall p q v,
    In p (processes e) -> In q (processes e) -> computes e k p = true -> computes e k q = true ->
    knowledge k p v = true -> knowledge k q v = true.

  Hypothesis none : omissions e = [].

  (** In a round without a crash all of them hear each other. *)
  Lemma agreed_after_clean_round : forall k,
    (forall c, In c (crashes e) -> round c <> S k) -> agreed (S k).
  Proof.
    intros k clean p q v p_here q_here p_step q_step p_knows.
    apply (knows_after_step k q v q_step).
    assert (reaches_q : forall x, In x (processes e) -> sends e (S k) x q = true ->
      knowledge k x v = true -> knowledge k q v = true \/
      exists x, In x (heard e (S k) q) /\ knowledge k x v = true).
    { intros x x_here sent x_knows. destruct (Nat.eq_dec x q) as [-> | other]; [tauto |].
      right. exists x. split; [| exact x_knows]. apply filter_In. split; [exact x_here |].
      apply Nat.eqb_neq in other.
      rewrite other, (arrives_if_sent e _ _ _ none), sent. reflexivity. }
    apply (knows_after_step k p v p_step) in p_knows.
    destruct p_knows as [before | [x [hears x_knows]]].
    - apply (reaches_q p p_here); [| exact before].
      unfold sends. unfold computes in p_step. destruct (crash_of e p); [| reflexivity].
      rewrite p_step. reflexivity.
    - apply filter_In in hears. destruct hears as [x_here sent].
      apply andb_true_iff in sent. destruct sent as [_ sent].
      rewrite (arrives_if_sent e _ _ _ none) in sent.
      apply (reaches_q x x_here); [| exact x_knows].
      unfold sends in *. destruct (crash_of e x) as [c |] eqn:crashed; [| reflexivity].
      apply find_some in crashed. destruct crashed as [c_here _].
      apply orb_true_iff in sent. destruct sent as [later | now].
      + rewrite later. reflexivity.
      + apply andb_true_iff in now. destruct now as [now _]. apply Nat.eqb_eq in now.
        destruct (clean c c_here (eq_sym now)).
  Qed.

  (** Afterwards nobody can tell them anything new. *)
  Lemma agreed_later : forall k, agreed k -> agreed (S k).
  Proof.
    intros k before p q v p_here q_here p_step q_step p_knows.
    apply (knows_after_step k q v q_step). left.
    apply (knows_after_step k p v p_step) in p_knows.
    destruct p_knows as [p_knows | [x [hears x_knows]]].
    - exact (before p q v p_here q_here (computes_before e k p p_step)
               (computes_before e k q q_step) p_knows).
    - pose proof hears as x_here. apply filter_In in x_here.
      exact (before x q v (proj1 x_here) q_here (heard_computes e k p x hears)
               (computes_before e k q q_step) x_knows).
  Qed.

  (** With fewer crashes than rounds there is a round without a crash. *)
  Lemma agreed_at_the_end : forall r, length (crashes e) < r -> agreed r.
  Proof.
    intros r few.
    destruct (find (fun k => negb (member k (map round (crashes e)))) (seq 1 r)) as [k |] eqn:found.
    - apply find_some in found. rewrite in_seq, negb_true_iff, not_member in found.
      destruct found as [in_time clean]. destruct k as [| k]; [lia |].
      assert (after : agreed (S k)).
      { apply agreed_after_clean_round. intros c here now. apply clean. rewrite <- now.
        apply in_map. exact here. }
      replace r with ((r - S k) + S k) by lia.
      induction (r - S k) as [| more IH]; [exact after | exact (agreed_later _ IH)].
    - assert (all : incl (seq 1 r) (map round (crashes e))).
      { intros k here. apply member_In, negb_false_iff. exact (find_none _ _ found k here). }
      pose proof (NoDup_incl_length (seq_NoDup r 1) all) as long.
      rewrite seq_length, map_length in long. lia.
  Qed.
End Execution.

(** Two correct processes leave at most n-2 crashes. *)
Lemma crashes_beside_two : forall m e p q,
  is_execution m e -> In p (correct e) -> In q (correct e) -> p <> q ->
  length (crashes e) + 2 <= size m.
Proof.
  intros m e p q valid p_correct q_correct differ.
  pose proof (proj1 (not_crashed e p) (correct_never_crashed e p p_correct)) as p_alive.
  pose proof (proj1 (not_crashed e q) (correct_never_crashed e q q_correct)) as q_alive.
  apply filter_In in p_correct, q_correct. unfold processes in p_correct, q_correct.
  rewrite in_seq, (one_input_each m e valid) in p_correct, q_correct.
  assert (once : NoDup (p :: q :: map process (crashes e))).
  { constructor; [simpl; intuition congruence |].
    constructor; [tauto | exact (crash_once m e valid)]. }
  assert (in_range : incl (p :: q :: map process (crashes e)) (seq 0 (size m))).
  { intros x [<- | [<- | here]]; apply in_seq; [lia | lia |].
    apply in_map_iff in here. destruct here as [c [<- here]].
    pose proof (crash_in_range m e valid c here). lia. }
  pose proof (NoDup_incl_length once in_range) as short.
  simpl in short. rewrite map_length, seq_length in short. lia.
Qed.

(** min(f+1, n-1) rounds are enough for any number of crashes. *)
Theorem flood_set_solves : forall n f r,
  Nat.min (f + 1) (n - 1) <= r -> solves_consensus flood_set (Model n f r).
Proof.
  intros n f r enough. split.
  - intros e p valid p_correct. discriminate.
  - intros e p q v w valid p_correct q_correct p_decides q_decides.
    destruct (Nat.eq_dec p q) as [<- | differ]; [congruence |].
    pose proof (crashes_beside_two _ e p q valid p_correct q_correct differ) as few.
    pose proof (few_crashes _ e valid) as at_most_f. simpl in few, at_most_f.
    assert (none : omissions e = []).
    { destruct (omissions e) as [| o rest] eqn:some; [reflexivity |].
      assert (here : In o (omissions e)) by (rewrite some; left; reflexivity).
      discriminate (omissions_allowed _ e valid o here). }
    pose proof (agreed_at_the_end e none r ltac:(lia)) as same.
    pose proof (correct_computes e r p p_correct) as p_step.
    pose proof (correct_computes e r q q_correct) as q_step.
    apply filter_In in p_correct, q_correct.
    injection p_decides as <-. injection q_decides as <-.
    f_equal. apply eq_true_iff_eq. split.
    + exact (same p q false (proj1 p_correct) (proj1 q_correct) p_step q_step).
    + exact (same q p false (proj1 q_correct) (proj1 p_correct) q_step p_step).
  - intros e p v w valid all_v p_correct decides.
    apply filter_In in p_correct. destruct p_correct as [here _].
    pose proof (knows_own_input e r p) as own. rewrite (all_v p here) in own.
    injection decides as <-. simpl in *.
    destruct (fst (state_of flood_set e r p)) eqn:knows_0; simpl.
    + destruct (knows_proposed e r p false here knows_0) as [q [q_here q_input]].
      rewrite <- (all_v q q_here). symmetry. exact q_input.
    + destruct v; [reflexivity | simpl in own; congruence].
Qed.

(** FloodSet solves consensus in f+1 rounds. *)
Theorem upper_bound : forall n f, solves_consensus flood_set (Model n f (f + 1)).
Proof. intros n f. apply flood_set_solves. lia. Qed.

(** n-1 rounds are enough where n <= f+1, and so the lower bound needs n >= f+2. *)
Theorem n_minus_one : forall n f, n <= f + 1 -> solves_consensus flood_set (Model n f (n - 1)).
Proof. intros n f many_crashes. apply flood_set_solves. lia. Qed.

(** The exact bound: consensus takes min(f+1, n-1) rounds. *)
Theorem exact_bound : forall n f r,
  (exists A, solves_consensus A (Model n f r)) <-> Nat.min (f + 1) (n - 1) <= r.
Proof.
  intros n f r. split.
  - intros solvable. destruct (le_lt_dec (Nat.min (f + 1) (n - 1)) r) as [enough | fewer].
    + exact enough.
    + destruct (no_algorithm Crashes n f r); [lia | lia | discriminate | exact solvable].
  - intros enough. exists flood_set. exact (flood_set_solves n f r enough).
Qed.

(** * The checker of chains, and why it is right (src/kernel/chain/checker.ts) *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Crashes Views Similarity Difference.
Import ListNotations.

(** ** The checker *)

Fixpoint distinct (l : list nat) : bool :=
  match l with
  | [] => true
  | p :: rest => negb (member p rest) && distinct rest
  end.

(** Other processes than [p], each named once. *)
Definition check_peers (m : model) (p : nat) (peers : list nat) : bool :=
  forallb (fun q => (q <? size m) && negb (q =? p)) peers && distinct peers.

Definition check_crash (m : model) (c : crash) : bool :=
  (process c <? size m) && (1 <=? round c) && (round c <=? rounds m)
  && check_peers m (process c) (reaches c).

Definition check_omission (m : model) (o : omission) : bool :=
  may_omit (kind m) o
  && (who o <? size m) && (1 <=? at_round o) && (at_round o <=? rounds m)
  && check_peers m (who o) (peers o).

Definition same_occasion (o o' : omission) : bool :=
  (who o =? who o') && (at_round o =? at_round o') && Bool.eqb (sending o) (sending o').

(** No process omits to send twice in the same round, nor to receive. *)
Fixpoint omit_once (l : list omission) : bool :=
  match l with
  | [] => true
  | o :: rest => negb (existsb (same_occasion o) rest) && omit_once rest
  end.

(** Where the network fails, no process crashes, and no round loses more than f messages. *)
Definition check_losses (m : model) (e : execution) : bool :=
  match kind m, crashes e with
  | MessageLoss, [] => forallb (fun k => lost_in e k <=? faults m) (seq 1 (rounds m))
  | MessageLoss, _ => false
  | _, _ => true
  end.

Definition check_execution (m : model) (e : execution) : bool :=
  (length (inputs e) =? size m) && (length (faulty e) <=? faults m)
  && forallb (check_crash m) (crashes e) && distinct (map process (crashes e))
  && forallb (check_omission m) (omissions e) && omit_once (omissions e) && check_losses m e.

(** Whether all propose [v] and nobody is faulty. *)
Definition is_unanimous (e : execution) (v : bool) : bool :=
  match crashes e, omissions e with
  | [], [] => forallb (Bool.eqb v) (inputs e)
  | _, _ => false
  end.

(** Whether [p] is correct in both executions and outside [differ]. *)
Definition is_witness (a b : execution) (differ : list nat) (p : nat) : bool :=
  is_correct a p && is_correct b p && negb (member p differ).

(** The witness may be named; otherwise any process will do. *)
Definition check_link (m : model) (a b : execution) (witness : option nat) : bool :=
  let differ := difference a b (rounds m) in
  match witness with
  | Some p => (p <? size m) && is_witness a b differ p
  | None => existsb (is_witness a b differ) (processes a)
  end.

(** The executions after [a], each with the witness of the link from the one before it. *)
Fixpoint check_links (m : model) (a : execution) (links : list (option nat * execution)) : bool :=
  match links with
  | [] => is_unanimous a true
  | (witness, b) :: rest =>
      check_execution m b && check_link m a b witness && check_links m b rest
  end.

Definition most_faults (m : model) : nat :=
  match kind m with
  | MessageLoss => size m * (size m - 1)
  | _ => size m
  end.

(** Whether this is a chain from α^0 to α^n. *)
Definition check (m : model) (start : execution) (links : list (option nat * execution)) : bool :=
  (1 <=? size m) && (faults m <=? most_faults m)
  && check_execution m start && is_unanimous start false && check_links m start links.

(** ** What it accepts is true *)

Lemma distinct_sound : forall l, distinct l = true -> NoDup l.
Proof.
  intros l. induction l as [| p rest IH]; simpl; intros accepted.
  - constructor.
  - apply andb_true_iff in accepted. destruct accepted as [fresh others].
    constructor; [| exact (IH others)].
    apply not_member, negb_true_iff. exact fresh.
Qed.

Lemma check_execution_sound : forall m e, check_execution m e = true -> is_execution m e.
Proof.
  intros m e accepted. unfold check_execution in accepted.
  rewrite !andb_true_iff, Nat.eqb_eq, Nat.leb_le, !forallb_forall in accepted.
  destruct accepted as [[[[[[inputs_ok few] in_range] once] allowed] _] losses].
  split; try assumption.
  - exact (distinct_sound _ once).
  - intros c here. specialize (in_range c here). unfold check_crash in in_range.
    rewrite !andb_true_iff, Nat.ltb_lt, !Nat.leb_le in in_range. tauto.
  - intros o here. specialize (allowed o here). unfold check_omission in allowed.
    rewrite !andb_true_iff in allowed. tauto.
  - intros lossy. unfold check_losses in losses. rewrite lossy in losses.
    destruct (crashes e); [| discriminate losses]. split; [reflexivity |].
    intros k in_time. rewrite forallb_forall in losses. apply Nat.leb_le, losses, in_seq. lia.
Qed.

Lemma is_witness_sound : forall m a b p,
  is_execution m a -> is_execution m b -> In p (processes a) ->
  is_witness a b (difference a b (rounds m)) p = true -> similar m p a b.
Proof.
  intros m a b p valid_a valid_b here accepted. unfold is_witness in accepted.
  rewrite !andb_true_iff, negb_true_iff, not_member in accepted.
  destruct accepted as [[in_a in_b] outside].
  assert (same_size : length (inputs a) = length (inputs b)).
  { rewrite (one_input_each m a valid_a), (one_input_each m b valid_b). reflexivity. }
  assert (correct_a : In p (correct a)) by (apply filter_In; split; assumption).
  assert (correct_b : In p (correct b)).
  { apply filter_In. unfold processes in *. rewrite <- same_size. split; assumption. }
  split; [exact correct_a | exact correct_b |].
  apply (outside_difference a b same_size); try assumption; apply correct_computes; assumption.
Qed.

Lemma check_link_sound : forall m a b witness,
  is_execution m a -> is_execution m b -> check_link m a b witness = true ->
  exists p, similar m p a b.
Proof.
  intros m a b [p |] valid_a valid_b accepted; simpl in accepted.
  - apply andb_true_iff in accepted. destruct accepted as [in_range accepted].
    exists p. apply is_witness_sound; try assumption.
    unfold processes. rewrite in_seq, (one_input_each m a valid_a).
    apply Nat.ltb_lt in in_range. lia.
  - apply existsb_exists in accepted. destruct accepted as [p [here accepted]].
    exists p. apply is_witness_sound; assumption.
Qed.

(** A unanimous execution of [n] processes is α^0 or α^n. *)
Lemma is_unanimous_sound : forall e v,
  is_unanimous e v = true -> e = Execution (repeat v (length (inputs e))) [].
Proof.
  intros [proposed [| c others] [| o more]] v accepted; try discriminate accepted.
  unfold is_unanimous, Execution in *; simpl in *. f_equal.
  apply Forall_eq_repeat, Forall_forall. intros w here.
  rewrite forallb_forall in accepted. apply eqb_prop, accepted, here.
Qed.

Lemma check_links_sound : forall m links a,
  is_execution m a -> check_links m a links = true -> linked m a (alpha (size m) (size m)).
Proof.
  intros m links.
  induction links as [| [witness b] rest IH]; intros a valid_a accepted; simpl in accepted.
  - pose proof (is_unanimous_sound a true accepted) as is_alpha.
    rewrite (one_input_each m a valid_a) in is_alpha.
    exists []. unfold alpha. rewrite Nat.sub_diag, app_nil_r, <- is_alpha.
    apply chain_start. exact valid_a.
  - rewrite !andb_true_iff in accepted. destruct accepted as [[b_ok link_ok] rest_ok].
    pose proof (check_execution_sound m b b_ok) as valid_b.
    destruct (check_link_sound m a b witness valid_a valid_b link_ok) as [p similar].
    destruct (IH b valid_b rest_ok) as [es links_of_rest].
    exists (b :: es). apply (chain_link m a b _ es p); assumption.
Qed.

(** If the checker accepts a chain, no algorithm solves consensus in the model that it names. *)
Theorem check_sound : forall m start links,
  check m start links = true -> ~ exists A, solves_consensus A m.
Proof.
  intros m start links accepted. unfold check in accepted.
  rewrite !andb_true_iff, Nat.leb_le in accepted.
  destruct accepted as [[[[some_process _] start_ok] is_zero] links_ok].
  pose proof (check_execution_sound m start start_ok) as valid.
  pose proof (is_unanimous_sound start false is_zero) as is_alpha.
  rewrite (one_input_each m start valid) in is_alpha.
  apply impossible; [exact some_process |].
  unfold alpha at 1. simpl. rewrite Nat.sub_0_r, <- is_alpha.
  exact (check_links_sound m links start valid links_ok).
Qed.

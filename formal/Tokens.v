(** * Why a proof in lemmas checks each lemma only once (src/kernel/proof/README.md)

    A lemma is about rounds after some round [k]. There the views after round [k] can be replaced by
    opaque tokens, one for each process: whoever has the same view of tokens has the same view. *)

From Coq Require Import List Arith Bool.
From SameView Require Import Model.
Import ListNotations.

(** The view of [p] after [j] more rounds, if after round [k] every process begins anew with a token
    that says no more than its name. *)
Fixpoint token_view (e : execution) (k j p : nat) : view :=
  match j with
  | 0 => Start p false
  | S i =>
      if computes e (k + j) p
      then Step (token_view e k i p) (map (fun q => (q, token_view e k i q)) (heard e (k + j) p))
      else token_view e k i p
  end.

(** The view [v] with [t p] in place of the token of each [p]. *)
Fixpoint replace_tokens (t : nat -> view) (v : view) : view :=
  match v with
  | Start p _ => t p
  | Step before received =>
      Step (replace_tokens t before)
        (map (fun heard => match heard with (q, u) => (q, replace_tokens t u) end) received)
  end.

Lemma view_of_tokens : forall e k j p,
  view_of e (k + j) p = replace_tokens (view_of e k) (token_view e k j p).
Proof.
  intros e k j.
  induction j as [| j IH]; intros p.
  - rewrite Nat.add_0_r. reflexivity.
  - simpl. rewrite Nat.add_succ_r. simpl. destruct (computes e (S (k + j)) p); simpl.
    + rewrite IH, map_map. f_equal. apply map_ext. intros q. rewrite IH. reflexivity.
    + apply IH.
Qed.

Lemma replace_same : forall t t', (forall p, t p = t' p) ->
  forall e k j p, replace_tokens t (token_view e k j p) = replace_tokens t' (token_view e k j p).
Proof.
  intros t t' same e k j.
  induction j as [| j IH]; intros p; simpl.
  - apply same.
  - destruct (computes e (k + S j) p); simpl.
    + rewrite IH, !map_map. f_equal. apply map_ext. intros q. rewrite IH. reflexivity.
    + apply IH.
Qed.

(** Equal over tokens, equal over the real views: if nobody sees a difference between [a] and [b] by
    the end of round [k], and [p] has the same view of the tokens, then [p] has the same view. *)
Theorem tokens_suffice : forall a b k j p,
  (forall q, view_of a k q = view_of b k q) -> token_view a k j p = token_view b k j p ->
  view_of a (k + j) p = view_of b (k + j) p.
Proof.
  intros a b k j p same_before same_tokens.
  rewrite !view_of_tokens, same_tokens. apply replace_same. exact same_before.
Qed.

(** [a] and [b] are alike after round [k]: the same processes compute, and hear the same ones. *)
Definition alike_after (k : nat) (a b : execution) : Prop :=
  forall j p, k < j -> computes a j p = computes b j p /\ heard a j p = heard b j p.

Lemma same_token_view : forall a b k, alike_after k a b ->
  forall j p, token_view a k j p = token_view b k j p.
Proof.
  intros a b k alike j.
  induction j as [| j IH]; intros p; simpl; [reflexivity |].
  destruct (alike (k + S j) p) as [same_step same_heard].
  { rewrite Nat.add_succ_r. apply Nat.lt_succ_r, Nat.le_add_r. }
  rewrite same_step, same_heard, IH.
  destruct (computes b (k + S j) p); [| reflexivity].
  f_equal. apply map_ext. intros q. rewrite IH. reflexivity.
Qed.

(** So a link between [a] and [b] that is checked over tokens serves every other pair of executions
    that is alike after round [k], whatever happened before. *)
Theorem checked_once : forall a b a' b' k j p,
  token_view a k j p = token_view b k j p ->
  alike_after k a a' -> alike_after k b b' -> (forall q, view_of a' k q = view_of b' k q) ->
  view_of a' (k + j) p = view_of b' (k + j) p.
Proof.
  intros a b a' b' k j p checked alike_a alike_b same_before.
  apply tokens_suffice; [exact same_before |].
  rewrite <- (same_token_view a a' k alike_a), <- (same_token_view b b' k alike_b). exact checked.
Qed.

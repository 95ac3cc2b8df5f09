(** * The lower bound, by the textbook's chain (docs/theory.md;
    src/similarity/generate/crash-chain.ts) *)

From Coq Require Import List Arith Bool Lia.
From SameView Require Import Model Views Similarity.
Import ListNotations.

(** ** The chain, as a function

    The way from one execution to another is a list: all executions after the first, in order. *)

(** [e] after one more crash. *)
Definition crashing (e : execution) (p k : nat) (reached : list nat) : execution :=
  Execution (inputs e) (Crash p k reached :: crashes e).

(** The correct processes other than [p], highest first. *)
Definition others (e : execution) (p : nat) : list nat :=
  rev (filter (fun q => negb (q =? p)) (correct e)).

(** Remove the messages of round [k] from [p] to the processes [reached], one at a time. Nobody can
    tell while the receiver [q] is silent after round [k]: [hide e q] is the way there from [e]. *)
Fixpoint remove_messages (hide : execution -> nat -> list execution)
    (e now : execution) (p k : nat) (reached : list nat) : list execution :=
  match reached with
  | [] => []
  | q :: rest =>
      let next := crashing e p k rest in
      detour (hide now q) next (hide next q) ++ remove_messages hide e next p k rest
  end.

(** [e] with [p] silent from round [k]. [rest] is the number of rounds from [k] to the last. *)
Definition silent (rest : nat) (e : execution) (p k : nat) : execution :=
  match rest with
  | 0 => e
  | S _ => crashing e p k []
  end.

(** The way from [e] to [silent rest e p k]. *)
Fixpoint silence (rest : nat) (e : execution) (p k : nat) : list execution :=
  match rest with
  | 0 => []
  | S later =>
      let hide := fun e q => silence later e q (S k) in
      hide e p ++ remove_messages hide e (silent later e p (S k)) p k (others e p)
  end.

(** From α^i to α^(i+1): nobody hears p_i when it changes its input. *)
Definition turn (n r i : nat) : list execution :=
  detour (silence r (alpha n i) i 1) (alpha n (S i)) (silence r (alpha n (S i)) i 1).

(** From α^0 to α^n. *)
Definition textbook (n r : nat) : list execution := flat_map (turn n r) (seq 0 n).

(** As many links as sameview's chains have (docs/theory.md). *)
Example length_3_1 : length (textbook 3 1) = 15. Proof. reflexivity. Qed.
Example length_4_2 : length (textbook 4 2) = 148. Proof. reflexivity. Qed.

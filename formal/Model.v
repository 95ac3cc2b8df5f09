(** * The synchronous model

    [n] processes p0 ... p(n-1) compute in rounds 1 ... [r]. At most [f] of them are faulty. In a
    round every process that has not crashed sends a message to every other one, receives, then
    computes.
    These are the definitions of src/kernel/model. *)

From Coq Require Import List Arith Bool.
Import ListNotations.

(** What a faulty process may do: stop, and with omissions also lose some of the messages that it
    sends, or that are sent to it, or both. With [MessageLoss] no process is faulty, and [faults]
    counts the messages that the network may lose in each round. *)
Inductive failures := Crashes | SendOmissions | ReceiveOmissions | GeneralOmissions | MessageLoss.

Record model := Failing { kind : failures; size : nat; faults : nat; rounds : nat }.

(** The textbook model, with crashes alone. *)
Definition Model (n f r : nat) : model := Failing Crashes n f r.

(** ** Executions *)

(** Before [round] the process sends to everybody, in [round] only to the processes in [reaches],
    and afterwards to nobody. From [round] on it takes no computation step. *)
Record crash := Crash { process : nat; round : nat; reaches : list nat }.

(** In round [at_round] the process [who] does not send to [peers] if [sending] is true, and does
    not receive from them if it is false. Then it goes on. It is faulty if it is [blamed]. *)
Record omission := Losing {
  blamed : bool; who : nat; at_round : nat; sending : bool; peers : list nat
}.

Definition Omission := Losing true.

(** The network loses the messages of round [k] from [p] to [peers]. *)
Definition Loss (p k : nat) (peers : list nat) : omission := Losing false p k true peers.

(** The inputs, p0 first, the crashes and the omissions. A process is correct if it neither
    crashes nor is blamed. *)
Record execution := Omitting {
  inputs : list bool;
  crashes : list crash;
  omissions : list omission
}.

(** An execution without omissions. *)
Definition Execution (inputs : list bool) (crashes : list crash) : execution :=
  Omitting inputs crashes [].

Definition processes (e : execution) : list nat := seq 0 (length (inputs e)).

Definition input (e : execution) (p : nat) : bool := nth p (inputs e) false.

Definition crash_of (e : execution) (p : nat) : option crash :=
  find (fun c => process c =? p) (crashes e).

Definition omits (e : execution) (p : nat) : bool :=
  existsb (fun o => blamed o && (who o =? p)) (omissions e).

Definition is_correct (e : execution) (p : nat) : bool :=
  match crash_of e p with
  | None => negb (omits e p)
  | Some _ => false
  end.

Definition correct (e : execution) : list nat := filter (is_correct e) (processes e).

Definition faulty (e : execution) : list nat :=
  filter (fun p => negb (is_correct e p)) (processes e).

Definition may_omit (k : failures) (o : omission) : bool :=
  match k with
  | Crashes => false
  | SendOmissions => blamed o && sending o
  | ReceiveOmissions => blamed o && negb (sending o)
  | GeneralOmissions => blamed o
  | MessageLoss => negb (blamed o) && sending o
  end.

(** How many messages of round [k] the omissions name. *)
Definition lost_in (e : execution) (k : nat) : nat :=
  length (flat_map peers (filter (fun o => at_round o =? k) (omissions e))).

(** The executions of a model. *)
Record is_execution (m : model) (e : execution) : Prop := {
  one_input_each : length (inputs e) = size m;
  few_faulty : length (faulty e) <= faults m;
  crash_once : NoDup (map process (crashes e));
  crash_in_range : forall c, In c (crashes e) -> process c < size m /\ 1 <= round c <= rounds m;
  omissions_allowed : forall o, In o (omissions e) -> may_omit (kind m) o = true;
  few_lost : kind m = MessageLoss ->
    crashes e = [] /\ forall k, 1 <= k <= rounds m -> lost_in e k <= faults m
}.

(** ** Who hears whom *)

Definition member (p : nat) (set : list nat) : bool := existsb (Nat.eqb p) set.

(** Whether [p] sends to [q] in round [k], as far as its crash is concerned. *)
Definition sends (e : execution) (k p q : nat) : bool :=
  match crash_of e p with
  | None => true
  | Some c => (k <? round c) || (k =? round c) && member q (reaches c)
  end.

(** Whether [p] takes its computation step in round [k]. *)
Definition computes (e : execution) (k p : nat) : bool :=
  match crash_of e p with
  | None => true
  | Some c => k <? round c
  end.

(** Whether an omission loses the message of round [k] from [p] to [q]. *)
Definition loses (k p q : nat) (o : omission) : bool :=
  (at_round o =? k)
  && (if sending o then (who o =? p) && member q (peers o) else (who o =? q) && member p (peers o)).

(** Whether [q] receives the message of round [k] from [p], if [q] has not crashed. *)
Definition arrives (e : execution) (k p q : nat) : bool :=
  sends e k p q && negb (existsb (loses k p q) (omissions e)).

(** The processes whose message of round [k] is there for [p] to receive. *)
Definition heard (e : execution) (k p : nat) : list nat :=
  filter (fun q => negb (q =? p) && arrives e k q p) (processes e).

(** ** Views *)

(** The view of a process: its initial state, then for each of its computation steps the messages
    that it received. A message of the full-information protocol is the view of its sender. *)
Inductive view :=
  | Start (p : nat) (input : bool)
  | Step (before : view) (received : list (nat * view)).

(** The view of [p] in [e] at the end of round [k], written e|p. *)
Fixpoint view_of (e : execution) (k p : nat) : view :=
  match k with
  | 0 => Start p (input e p)
  | S j =>
      if computes e k p
      then Step (view_of e j p) (map (fun q => (q, view_of e j q)) (heard e k p))
      else view_of e j p
  end.

(** ** Algorithms *)

(** Any deterministic algorithm. It may depend on the process, and it may send different messages to
    different processes. As it may be any algorithm for one model, it may know n, f and r. *)
Record algorithm := Algorithm {
  state : Type;
  message : Type;
  initial : nat -> bool -> state;
  send : state -> nat -> message;
  receive : state -> list (nat * message) -> state;
  decide : state -> option bool
}.

(** The state of [p] in [e] at the end of round [k]. *)
Fixpoint state_of (A : algorithm) (e : execution) (k p : nat) : state A :=
  match k with
  | 0 => initial A p (input e p)
  | S j =>
      if computes e k p
      then receive A (state_of A e j p)
             (map (fun q => (q, send A (state_of A e j q) p)) (heard e k p))
      else state_of A e j p
  end.

(** What [p] decides after the last round; [None] if it does not decide. *)
Definition decision (A : algorithm) (m : model) (e : execution) (p : nat) : option bool :=
  decide A (state_of A e (rounds m) p).

(** ** Consensus *)

Record solves_consensus (A : algorithm) (m : model) : Prop := {
  termination : forall e p,
    is_execution m e -> In p (correct e) -> decision A m e p <> None;
  agreement : forall e p q v w,
    is_execution m e -> In p (correct e) -> In q (correct e) ->
    decision A m e p = Some v -> decision A m e q = Some w -> v = w;
  validity : forall e p v w,
    is_execution m e -> (forall q, In q (processes e) -> input e q = v) ->
    In p (correct e) -> decision A m e p = Some w -> w = v
}.

(* Reads chains as NDJSON from standard input, and prints for each one "accepted", "rejected", or
   "unreadable". The verdict is that of the extracted checker. This reader is not proven: it only
   turns text into the checker's data. A line with "format" begins the next chain. *)

open Checker

type json =
  | Number of int
  | Flag of bool
  | Text of string
  | Array of json list
  | Object of (string * json) list

exception Unreadable of string

(* JSON without escapes and fractions: all that sameview writes into a chain without names. *)
let parse line =
  let at = ref 0 in
  let peek () = if !at < String.length line then line.[!at] else '\000' in
  let rec skip () = if peek () = ' ' || peek () = '\r' then (incr at; skip ()) in
  let expect c =
    skip ();
    if peek () = c then incr at
    else raise (Unreadable (Printf.sprintf "column %d: expected %c" (!at + 1) c)) in
  let rec take accepts = if accepts (peek ()) then (incr at; take accepts) in
  let slice accepts =
    let from = !at in
    take accepts;
    String.sub line from (!at - from) in
  let text () =
    expect '"';
    let found = slice (fun c -> c <> '"' && c <> '\\' && c <> '\000') in
    expect '"';
    found in
  let rec items close item =
    skip ();
    if peek () = close then (incr at; [])
    else
      let first = item () in
      first :: more close item
  and more close item =
    skip ();
    if peek () = ',' then
      (incr at;
       let next = item () in
       next :: more close item)
    else (expect close; []) in
  let rec value () =
    skip ();
    match peek () with
    | '{' -> incr at; Object (items '}' field)
    | '[' -> incr at; Array (items ']' value)
    | '"' -> Text (text ())
    | 't' | 'f' -> (
        match bool_of_string_opt (slice (fun c -> c >= 'a' && c <= 'z')) with
        | Some flag -> Flag flag
        | None -> raise (Unreadable (Printf.sprintf "column %d: not true or false" (!at + 1))))
    | _ -> (
        (* The checker's numbers are natural numbers, so a negative one must not get through. *)
        match int_of_string_opt (slice (fun c -> c >= '0' && c <= '9')) with
        | Some number -> Number number
        | None -> raise (Unreadable (Printf.sprintf "column %d: not a number" (!at + 1))))
  and field () =
    skip ();
    let name = text () in
    expect ':';
    (name, value ()) in
  value ()

let fields = function Object fields -> fields | _ -> raise (Unreadable "not an object")

let number fields name =
  match List.assoc_opt name fields with
  | Some (Number number) -> number
  | _ -> raise (Unreadable ("no number: " ^ name))

let array = function Some (Array items) -> items | None -> [] | _ -> raise (Unreadable "not a list")

let only known fields =
  List.iter
    (fun (name, _) -> if not (List.mem name known) then raise (Unreadable ("unknown: " ^ name)))
    fields

let natural = function Number number -> number | _ -> raise (Unreadable "not a number")

let digit = function
  | '0' -> false
  | '1' -> true
  | _ -> raise (Unreadable "an input is neither 0 nor 1")

let crash_of_json json =
  let fields = fields json in
  only [ "process"; "round"; "reaches" ] fields;
  { process = number fields "process";
    round = number fields "round";
    reaches = List.map natural (array (List.assoc_opt "reaches" fields)) }

let omission_of_json json =
  let fields = fields json in
  only [ "process"; "round"; "kind"; "peers" ] fields;
  { blamed = List.assoc_opt "kind" fields <> Some (Text "network");
    who = number fields "process";
    at_round = number fields "round";
    sending =
      (match List.assoc_opt "kind" fields with
      | Some (Text ("send" | "network")) -> true
      | Some (Text "receive") -> false
      | _ -> raise (Unreadable "unknown kind of omission"));
    peers = List.map natural (array (List.assoc_opt "peers" fields)) }

(* An execution, with the witness of the link from the one before it. *)
let execution_of_json fields =
  only [ "inputs"; "crashes"; "omissions"; "witness" ] fields;
  let inputs =
    match List.assoc_opt "inputs" fields with
    | Some (Text digits) -> List.map digit (List.of_seq (String.to_seq digits))
    | _ -> raise (Unreadable "no inputs") in
  let crashes = List.map crash_of_json (array (List.assoc_opt "crashes" fields)) in
  let omissions = List.map omission_of_json (array (List.assoc_opt "omissions" fields)) in
  let witness =
    if List.mem_assoc "witness" fields then Some (number fields "witness") else None in
  (witness, { inputs; crashes; omissions })

let failures = function
  | None | Some (Text "crash") -> Crashes
  | Some (Text "send-omission") -> SendOmissions
  | Some (Text "receive-omission") -> ReceiveOmissions
  | Some (Text "general-omission") -> GeneralOmissions
  | Some (Text "message-loss") -> MessageLoss
  | _ -> raise (Unreadable "unknown failures")

let problem_of_json json =
  let fields = fields json in
  only [ "validity"; "uniform"; "deadline" ] fields;
  { condition =
      (match List.assoc_opt "validity" fields with
      | Some (Text "proposed") -> Proposed
      | Some (Text "unanimous") -> Unanimous
      | Some (Text "commit") -> Commit
      | Some (Text "weak") -> Weak
      | Some (Text "sender") -> Sender
      | _ -> raise (Unreadable "unknown validity"));
    uniform =
      (match List.assoc_opt "uniform" fields with
      | None -> false
      | Some (Flag flag) -> flag
      | _ -> raise (Unreadable "uniform is neither true nor false"));
    deadline = List.map natural (array (List.assoc_opt "deadline" fields)) }

(* The checker for the model and the problem that a header names. *)
let checker_of_json header =
  match (List.assoc_opt "format" header, List.assoc_opt "model" header) with
  | Some (Text "sameview/chain"), Some (Object fields) ->
      only [ "n"; "f"; "rounds"; "failures"; "problem" ] fields;
      let model =
        { kind = failures (List.assoc_opt "failures" fields);
          size = number fields "n";
          faults = number fields "f";
          rounds = number fields "rounds" } in
      (match Option.map problem_of_json (List.assoc_opt "problem" fields) with
      | None | Some { condition = Weak; uniform = false; deadline = [] } -> check model
      | Some problem -> check_problem model problem)
  | _ -> raise (Unreadable "not the header of a chain")

type links = (int option * execution) list

(* The checker and the chain that is being read, its last execution first. *)
type chain =
  | Read of (execution -> links -> bool) * links
  | Broken

let verdict = function
  | Broken -> "unreadable"
  | Read (accepts, executions) -> (
      match List.rev executions with
      | (None, start) :: links when accepts start links -> "accepted"
      | _ -> "rejected")

let is_header line = String.length line > 9 && String.sub line 0 9 = "{\"format\""

let read_line line chain =
  if is_header line then Read (checker_of_json (fields (parse line)), [])
  else
    match chain with
    | Read (accepts, executions) ->
        Read (accepts, execution_of_json (fields (parse line)) :: executions)
    | Broken -> Broken

let () =
  let all_accepted = ref true in
  let finish chain =
    let verdict = verdict chain in
    if verdict <> "accepted" then all_accepted := false;
    print_endline verdict in
  let rec read number chain =
    match input_line stdin with
    | exception End_of_file -> Option.iter finish chain
    | line ->
        if is_header line then Option.iter finish chain;
        let next =
          try read_line line (Option.value chain ~default:Broken)
          with Unreadable why ->
            Printf.eprintf "line %d: %s\n" number why;
            Broken in
        read (number + 1) (Some next) in
  read 1 None;
  exit (if !all_accepted then 0 else 1)

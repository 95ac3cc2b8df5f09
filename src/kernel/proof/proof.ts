/**
 * A proof for all n and f: parameterised lemmas and a theorem. `Ref` is the type of a reference,
 * either `string` for a name as written or `number` for a resolved index. Lemmas are indexed by
 * their position in the list, and processes by the order in which they are named. Numbers are
 * indexed in the order n, f, rounds, alive, the lemma's round, and then the lemma's numeric
 * parameters.
 */
export interface Proof<Ref> {
  readonly lemmas: readonly ProofLemma<Ref>[];
  readonly theorem: readonly Statement<Ref>[];
}

/**
 * States that if an execution's failures from `round` on are exactly `from`, a chain leads to the
 * same execution with the failures `to`. The parameters in `processes` are distinct processes that
 * are alive at the start of that round, and those in `numbers` are integers.
 */
export interface ProofLemma<Ref> {
  readonly name: string;
  readonly processes: readonly string[];
  readonly round: string;
  readonly numbers: readonly string[];
  readonly from: readonly Clause<Ref>[];
  readonly to: readonly Clause<Ref>[];
  readonly body: readonly Statement<Ref>[];
}

/**
 * `process` fails in `round`. In that round it reaches only `reaches` (or, with `but`, everyone
 * else), and afterwards nobody. Failing in round rounds+1 means not failing at all.
 */
export interface Clause<Ref> {
  readonly process: Ref;
  readonly round: Sum<Ref>;
  readonly but: boolean;
  readonly reaches: readonly Ref[];
}

/** A sum such as k+1: a constant, plus and minus some named numbers. */
export interface Sum<Ref> {
  readonly constant: number;
  readonly plus: readonly Ref[];
  readonly minus: readonly Ref[];
}

export type End = 'lowest' | 'highest';

/**
 * A set of processes. `others` selects the unnamed processes that are alive at the start of the
 * lemma's round. `end` selects the lowest or highest `count` of those, and `but` selects the rest.
 */
export type ProcessSelection<Ref> =
  | { readonly kind: 'named'; readonly processes: readonly Ref[] }
  | { readonly kind: 'others' }
  | { readonly kind: 'end' | 'but'; readonly end: End; readonly count: Sum<Ref> };

/** Applies a lemma to the given processes, starting in the given round. */
export interface LemmaUse<Ref> {
  readonly kind: 'use';
  readonly lemma: Ref;
  readonly processes: readonly Ref[];
  readonly round: Sum<Ref>;
  readonly numbers: readonly Sum<Ref>[];
}

/**
 * A link that removes or restores one sender's messages in one round. If no witness is named, any
 * process may be the witness.
 */
export interface Messages<Ref> {
  readonly kind: 'remove' | 'restore';
  readonly sender: Ref;
  readonly receivers: ProcessSelection<Ref>;
  readonly round: Sum<Ref>;
  readonly witness: Ref | undefined;
}

/** A link that changes an input to `value`. It is allowed only in the theorem. */
export interface Proposal<Ref> {
  readonly kind: 'propose';
  readonly process: Ref;
  readonly value: 0 | 1;
  readonly witness: Ref | undefined;
}

/** Repeats `body` with `name` bound to each selected process in turn. */
export interface Loop<Ref> {
  readonly kind: 'for';
  readonly name: string;
  readonly of: ProcessSelection<Ref>;
  readonly first: End;
  readonly body: readonly Statement<Ref>[];
}

/** Binds a name to the lowest or highest other process in `body`, the rest of the block. */
export interface Let<Ref> {
  readonly kind: 'let';
  readonly name: string;
  readonly end: End;
  readonly body: readonly Statement<Ref>[];
}

export type Relation = '=' | '≠' | '<' | '≤' | '>' | '≥';

export interface Condition<Ref> {
  readonly kind: 'if';
  readonly left: Sum<Ref>;
  readonly relation: Relation;
  readonly right: Sum<Ref>;
  readonly then: readonly Statement<Ref>[];
  readonly otherwise: readonly Statement<Ref>[];
}

/** The links of `body` in reverse order. */
interface Undo<Ref> {
  readonly kind: 'undo';
  readonly body: readonly Statement<Ref>[];
}

export type Statement<Ref> =
  LemmaUse<Ref> | Messages<Ref> | Proposal<Ref> | Loop<Ref> | Let<Ref> | Condition<Ref> | Undo<Ref>;

/** The indices of `rounds` and of the lemma's round in the list of numbers. */
export const [ROUNDS, ROUND] = [2, 4] as const;

/** The value of a sum. */
export function evaluate(
  { constant, plus, minus }: Sum<number>,
  numbers: readonly number[],
): number {
  let sum = constant;
  for (let i = 0; i < plus.length; i++) sum += numbers[plus[i]!]!;
  for (let i = 0; i < minus.length; i++) sum -= numbers[minus[i]!]!;
  return sum;
}

/** Whether the relation holds between the two numbers. */
export function holds(left: number, relation: Relation, right: number): boolean {
  switch (relation) {
    case '=':
      return left === right;
    case '≠':
      return left !== right;
    case '<':
      return left < right;
    case '≤':
      return left <= right;
    case '>':
      return left > right;
    case '≥':
      return left >= right;
  }
}

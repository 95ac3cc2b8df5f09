import { assertClaim, type Claim } from '../chain/verdict.js';
import type { Crash, Execution, Value } from '../model/execution.js';
import { isWithin, type Model, modelFault } from '../model/model.js';
import { emptySet, has, insert, type ProcessSet, remove } from '../model/process-set.js';
import { keyInAnyRound } from './any-round.js';
import { type Failure, FailurePattern } from './failure-pattern.js';
import {
  type Clause,
  type Condition,
  evaluate,
  holds,
  type LemmaUse,
  type Let,
  type Loop,
  type Messages,
  type ProcessSelection,
  type Proof,
  type ProofLemma,
  type Proposal,
  ROUND,
  type Statement,
} from './proof.js';
import type { Case, ProofFault, ProofVerdict } from './verdict.js';

/** The maximum value of a lemma's numeric argument. The minimum is 0. */
const MAX_NUMBER = 1000;

/**
 * The step limits, in total and per case. Each statement is one step, and an expensive one costs an
 * extra step per `WORK_PER_STEP` units of work. A new case uses memory, so it costs
 * `STEPS_PER_CASE`.
 */
const [MAX_STEPS, MAX_STEPS_IN_CASE] = [40_000_000, 4_000_000];
const [WORK_PER_STEP, STEPS_PER_CASE] = [64, 20];

const ONE = { constant: 1, plus: [], minus: [] } as const;

/** How often a case uses another case, and where it first does so. */
interface Use {
  readonly used: CheckedCase;
  readonly part: LemmaUse<number>;
  times: number;
}

/**
 * A case and the number of links counted for it so far. `uses` holds the cases whose links have yet
 * to be added, and is undefined until the case has been checked.
 */
interface CheckedCase extends Case {
  links: bigint;
  uses: Use[] | undefined;
}

type Verdict = ProofVerdict | undefined;

/**
 * Checks a proof in one model without walking its chain. Each lemma is checked once per combination
 * of round, number of live processes and numeric arguments, which is called a case. Earlier rounds
 * and process names cannot affect the result, and usually the round cannot either (see
 * this folder's README). Call `advance` until it returns a verdict.
 * @lemma L3
 */
export class ProofChecker {
  readonly model: Model;
  readonly #cases = new Map<number | string, CheckedCase>();
  /**
   * A cache of checked cases, keyed by `keyInAnyRound`. A case that differs from one of these
   * examples only in its round reuses that example's result.
   */
  readonly #examples = new Map<string, CheckedCase>();
  /** The stack of open cases. Each one uses the next, and the last is the current case. */
  readonly #path: CheckedCase[] = [];
  /** The cases that the current case has used so far. */
  readonly #uses = new Map<CheckedCase, Use>();
  readonly #failures: FailurePattern;
  readonly #theorem: CheckedCase;
  readonly #inputs: Value[];
  /** The process that each name in scope is bound to. */
  readonly #named: number[] = [];
  readonly #isNamed: boolean[];
  #numbers: number[] = [];
  #case: CheckedCase;
  /** Scratch space for the processes whose views differ across a link. */
  readonly #differ: ProcessSet;
  /** The last execution of the theorem's chain. */
  #lastExecution: Execution | undefined;
  #steps = 0;
  #stepsBefore = 0;
  /** Set during `advance`, and left set if it throws. */
  #isAdvancing = false;
  #answer: Verdict;

  /**
   * Freezes the proof, because the checker reads each part many times. The checker gives up rather
   * than exceed the limit `most`.
   * @throws RangeError if `model` or `claim` is invalid (call `modelFault` first), or if a lemma's
   * `from` or `to` names a process twice or names one that is not a parameter
   */
  constructor(
    readonly proof: Proof<number>,
    { n, f, rounds }: Model,
    readonly claim?: Claim,
    readonly most = MAX_STEPS,
  ) {
    this.model = { n, f, rounds };
    const fault = modelFault(this.model);
    if (fault) throw new RangeError(`not a model: ${fault.code} = ${fault.found}`);
    assertClaim(claim);
    freeze(proof);
    for (const lemma of proof.lemmas) assertClauses(lemma);
    this.#failures = new FailurePattern(n, rounds);
    this.#differ = emptySet(n);
    this.#inputs = new Array<Value>(n).fill(0);
    this.#isNamed = new Array<boolean>(n).fill(false);
    this.#theorem = newCase(undefined, 1, n, []);
    this.#case = this.#theorem;
    this.#path.push(this.#theorem);
  }

  /** The number of statements checked so far. */
  get steps(): number {
    return this.#steps;
  }

  /**
   * Checks one more case, or returns the verdict. The first verdict is final.
   * @throws RangeError if the proof is malformed in a way that the parser rules out. Every later
   * call throws too, because a case was left unfinished.
   */
  advance(): Verdict {
    if (this.#isAdvancing) throw new RangeError('a case was not checked to its end');
    this.#isAdvancing = true;
    this.#answer ??= this.#next();
    this.#isAdvancing = false;
    return this.#answer;
  }

  /**
   * A case is valid if the cases that it uses are valid. So all cases are valid unless there is a
   * cycle.
   */
  #next(): Verdict {
    const top = this.#path.at(-1);
    if (top === undefined) return this.#verdict();
    this.#case = top;
    if (top.uses === undefined) return this.#checkOrReuse(top);
    const use = top.uses.at(-1);
    if (use === undefined) this.#path.pop();
    else if (use.used.uses === undefined) this.#path.push(use.used);
    else if (use.used.uses.length > 0) return this.#fault('proof.circular', use.part);
    else {
      top.links += BigInt(use.times) * use.used.links;
      top.uses.pop();
    }
    return undefined;
  }

  /** Checks a case, unless an equivalent case was already checked for another round. */
  #checkOrReuse(checked: CheckedCase): Verdict {
    const { lemma, alive, round, numbers } = checked;
    const { n, f, rounds } = this.model;
    this.#stepsBefore = this.#steps;
    this.#numbers = [n, f, rounds, alive, round, ...numbers];
    const key = lemma && keyInAnyRound(lemma, this.proof, this.#numbers);
    const example = key === undefined ? undefined : this.#examples.get(key);
    if (example !== undefined) return this.#reuse(checked, example);
    this.#uses.clear();
    const verdict = this.#check(checked);
    checked.uses = [...this.#uses.values()];
    if (key !== undefined) this.#examples.set(key, { ...checked, uses: [...checked.uses] });
    return verdict;
  }

  /** Reuses the result of an equivalent case from another round. */
  #reuse(checked: CheckedCase, { round, links, uses }: CheckedCase): Verdict {
    checked.links = links;
    const later = checked.round - round;
    checked.uses = uses!.map(({ used, part, times }) => ({
      used: this.#caseOf(part.lemma, used.round + later, used.alive, used.numbers),
      part,
      times,
    }));
    return this.#limit();
  }

  /** Checks the body once, numbering the parameters first and the other processes after them. */
  #check({ lemma, alive }: CheckedCase): Verdict {
    this.#failures.reset(alive);
    this.#isNamed.fill(false);
    this.#named.length = 0;
    for (let p = 0; p < (lemma?.processes.length ?? 0); p++) this.#name(p);
    // The rounds are in range, because `#use` checked them before adding this case.
    const from = this.#failuresOf(lemma?.from ?? [], this.#named, this.#numbers, [])!;
    const to = this.#failuresOf(lemma?.to ?? [], this.#named, this.#numbers, [])!;
    for (const failure of from) this.#failures.set(failure);
    const verdict = this.#budget(lemma) ?? this.#run(lemma?.body ?? this.proof.theorem, false);
    if (verdict) return verdict;
    if (lemma === undefined)
      this.#lastExecution = {
        inputs: [...this.#inputs],
        crashes: this.#failures.faulty.map((p) => this.#crash(p)),
      };
    else if (!this.#failExactly(this.#failures.faulty, to))
      return this.#fault('proof.end', lemma, this.#failures.faulty);
    return undefined;
  }

  #limit(): Verdict {
    const isOver = this.#steps > this.most || this.#steps - this.#stepsBefore > MAX_STEPS_IN_CASE;
    return isOver ? { kind: 'too-long', case: this.#case } : undefined;
  }

  /** Charges extra steps for an expensive statement. */
  #spend(work: number): void {
    this.#steps += Math.floor(work / WORK_PER_STEP);
  }

  /** Checks a sequence of statements, in reverse order when undoing them. */
  #run(statements: readonly Statement<number>[], undo: boolean): Verdict {
    for (let i = 0; i < statements.length; i++) {
      const statement = statements[undo ? statements.length - 1 - i : i]!;
      this.#steps++;
      const verdict = this.#limit() ?? this.#step(statement, undo);
      if (verdict) return verdict;
    }
    return undefined;
  }

  #step(statement: Statement<number>, undo: boolean): Verdict {
    if (statement.kind === 'use') return this.#use(statement, undo);
    if (statement.kind === 'propose') return this.#flipInput(statement, undo);
    if (statement.kind === 'undo') return this.#run(statement.body, !undo);
    if (statement.kind === 'if') return this.#run(this.#branch(statement), undo);
    if (statement.kind === 'for' && statement.of.kind === 'named')
      throw new RangeError('a loop over processes that have a name already');
    if (statement.kind === 'for')
      return this.#runForEach(statement, this.#selection(statement.of), undo);
    if (statement.kind === 'let')
      return this.#runForEach(
        statement,
        this.#selection({ kind: 'end', end: statement.end, count: ONE }),
        undo,
      );
    return this.#messages(statement, (statement.kind === 'remove') !== undo);
  }

  #branch({
    left,
    relation,
    right,
    then,
    otherwise,
  }: Condition<number>): readonly Statement<number>[] {
    return holds(evaluate(left, this.#numbers), relation, evaluate(right, this.#numbers))
      ? then
      : otherwise;
  }

  /** Checks the body once for each of `others`, with the new name bound to that process. */
  #runForEach(
    statement: Loop<number> | Let<number>,
    others: number[] | undefined,
    undo: boolean,
  ): Verdict {
    if (others === undefined) return this.#fault('proof.too-few', statement);
    if (statement.kind === 'for' && (statement.first === 'highest') !== undo) others.reverse();
    for (const p of others) {
      this.#name(p);
      const verdict = this.#run(statement.body, undo);
      if (verdict) return verdict;
      this.#isNamed[this.#named.pop()!] = false;
    }
    return undefined;
  }

  /**
   * Applies a lemma. Processes that send nothing from the lemma's round on count as dead, whatever
   * they did earlier. The failures of the rest must match the lemma's `from`, and are replaced by
   * its `to`. Undoing a lemma swaps `from` and `to`.
   */
  #use(use: LemmaUse<number>, undo: boolean): Verdict {
    const { n, f, rounds } = this.model;
    const round = evaluate(use.round, this.#numbers);
    if (!isWithin(round, this.#case.round, rounds + 1))
      return this.#fault('proof.round', use, [], round);
    const [lemma, processes] = this.#instance(use);
    this.#spend(
      this.#failures.faulty.length + (processes.length + lemma.from.length + lemma.to.length) ** 2,
    );
    const crashed = processes.find((p) => this.#failures.until(p) < round);
    if (crashed !== undefined) return this.#fault('proof.crashed', use, [crashed], round);
    const numbers = use.numbers.map((it) => evaluate(it, this.#numbers));
    const invalid = numbers.find((it) => !isWithin(it, 0, MAX_NUMBER));
    if (invalid !== undefined) return this.#fault('proof.number', use, [], invalid);
    const [living, dead]: [number[], number[]] = [[], []];
    for (const p of this.#failures.faulty)
      (processes.includes(p) || !this.#failures.isSilentFrom(p, round) ? living : dead).push(p);
    const alive = this.#case.alive - dead.length;
    const values = [n, f, rounds, alive, round, ...numbers];
    const start = this.#failuresOf(undo ? lemma.to : lemma.from, processes, values, dead);
    const end = this.#failuresOf(undo ? lemma.from : lemma.to, processes, values, dead);
    if (start === undefined || end === undefined)
      return this.#fault('proof.round', lemma, [], round);
    if (!this.#failExactly(living, start)) return this.#fault('proof.start', use, living, round);
    for (const process of living)
      this.#failures.set({ process, until: rounds + 1, reached: undefined });
    for (const failure of end) this.#failures.set(failure);
    this.#count(use, this.#caseOf(use.lemma, round, alive, numbers));
    return undefined;
  }

  /** The lemma and its process arguments, which must be distinct. */
  #instance(use: LemmaUse<number>): readonly [ProofLemma<number>, readonly number[]] {
    const lemma = this.proof.lemmas[use.lemma];
    if (
      lemma?.processes.length !== use.processes.length ||
      lemma.numbers.length !== use.numbers.length
    )
      throw new RangeError('no such lemma');
    const processes = use.processes.map((it) => this.#process(it));
    if (processes.some((p, i) => processes.indexOf(p) < i))
      throw new RangeError('the same process for two parameters');
    return [lemma, processes];
  }

  #count(part: LemmaUse<number>, used: CheckedCase): void {
    const known = this.#uses.get(used);
    if (known) known.times++;
    else this.#uses.set(used, { used, part, times: 1 });
  }

  #caseOf(index: number, round: number, alive: number, numbers: readonly number[]): CheckedCase {
    const place = (index * 2048 + round) * 1024 + alive;
    const key = numbers.length === 0 ? place : `${place},${numbers}`;
    const known = this.#cases.get(key);
    if (known !== undefined) return known;
    const added = newCase(this.proof.lemmas[index], round, alive, numbers);
    this.#cases.set(key, added);
    this.#steps += STEPS_PER_CASE;
    return added;
  }

  /**
   * Checks a link that removes or restores one sender's messages in one round.
   * @lemma L2
   */
  #messages(link: Messages<number>, isRemoval: boolean): Verdict {
    const failures = this.#failures;
    const round = evaluate(link.round, this.#numbers);
    if (!isWithin(round, this.#case.round, this.model.rounds))
      return this.#fault('proof.round', link, [], round);
    const receivers = this.#selection(link.receivers);
    if (receivers === undefined) return this.#fault('proof.too-few', link);
    if (receivers.length === 0) return this.#fault('proof.no-change', link);
    const sender = this.#process(link.sender);
    const obstacle = isRemoval
      ? failures.remove(sender, receivers, round)
      : failures.restore(sender, receivers, round);
    if (obstacle) return this.#fault(obstacle.code, link, obstacle.processes, round);
    return this.#budget(link) ?? this.#link(link, receivers, sender, round);
  }

  /**
   * Checks a link that flips one process's input, which is a `propose` statement.
   * @lemma L2
   */
  #flipInput(link: Proposal<number>, undo: boolean): Verdict {
    if (this.#case.lemma !== undefined) throw new RangeError('a lemma that flips an input');
    const process = this.#process(link.process);
    const value = (link.value === 1) !== undo ? 1 : 0;
    if (this.#inputs[process] === value) return this.#fault('proof.same-input', link, [process]);
    this.#inputs[process] = value;
    return this.#link(link, [process], process, 0);
  }

  /**
   * Checks that the witness (or some process, if none is named) is correct and has the same view on
   * both sides of a link. The link alters the input or the messages of the process `changed`, which
   * therefore cannot be the witness. After `round`, only the views of `differing` differ so far.
   */
  #link(
    link: Messages<number> | Proposal<number>,
    differing: number[],
    changed: number,
    round: number,
  ): Verdict {
    const failures = this.#failures;
    const differ = this.#differ.fill(0);
    for (const p of differing) insert(differ, p);
    this.#spend(failures.spread(differ, differing, round));
    this.#case.links++;
    const isFaulty = (p: number): boolean => failures.isFaulty(p) || p === changed;
    if (link.witness === undefined) {
      for (let p = 0; p < this.#case.alive; p++)
        if (!has(differ, p) && !isFaulty(p)) return undefined;
      return this.#fault('link.no-witness', link);
    }
    const witness = this.#process(link.witness);
    if (isFaulty(witness)) return this.#fault('link.witness-faulty', link, [witness]);
    return has(differ, witness) ? this.#fault('link.view-differs', link, [witness]) : undefined;
  }

  /** Checks that at most f processes are faulty, counting both dead and failing ones. */
  #budget(part: Statement<number> | ProofLemma<number> | undefined): Verdict {
    const crashes = this.model.n - this.#case.alive + this.#failures.faulty.length;
    return crashes > this.model.f
      ? this.#fault('execution.too-many-crashes', part, [], crashes)
      : undefined;
  }

  /**
   * The failures that a lemma's `from` or `to` clauses describe, or undefined if any is before the
   * lemma's round or after the last round. Messages to `dead` processes are left out.
   */
  #failuresOf(
    clauses: readonly Clause<number>[],
    processes: readonly number[],
    numbers: number[],
    dead: readonly number[],
  ): Failure[] | undefined {
    const alive = this.#failures.everybody;
    const rounds = clauses.map((clause) => evaluate(clause.round, numbers));
    const { n, rounds: high } = this.model;
    const low = numbers[ROUND]!;
    const isNone = (clause: Clause<number>): boolean => !clause.but && clause.reaches.length === 0;
    if (clauses.some((clause, i) => !isWithin(rounds[i]!, low, isNone(clause) ? high + 1 : high)))
      return undefined;
    return clauses.map((clause, i) => {
      const process = processes[clause.process]!;
      return {
        process,
        until: rounds[i]!,
        reached: isNone(clause) ? undefined : reachedIn(clause, i),
      };
    });

    function reachedIn(clause: Clause<number>, index: number): ProcessSet {
      const set = clause.but ? alive.slice() : emptySet(n);
      for (const p of dead) remove(set, p);
      for (const [i, other] of clauses.entries())
        if (rounds[i]! < rounds[index]!) remove(set, processes[other.process]!);
      for (const it of clause.reaches) (clause.but ? remove : insert)(set, processes[it]!);
      remove(set, processes[clause.process]!);
      return set;
    }
  }

  /** Whether exactly the processes in `faulty` fail, and exactly as `failures` says. */
  #failExactly(faulty: readonly number[], failures: readonly Failure[]): boolean {
    let count = 0;
    for (const failure of failures) {
      if (!this.#failures.is(failure)) return false;
      if (failure.until <= this.model.rounds) count++;
    }
    return count === faulty.length;
  }

  #process(name: number): number {
    const p = this.#named[name];
    if (p === undefined) throw new RangeError('no process has this name');
    return p;
  }

  #crash(process: number): Crash {
    const reached = this.#failures.reachedBy(process);
    return {
      process,
      round: this.#failures.until(process),
      reaches: this.#inputs.map((_, q) => q).filter((q) => has(reached, q)),
    };
  }

  #name(p: number): void {
    this.#named.push(p);
    this.#isNamed[p] = true;
  }

  /**
   * The selected processes in increasing order, or undefined if there are too few. The kind `end`
   * selects the lowest or highest `count` of the unnamed live processes, and `but` selects the
   * rest.
   */
  #selection(selection: ProcessSelection<number>): number[] | undefined {
    if (selection.kind === 'named') return selection.processes.map((it) => this.#process(it));
    const others: number[] = [];
    this.#spend(this.#case.alive);
    for (let p = 0; p < this.#case.alive; p++) if (!this.#isNamed[p]) others.push(p);
    if (selection.kind === 'others') return others;
    const count = evaluate(selection.count, this.#numbers);
    if (!isWithin(count, 0, others.length)) return undefined;
    const cut = selection.end === 'lowest' ? count : others.length - count;
    return (selection.end === 'lowest') === (selection.kind === 'end')
      ? others.slice(0, cut)
      : others.slice(cut);
  }

  /** @lemma L4 */
  #verdict(): ProofVerdict {
    const { model, claim } = this;
    const { links } = this.#theorem;
    const start: Execution = { inputs: new Array<Value>(model.n).fill(0), crashes: [] };
    const end = this.#lastExecution!;
    const isBound = end.crashes.length === 0 && end.inputs.every((input) => input === 1);
    this.#case = this.#theorem;
    if (claim === 'bound' && !isBound) return this.#fault('claim.end', undefined);
    return {
      kind: 'accepted',
      claim: claim ?? (isBound ? 'bound' : 'similar'),
      model,
      links,
      start,
      end,
      cases: [...this.#cases.values()],
      steps: this.#steps,
    };
  }

  #fault(
    code: ProofFault['code'],
    part: ProofFault['part'],
    processes: readonly number[] = [],
    found?: number,
  ): ProofVerdict {
    const plain = ({ links: _links, uses: _uses, ...rest }: CheckedCase): Case => rest;
    const fault = {
      code,
      part,
      case: plain(this.#case),
      callers: this.#path.slice(0, -1).map(plain),
      named: [...this.#named],
      processes: [...processes],
      found,
    };
    return { kind: 'rejected', fault };
  }
}

/**
 * A lemma's `from` and `to` may name only its parameters, so that they mean the same for all
 * arguments. Each may name a process only once, or the count in `#failExactly` would be wrong.
 */
function assertClauses({ processes, from, to }: ProofLemma<number>): void {
  for (const clauses of [from, to]) {
    const named = clauses.flatMap(({ process, reaches }) => [process, ...reaches]);
    if (!named.every((it) => isWithin(it, 0, processes.length - 1)))
      throw new RangeError('the end of a lemma names a process that is not a parameter');
    if (new Set(clauses.map(({ process }) => process)).size < clauses.length)
      throw new RangeError('the end of a lemma says twice how a process fails');
  }
}

function newCase(
  lemma: ProofLemma<number> | undefined,
  round: number,
  alive: number,
  numbers: readonly number[],
): CheckedCase {
  return { lemma, round, alive, numbers, links: 0n, uses: undefined };
}

function freeze(part: unknown): void {
  if (typeof part !== 'object' || part === null) return;
  for (const inner of Object.values(Object.freeze(part))) freeze(inner);
}

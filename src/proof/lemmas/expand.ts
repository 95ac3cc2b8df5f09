import type { Crash } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Proof } from '../../kernel/proof/proof.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { allPropose } from '../../model/failures/omissions.js';
import { type IterableChain, iterable } from '../../similarity/chain/chain.js';
import { crashesBetween } from '../../similarity/chain/changes-between.js';
import {
  type Change,
  type Derivation,
  type Lemma,
  type Parts,
  reverse,
  stepActionOf,
} from '../../similarity/chain/derivation.js';
import { PROOF_NAMES } from '../../similarity/chain/name.js';
import { named, type StepAction } from '../../similarity/chain/step-action.js';
import { titled } from '../../similarity/chain/step-titles.js';
import { once } from '../../support/collections/lazy.js';
import { type Names, processName } from '../../support/text/names.js';
import {
  type AppliedLemma,
  Body,
  type BodyAction,
  type BodyStep,
  caseKey,
  crashesOf,
  type LoopIteration,
  linksOf,
  proposalsIn,
} from './body.js';

/**
 * The chain that an accepted proof describes, starting at α^0. Lemmas are expanded lazily, using
 * the lengths that the kernel computed.
 */
export function expand(
  proof: Proof<number>,
  accepted: ProofAccepted | Pick<ProofAccepted, 'model' | 'cases'>,
): IterableChain {
  const { model } = accepted;
  const derivation = new Expansion(proof, accepted).theorem();
  return iterable({ model, start: allPropose(model.n, 0), derivation, ...PROOF_NAMES });
}

/** Builds the derivation of each lemma on demand. */
class Expansion {
  readonly #model: Model;
  /** The number of links of each case, keyed by everything that it depends on. */
  readonly #links: ReadonlyMap<string, bigint>;

  constructor(
    readonly proof: Proof<number>,
    { model, cases }: Pick<ProofAccepted, 'model' | 'cases'>,
  ) {
    this.#model = model;
    this.#links = new Map(cases.map((it) => [caseKey(it), it.links]));
  }

  theorem(): Lemma {
    const alive = Array.from({ length: this.#model.n }, (_, p) => p);
    const applied = { lemma: undefined, processes: [], round: 1, numbers: [], alive };
    return this.#sequence(
      named(() => 'α^0 to the end'),
      [],
      this.#stepsOf(applied),
    );
  }

  #stepsOf(applied: AppliedLemma): readonly BodyStep[] {
    return new Body(this.proof, this.#model, applied, this.#lengthOf).steps();
  }

  /** A named sequence of steps. `from` lists the failures before them. */
  #sequence(action: StepAction, from: readonly Crash[], steps: readonly BodyStep[]): Lemma {
    const until = (i: number) => changesOf(from, steps.slice(0, i));
    const parts = this.#partsOf(steps);
    return {
      kind: 'lemma',
      ...titled(action),
      length: linksOf(steps),
      get effect() {
        return until(steps.length);
      },
      until,
      parts: () => parts,
    };
  }

  #partsOf(steps: readonly BodyStep[]): Parts {
    return {
      length: steps.length,
      at: (i) => this.#derivation(steps[i]!.action),
      links: (i) => steps[i]!.links,
    };
  }

  #derivation(action: BodyAction): Derivation {
    if (action.kind === 'link') return action.link;
    if (action.kind === 'turn') return this.#iteration(action);
    const lemma = this.#lemma(action.applied);
    return action.back ? reverse(lemma) : lemma;
  }

  /**
   * Returns the derivation of one iteration. An iteration with several parts becomes one part,
   * named after the link whose change lasts.
   */
  #iteration({ process, from, steps }: LoopIteration): Derivation {
    const inside = steps();
    if (inside.length === 1) return this.#derivation(inside[0]!.action);
    const lasting = subjectsOf(changesOf(from, inside));
    const [only, another] = inside.flatMap(({ action }) =>
      action.kind === 'link' && subjectsOf(action.link.changes) === lasting ? action.link : [],
    );
    const link = another ? undefined : only;
    const action = link
      ? stepActionOf(link)
      : named((names) => `the steps for ${processName(names, process)}`);
    return this.#sequence(action, from, inside);
  }

  #lemma(applied: AppliedLemma): Lemma {
    const { lemma, processes, round, numbers } = applied;
    const from = crashesOf(lemma!.from, applied, this.#model);
    const subject = (names: Names): readonly string[] => [
      lemma!.name,
      ...processes.map((p) => processName(names, p)),
      ...(numbers.length === 0 ? [] : [`(${numbers.join(', ')})`]),
    ];
    const steps = once(() => this.#stepsOf(applied));
    return {
      kind: 'lemma',
      ...titled(named((names) => `${subject(names).join(' ')} from round ${round}`)),
      call: { name: lemma!.name, case: caseKey(applied) },
      length: this.#lengthOf(applied),
      effect: crashesBetween(from, crashesOf(lemma!.to, applied, this.#model)),
      until: (i) => changesOf(from, steps().slice(0, i)),
      parts: () => this.#partsOf(steps()),
    };
  }

  readonly #lengthOf = (applied: AppliedLemma): bigint => this.#links.get(caseKey(applied))!;
}

/** Whose inputs and crashes these changes are about, as a key. */
function subjectsOf(changes: readonly Change[]): string {
  return changes
    .map((it) => it.kind + ('process' in it ? it.process : ''))
    .sort()
    .join();
}

/** The net changes made by these steps, starting from the failures `from`. */
function changesOf(from: readonly Crash[], steps: readonly BodyStep[]): readonly Change[] {
  const last = steps.at(-1);
  return last === undefined ? [] : [...proposalsIn(steps), ...crashesBetween(from, last.failing)];
}

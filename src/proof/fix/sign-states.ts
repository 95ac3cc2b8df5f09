import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import type { IndexValues } from '../../model/notation/index-expression.js';
import { executionKey } from '../../model/notation/same-execution.js';
import type { LinkTest } from '../../similarity/link/link-test.js';
import { Reading } from '../../support/input/reading.js';
import type { Work } from '../../support/work.js';
import { LabelReader } from '../read/labels.js';
import type { ReadStep, Unreadable } from '../read/step.js';
import { type EllipsisRule, StepBuilder } from '../read/step-builder.js';
import type { ParsedTerm } from '../read/terms.js';
import { constraintsOf, variablesIn } from '../statements/instances.js';
import type { ChainStatement } from '../statements/statement.js';
import type { FixBudget } from './budget.js';

/** The keys of the executions on both sides of a sign. */
export type KeyPair = readonly [before: string, after: string];

/** What one written sign amounts to, over all instances of its statement. */
export interface SignState {
  isFalse: boolean;
  readonly links: KeyPair[];
  /** The instances of a ≈ or an ellipsis that are not single links. */
  readonly gaps: KeyPair[];
  /** The instances that are false. */
  readonly failures: KeyPair[];
}

/** The search for an instance pauses after about as much work as this many steps. */
const FRUITLESS_STEPS = 200;

const KEYS = new WeakMap<Execution, string>();

/** Caches `executionKey`, because the candidate edits share most of their executions. */
function cachedKey(execution: Execution, { rounds }: Model): string {
  const key = KEYS.get(execution) ?? executionKey(execution, rounds);
  KEYS.set(execution, key);
  return key;
}

/** Evaluates each sign of a statement separately, so that one false sign hides no other. */
export class SignStates {
  /** One for each term. The first has no sign, but is false if its execution does not exist. */
  readonly signs: readonly SignState[];
  /** The number of instances so far. */
  instances = 0;
  readonly #reading: Reading;
  readonly #labels = new LabelReader({ labels: 'none' });

  constructor(
    readonly statement: ChainStatement,
    readonly definitions: Definitions,
    readonly test: LinkTest,
    readonly budget: FixBudget,
  ) {
    this.signs = statement.terms.map(() => ({ isFalse: false, links: [], gaps: [], failures: [] }));
    this.#reading = new Reading(false, definitions.first);
  }

  /** Adds each instance, until `isEnough` holds. A statement without instances is false. */
  *evaluate(isEnough?: (signs: readonly SignState[]) => boolean): Work<readonly SignState[]> {
    const { statement, definitions, signs } = this;
    for (const assignment of definitions.assignments.of(constraintsOf(statement, definitions))) {
      yield 0;
      if (assignment === undefined) {
        this.budget.spendSteps(FRUITLESS_STEPS, this.test.model);
        continue;
      }
      this.#add(variablesIn(statement, assignment));
      if (isEnough?.(signs)) break;
    }
    return this.instances > 0 ? signs : signs.map((sign) => ({ ...sign, isFalse: true }));
  }

  #add(variables: IndexValues | undefined): void {
    const { terms } = this.statement;
    this.instances++;
    this.budget.spendSteps(terms.length + 1, this.test.model);
    const builder = new StepBuilder(
      this.definitions,
      this.#reading,
      this.#labels,
      this.#statesLinks,
    );
    let last: Execution | undefined;
    for (const [i, term] of terms.entries()) {
      const sign = this.signs[i]!;
      for (const step of stepsOf(term, builder, variables)) {
        const isValid = step.kind === 'step' && this.test.isValid(step.execution);
        if (isValid && last) this.#addStep(sign, last, step);
        else sign.isFalse ||= !isValid || i > 0;
        last = isValid ? step.execution : undefined;
      }
    }
  }

  readonly #statesLinks: EllipsisRule = (ellipsis) => {
    this.budget.spendSteps(2 * ellipsis.length, this.test.model);
    return ellipsis.obstacle(this.test) === undefined;
  };

  #addStep(sign: SignState, before: Execution, step: ReadStep): void {
    const { model } = this.test;
    const pair = [cachedKey(before, model), cachedKey(step.execution, model)] as const;
    const holds =
      step.sign === '=' ? pair[0] === pair[1] : !step.gap?.isEllipsis && this.#isLink(before, step);
    if (holds) sign.links.push(pair);
    else if (step.gap) sign.gaps.push(pair);
    else {
      sign.failures.push(pair);
      sign.isFalse = true;
    }
  }

  #isLink(before: Execution, { execution, witness }: ReadStep): boolean {
    const quick = this.test.isLink(before, execution, witness);
    if (quick !== undefined) return quick;
    const compared = similarity(this.test.model, before, execution);
    const witnesses = compared.kind === 'compared' ? compared.witnesses : [];
    return witnesses.some((process) => process === (witness ?? process));
  }
}

/** Builds a term's steps. An equation is not verified, so even a false one gives its execution. */
function stepsOf(
  term: ParsedTerm,
  builder: StepBuilder,
  variables: IndexValues | undefined,
): readonly (ReadStep | Unreadable)[] {
  const isLink = builder.isInEllipsis || term.sign === '~' || term.sign === '≈';
  if (isLink || builder.count === 0) return builder.build(term, variables);
  return builder.build({ ...term, sign: '~' }, variables).map((step) => ({ ...step, sign: '=' }));
}

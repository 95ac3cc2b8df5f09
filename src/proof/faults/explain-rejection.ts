import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { ClaimFault, Fault, LinkFault, Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { type Explanation, explainExecution } from '../../model/notation/explain-execution.js';
import { briefExecution } from '../../model/notation/notation.js';
import { whyForced, whyNotForced } from '../../model/problem/describe.js';
import { hasMoreWitnesses, whyNoWitness } from '../../similarity/link/deadline-witness.js';
import {
  comparisonText,
  describePropagation,
  sideName,
} from '../../similarity/link/explain-difference.js';
import { range } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import type { ChainFault } from './faults.js';

/*
 * A link fault's `standings` compare each process across the two executions: where it is `faulty`,
 * whether it is a `witness`, and the first `difference` between its views. The cause of that is:
 * - `input`: its inputs differ.
 * - `only`: it receives a message in only one of the executions.
 * - `told`: it hears from a process whose views already differ.
 */

/** Maximum number of processes to list in a message. */
const MAX_SHOWN = 6;

/**
 * Why a chain was rejected: the execution, the link, the process, and where its views differ.
 * @param first the number to print for the first process
 */
export function explainRejection(rejected: Rejected, model: Model, first = 0): Explanation {
  return explainNamedRejection(rejected, model, first, linkName({ rejected }, first));
}

/** Like `explainRejection`, for a link that is called `name`. */
export function explainNamedRejection(
  rejected: Rejected,
  model: Model,
  first: number,
  name: string,
): Explanation {
  const { fault, index, before, execution } = rejected;
  if (isClaimFault(fault)) return explainClaimFault(fault.code, execution, model, first);
  if (!isLinkFault(fault)) return explainExecution(index, fault, model, first);
  const reason = explainLinkFault(fault, model, first, before && execution && [before, execution]);
  if (fault.code === 'link.first') return reason;
  const predicate = fault.code === 'link.no-witness' ? ' has no witness' : '';
  return { ...reason, message: `${name}${predicate}: ${reason.message}` };
}

/** `link 3, 0000 ~ 0000 p0@1-p3`, with the author's names. In a statement, a link has no number. */
export function linkName(
  { rejected, names, isStatement }: Omit<Extract<ChainFault, { kind: 'rejected' }>, 'kind' | 'at'>,
  first: number,
): string {
  const ends = [rejected.before, rejected.execution].map((execution, i) => {
    const notation = nameOf(execution, first);
    return names?.[i] === undefined ? notation : `${names[i]} (${notation})`;
  });
  return `${isStatement ? 'the link' : `link ${rejected.index},`} ${ends.join(' ~ ')}`;
}

export function explainClaimFault(
  code: ClaimFault['code'],
  execution: Execution | undefined,
  model: Model,
  first = 0,
): Explanation {
  const { n, problem } = model;
  const name = nameOf(execution, first);
  // `problem` is set for anything but textbook consensus, so the ends need not be α^0 and α^n.
  if (problem && execution) {
    const verb = code === 'claim.start' ? 'starts' : 'ends';
    return {
      message: `the chain ${verb} at ${name}, ${describeWrongEnd(model, execution, first)}`,
    };
  }
  switch (code) {
    case 'chain.empty':
      return {
        message: 'the chain has no executions',
        hint: 'add at least one execution after the model line',
      };
    case 'claim.start':
      return { message: `the chain starts at ${name}, not at α^0 = ${unanimousText('0', n)}` };
    case 'claim.end':
      return { message: `the chain ends at ${name}, not at α^${n} = ${unanimousText('1', n)}` };
  }
}

/** Why an execution cannot be the second end of a chain for a problem, or either end. */
export function describeWrongEnd(model: Model, end: Execution, first: number): string {
  const why = whyForced(model, end, { first });
  const { validity } = model.problem!;
  return why === undefined
    ? `where validity forces no decision because ${whyNotForced(validity, end, first)}`
    : `where validity forces the same decision as at the start because ${why}`;
}

function unanimousText(digit: string, n: number): string {
  return `${digit.repeat(Math.min(n, 40))} without failures`;
}

function nameOf(execution: Execution | undefined, first: number): string {
  return execution === undefined ? 'nothing' : briefExecution(execution, first);
}

export function isLinkFault(fault: Fault): fault is LinkFault {
  return fault.code.startsWith('link.');
}

function isClaimFault(fault: Fault): fault is ClaimFault {
  return fault.code.startsWith('claim.') || fault.code === 'chain.empty';
}

/** Explains why a link is invalid without naming it, for callers that already show the link. */
export function explainLinkFault(
  fault: LinkFault,
  model: Model,
  first = 0,
  executions?: readonly [Execution, Execution],
): Explanation {
  // With a deadline or uniform agreement, a witness may decide before it fails or its views differ,
  // so the usual explanations do not apply.
  if (executions && 'standings' in fault && hasMoreWitnesses(model)) {
    const comparisons = fault.standings;
    const shown =
      'witness' in fault ? [comparisons[fault.witness]!] : comparisons.slice(0, MAX_SHOWN);
    const message = shown.map((it) => whyNoWitness(model, executions, it, { first })).join('; ');
    return { message, hint: witnessHint(comparisons, first) ?? noWitnessHint(comparisons, first) };
  }
  if (fault.code === 'link.no-witness') {
    const hint =
      silenceHint(fault.standings, model, first) ?? moreLinksHint(fault.standings, first);
    return { message: reasons(fault.standings, first), hint };
  }
  const witness = `p${fault.witness + first}`;
  switch (fault.code) {
    case 'link.first':
      return {
        message: `the first execution has no link, so ${witness} cannot be its witness`,
        hint: 'remove the witness, or add an execution before this one',
      };
    case 'link.witness-range':
      return { message: `there is no ${witness}: ${range('process', first, first + model.n - 1)}` };
    case 'link.witness-faulty': {
      const hasSameView = executions && keepsView(fault.witness, fault.standings, executions);
      const onlyFaulty =
        `${witness} has the same view in both, but only uniform consensus constrains a faulty ` +
        'process; add executions so that every link has a correct witness';
      return {
        message: linkHeadline(fault, first),
        hint:
          witnessHint(fault.standings, first) ??
          (hasSameView ? onlyFaulty : noWitnessHint(fault.standings, first)),
      };
    }
    case 'link.view-differs': {
      const comparisons = fault.standings;
      const story = describePropagation(fault.witness, comparisons, { first }, executions);
      return {
        message: `${linkHeadline(fault, first)}: ${story}`,
        hint:
          silenceHint(comparisons, model, first) ??
          witnessHint(comparisons, first) ??
          noWitnessHint(comparisons, first),
      };
    }
  }
}

/** What is wrong with a link between two valid executions, in one clause. */
export function linkHeadline(
  fault: Extract<LinkFault, { readonly standings: unknown }>,
  first: number,
): string {
  if (fault.code === 'link.no-witness') return 'no process is a witness of this link';
  const witness = `p${fault.witness + first}`;
  if (fault.code === 'link.view-differs') return `${witness} can distinguish these two executions`;
  const side = fault.standings[fault.witness]?.faulty ?? 'both';
  return `the witness ${witness} is faulty in ${sideName(side)}`;
}

export const SMALLER_LINKS = 'add executions in between, with one change per link';

function noWitnessHint(comparisons: readonly ProcessComparison[], first: number): string {
  return `no process is a witness; ${moreLinksHint(comparisons, first)}`;
}

/** A link that only one process notices is as small as it can be, so splitting it cannot help. */
function moreLinksHint(comparisons: readonly ProcessComparison[], first: number): string {
  const informer = onlyInformer(comparisons);
  if (informer === undefined) {
    return SMALLER_LINKS;
  }
  const name = `p${informer.process + first}`;
  return (
    `${name} notices this change, so first add links after which some correct process no longer ` +
    `hears from ${name}`
  );
}

/** The process that notices a change without being told, if there is exactly one. */
export function onlyInformer(
  comparisons: readonly ProcessComparison[],
): ProcessComparison | undefined {
  const [informer, another] = comparisons.filter(
    ({ difference }) => difference && difference.cause.kind !== 'told',
  );
  return another ? undefined : informer;
}

/**
 * Suggests silencing the only process that notices a message and informs the rest. If all crashes
 * are in use, it names a process to restore first.
 */
export function silenceHint(
  comparisons: readonly ProcessComparison[],
  model: Model,
  first: number,
): string | undefined {
  const informer = onlyInformer(comparisons);
  const { round = 0, cause } = informer?.difference ?? {};
  if (!informer || cause?.kind !== 'only' || (model.failures ?? 'crash') !== 'crash') {
    return undefined;
  }
  const others = comparisons.filter((compared) => compared !== informer);
  const correct = others.filter(({ faulty }) => faulty === undefined);
  if (correct.length === 0 || correct.some(({ witness }) => witness)) {
    return undefined;
  }

  const name = `p${informer.process + first}`;
  if (model.n - correct.length <= model.f) {
    return (
      `silence ${name} in round ${round + 1} first, so that it cannot pass on what it notices in ` +
      `round ${round}`
    );
  }

  const spare = others.filter(({ faulty, process }) => faulty && process !== cause.sender);
  const restored = list(
    spare.slice(0, MAX_SHOWN).map(({ process }) => `p${process + first}`),
    'or',
  );
  return spare.length === 0
    ? undefined
    : `${name} tells the others what it notices in round ${round}, and no crash is left to stop ` +
        `it; restore ${restored} first, and then silence ${name} in round ${round + 1}`;
}

/** Suggests a witness that would work. Returns undefined if there is none. */
function witnessHint(comparisons: readonly ProcessComparison[], first: number): string | undefined {
  const witnesses = comparisons.filter((it) => it.witness).map((it) => `p${it.process + first}`);
  if (witnesses.length === 0) return undefined;
  const advice = `use ${list(witnesses.slice(0, MAX_SHOWN), 'or')} as the witness`;
  const changed = comparisons.find((it) => it.difference?.cause.kind === 'input');
  const hasOnlyOrdinaryWitnesses = comparisons.every(
    (it) => !it.witness || !(it.faulty ?? it.difference),
  );
  return changed && hasOnlyOrdinaryWitnesses && witnesses.length === 1
    ? `${advice}; it does not hear from p${changed.process + first}`
    : advice;
}

/** Why each process is not a witness. */
function reasons(comparisons: readonly ProcessComparison[], first: number): string {
  const shown = comparisons
    .slice(0, MAX_SHOWN)
    .map((compared) => `p${compared.process + first} ${comparisonText(compared, first)}`);
  const more = comparisons.length - MAX_SHOWN;
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

/** A crashed process has no view to compare, but one that only omits messages does. */
export function keepsView(
  process: number,
  standings: readonly ProcessComparison[],
  executions: readonly Execution[],
): boolean {
  return (
    standings[process]?.difference === undefined &&
    executions.every(({ crashes }) => crashes.every((it) => it.process !== process))
  );
}

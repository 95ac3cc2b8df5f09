import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain, Step } from './chain.js';
import { type Change, crashChange, type Lemma, type Link } from './derivation.js';
import { LEMMA_NAMES } from './name.js';

/**
 * The changes that turn one execution into the other: inputs, then crashes (each in process order),
 * then omissions.
 */
export function changesBetween(from: Execution, to: Execution): readonly Change[] {
  const flips = to.inputs.flatMap((value, process): Change[] =>
    value === from.inputs[process]
      ? []
      : [{ kind: 'input', process, from: from.inputs[process]!, to: value }],
  );
  return [
    ...flips,
    ...crashesBetween(from.crashes, to.crashes),
    ...omissionsBetween(from.omissions ?? [], to.omissions ?? []),
  ];
}

/** The execution after a change. */
export function withChange(execution: Execution, change: Change): Execution {
  if (change.kind === 'input')
    return { ...execution, inputs: execution.inputs.with(change.process, change.to) };
  if (change.kind === 'omissions') return { ...execution, omissions: change.to };
  const others = execution.crashes.filter(({ process }) => process !== change.process);
  return { ...execution, crashes: change.to === undefined ? others : [...others, change.to] };
}

/** The changes to crashes. */
export function crashesBetween(start: readonly Crash[], end: readonly Crash[]): readonly Change[] {
  const from = new Map(start.map((crash) => [crash.process, crash]));
  const to = new Map(end.map((crash) => [crash.process, crash]));
  const processes = [...new Set([...from.keys(), ...to.keys()])].sort((a, b) => a - b);
  return processes
    .filter((p) => !isSame(from.get(p), to.get(p)))
    .map((p) => crashChange(p, from.get(p), to.get(p)));
}

function omissionsBetween(from: readonly Omission[], to: readonly Omission[]): readonly Change[] {
  return JSON.stringify(from) === JSON.stringify(to) ? [] : [{ kind: 'omissions', from, to }];
}

function isSame(one: Crash | undefined, other: Crash | undefined): boolean {
  if (one === other) return true;
  const [first, second] = [one, other].map((it) => String(it?.reaches.toSorted((p, q) => p - q)));
  return one?.round === other?.round && first === second;
}

/**
 * Builds a chain from two or more executions, as a single lemma whose parts are the links. Every
 * execution except the first needs a witness.
 */
export function chainFromSteps(model: Model, steps: readonly Step[]): Chain {
  const [first, ...rest] = steps;
  if (first === undefined || rest.length === 0) throw new RangeError('a chain has a link');
  const start = first.execution;
  const links = rest.map((step, i) => linkTo(step, steps[i]!.execution));
  const derivation: Lemma = {
    kind: 'lemma',
    title: 'α^0 to α^n',
    length: BigInt(links.length),
    effect: changesBetween(start, rest[rest.length - 1]!.execution),
    until: (i) => changesBetween(start, steps[i]!.execution),
    parts: () => links,
  };
  return { model, start, derivation, ...LEMMA_NAMES };
}

/** The link that leads to a step. */
export function linkTo({ execution, witness }: Step, before: Execution): Link {
  if (witness === undefined) throw new RangeError('a link has a witness');
  return { kind: 'link', changes: changesBetween(before, execution), witness };
}

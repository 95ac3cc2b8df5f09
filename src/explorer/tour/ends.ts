import { linkCount } from '../../draw/model/outline.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { contradictionAt } from '../../proof/levels/level-words.js';
import { failureFreeName } from '../../proof/levels/textbook-names.js';
import { supposition } from '../../report/figure-content/chain-decisions.js';
import type { Names } from '../../support/text/names.js';
import { listedRow } from '../rows/proof-row.js';
import type { Paragraph, TourStop } from './stop.js';

/* Every tour of a proof opens with the supposition, and leads to its contradiction. */

const MODEL: Paragraph = [
  'Model',
  'Processes follow a deterministic algorithm in synchronous rounds, in which they send all that ' +
    'they know. If a process crashes, only some of its messages of that round may arrive. After ' +
    'that, it sends nothing. A process that never fails is correct.',
];

export const PLAN: Paragraph = [
  'Plan',
  'We turn the first execution into the last in small steps, called links (~). In each, some ' +
    'correct process has the same view, so the decision stays the same. A ≈ is a chain of ' +
    'links, and you can open it to see its parts.',
];

/** @param hasMoves whether the moves follow, which state the plan themselves */
export function goalStop(whole: ProofLevel, names: Names, hasMoves: boolean): TourStop {
  const forced = contradictionAt(whole, names);
  const isNamed = [whole.first, whole.last].some((it) => whole.nameOf(it)?.startsWith('α^'));
  const definitions = isNamed ? [failureFreeName(names)] : [];
  if (forced === undefined) return { kind: 'goal', level: whole, definitions };
  const [first, last] = forced;
  const { model } = whole.chain;
  const demands = model.problem
    ? `It must decide ${first} in the first execution, and ${last} in the last.`
    : 'All correct processes must decide the same value (agreement). It must be ' +
      `${first} if all inputs are ${first}, and ${last} if all are ${last} (validity).`;
  const goal = `${supposition(model)} ${demands}`;
  const stop = { kind: 'goal', level: whole, title: 'The goal' } as const;
  if (!hasMoves) return { ...stop, text: [['Goal', goal], PLAN], definitions };
  const executions = [
    { execution: whole.first, name: whole.nameOf(whole.first), index: whole.from },
    { execution: whole.last, name: whole.nameOf(whole.last), index: whole.to },
  ];
  const aim = 'We will show that both executions below decide the same value.';
  return {
    ...stop,
    name: 'goal',
    text: [MODEL, ['Goal', `${goal} ${aim}`]],
    row: listedRow({ executions, signs: [{ isLink: false, words: 'to be shown', opens: whole }] }),
  };
}

/**
 * Undefined if validity does not force the ends of the chain apart.
 * @param lead how the chain is put together
 */
export function contradictionStop(
  whole: ProofLevel,
  names: Names,
  theorem: string,
  lead = '',
): TourStop | undefined {
  const [first, last] = contradictionAt(whole, names) ?? [];
  if (first === undefined) return undefined;
  const words =
    `${lead} The chain has ${linkCount(whole.links)}, and no link changes the decision. So the ` +
    `last execution decides ${first}, as the first one does. But validity requires ${last}.`;
  return {
    kind: 'contradiction',
    level: whole,
    name: 'contradiction',
    title: 'The contradiction',
    text: [['', words.trim()]],
    result: theorem,
  };
}

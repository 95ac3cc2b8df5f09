import { groupBy } from '../../../../support/collections/groups.js';
import { visible } from '../../../../support/text/escape.js';
import { propertyName } from '../../analyses/explanation.js';
import type { AttemptRecord } from '../../analyses/plan/attempt-record.js';
import type { Judgement } from '../../analyses/plan/refutation.js';

/*
 * The list of stages in `refute --why`. `analyses/stages/stage.ts` defines the methods, and
 * `engine/search/forgeries/repertoire.ts` the kinds of forged Byzantine message.
 */

const METHODS: Readonly<Record<string, string>> = {
  watched: 'one instance of the module, with variables swapped between processes',
  separate: 'a separate instance of the program for each process',
  shared: 'one instance of the module, whose variables all processes share',
  impossibility: 'the proof for n ≤ 3f',
  chain: "the lower bound's chain",
  random: 'random executions',
  symmetric: 'exhaustive search with symmetry',
  states: 'exhaustive search',
  histories: 'exhaustive search by histories',
  pruned: 'exhaustive search without unused fields',
  each: 'one execution at a time',
  suggested: 'an approximate search, and then random executions',
  'plain-runs': 'comparison with plain runs',
};

const FORGED: Readonly<Record<string, string>> = {
  own: "forging a process's own messages",
  whole: 'forging whole messages',
  mixed: 'forging mixtures of messages',
  'edit-replaced': 'replacing a part of one message',
  'edit-added': 'adding an item to one message',
  'edit-longer': 'making one vector longer',
  'edit-damaged': 'damaging one message',
  edited: 'with several edits',
  damaged: 'forging damaged messages',
};

/** What was tried on the way to a verdict, as a numbered list. */
export function attemptLines({ attempts = [] }: Pick<Judgement, 'attempts'>): readonly string[] {
  const repeats = [...groupBy(attempts, lineOf)];
  const lines = repeats.map(([line, { length }]) =>
    length > 1 ? `${line} (${length} times)` : line,
  );
  return ['What was tried, in order:', ...lines.map((line, i) => `  ${i + 1}. ${line}`)];
}

function lineOf(attempt: AttemptRecord): string {
  const { method, detail, result } = attempt;
  if (method === 'sometimes')
    return `looking for an execution that reaches ${propertyName(detail!)}`;
  if (method === 'counterexample' && result === 'violated')
    return 'shrinking and a plain run: confirmed';
  const name = METHODS[method] ?? `confirming the ${method}`;
  if (['watched', 'separate', 'shared'].includes(method) && result === 'passed')
    return `starting again with ${name}`;
  const [, forged, sampled] = /^(.*?)(-sampled)?$/.exec(detail ?? '')!;
  const how = sampled ? 'sampled search' : name;
  return `${how}${forged ? `, ${FORGED[forged]}` : ''}: ${resultText(attempt)}`;
}

function resultText({ method, result, reason = '' }: AttemptRecord): string {
  switch (result) {
    case 'passed':
      return method === 'plain-runs' ? 'no difference' : 'no violation';
    case 'limit':
      return method === 'random' ? 'no violation' : 'reached its limit';
    case 'violated':
      return 'found an execution';
    case 'faulty':
      return 'the algorithm failed';
    case 'unfit':
      return `not used, because ${visible(reason)}`;
    case 'discarded':
      return `discarded, because ${visible(reason)}`;
  }
}

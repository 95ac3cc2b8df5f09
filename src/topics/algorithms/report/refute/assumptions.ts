import { capitalize } from '../../../../support/text/capitalize.js';
import { count } from '../../../../support/text/count.js';
import { visible } from '../../../../support/text/escape.js';
import type { Assumption } from '../../algorithm/assumption.js';

/** Maximum number of assumptions to list in text. JSON has all of them. */
const MAX_LISTED = 10;

const STATEMENTS: Readonly<
  Record<Assumption['kind'], (subject: string, detail: string | undefined) => string>
> = {
  opaque: (subject, detail) =>
    `${subject} (${detail}) keeps no data between calls that affects a result.`,
  library: (subject) =>
    `${subject} gives repeatable results, and keeps no data between calls that affects them.`,
  unrepeatable: (subject) => `${subject}, which the code uses, never affects a result.`,
  unchecked: (_, why) =>
    `no variable outside a process's state affects what the process does. ${why}.`,
  program: () => 'the program is deterministic, and forgets everything on "reset".',
  'printed-state': () => 'the program has no hidden data, so its printed state is complete.',
  'hash-seed': (seed, example) =>
    `every process runs with ${seed}. The result depends on the hash seed, which ` +
    `determines the order of a set of strings. ${example}.`,
  exception: (_, example) =>
    'a real process discards a Byzantine message that makes the algorithm throw, because those ' +
    `executions were left out. For example, ${example}.`,
  'whole-messages': (_, progress) =>
    `a correct message with one part edited does no harm. ${capitalize(progress!)} were tried, ` +
    'but not in every execution, which takes --exhaustive without --limit.',
  'own-messages': () =>
    'a Byzantine process only sends what it would send if it were correct. The search with the ' +
    'messages of other processes reached its limit, and random attacks with them found nothing.',
  'vector-length': (_, example) =>
    `a real process discards a list that is longer than any correct one. Otherwise ${example}.`,
  'opaque-signature': (field) =>
    'a Byzantine process only signs what it would sign if it were correct, because sameview ' +
    `cannot compute the field "${field}" of a signature. For signatures without a hash or tag, ` +
    'see "sameview new signed-broadcast".',
  unbuildable: (_, example) =>
    `the messages that sameview could not build do no harm. One of them is ${example}.`,
};

export const ASSUMPTION_KINDS = Object.keys(STATEMENTS);

/** An assumption as a clause that continues "It assumes that", possibly with more sentences. */
function statementOf({ kind, subject, detail }: Assumption): string {
  return visible(STATEMENTS[kind](subject, detail));
}

/** The end of a conditional verdict's first line, such as " under 1 assumption". */
export function conditionText(assumptions: readonly Assumption[] = []): string {
  return assumptions.length === 0 ? '' : ` under ${count(assumptions.length, 'assumption')}`;
}

/** One sentence for each assumption. */
export function assumptionSentences(assumptions: readonly Assumption[] = []): readonly string[] {
  const listed = assumptions.slice(0, MAX_LISTED);
  const rest = assumptions.length - listed.length;
  return [
    ...listed.map((it) => `This assumes that ${statementOf(it)}`),
    ...(rest > 0 ? [`It makes ${count(rest, 'more assumption')}, which --json lists.`] : []),
  ];
}

export function assumptionsData(assumptions: readonly Assumption[] = []): readonly object[] {
  return assumptions.map((it) => ({ ...it, statement: statementOf(it) }));
}

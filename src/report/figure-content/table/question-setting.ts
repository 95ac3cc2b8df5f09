import type { TableRow } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { problemSentence } from '../../../model/problem/describe.js';
import { hasMoreWitnesses } from '../../../similarity/link/deadline-witness.js';
import { count } from '../../../support/text/count.js';
import { hasBlanks } from '../hidden-parts.js';
import type { TableOptions } from './planned-row.js';

/* What a question says about its model, in place of the argument. */

/** States the sizes and the failures, and the problem if that decides who is a witness. */
export function settingOf(model: Model): string {
  const { n, f, rounds } = model;
  const setting =
    `A system of ${count(n, 'process', 'processes')} runs for ${count(rounds, 'round')}, ` +
    `with ${failuresOf(model).budget(f)}.`;
  return hasMoreWitnesses(model) ? `${setting} ${problemSentence(model)}` : setting;
}

/** States the setting for a task that defines a witness only if it asks for one. */
export function settingFor(rows: readonly TableRow[], model: Model, options: TableOptions): string {
  const needsDefinition = hasLinks(rows) && !options.blankWitnesses;
  return needsDefinition ? `${settingOf(model)} ${witnessDefinition(model)}` : settingOf(model);
}

/** Returns what remains of the setting in a question or key that has the user's caption. */
export function sizesUnderCaption({ n, f }: Model, options: TableOptions): string | undefined {
  return hasBlanks(options) && options.caption ? `n=${n}, f=${f}` : undefined;
}

/** Whether these rows have a single link, valid or not. */
export function hasLinks(rows: readonly TableRow[]): boolean {
  const cells = rows.flatMap((row) => row.cells);
  return cells.some(({ relation }) => relation && relation.kind !== 'connected');
}

export function witnessDefinition(model: Model): string {
  const usual =
    'a process that fails in neither and has the same view (input and received messages) in both';
  const meaning = hasMoreWitnesses(model) ? witnessMeaning(model) : usual;
  return `A witness of a link ∼ between two executions is ${meaning}.`;
}

/** Defines a witness. With uniform agreement or a deadline, more processes are witnesses. */
export function witnessMeaning({ problem }: Model): string {
  const view = 'the same view (input and received messages)';
  const role = problem?.uniform
    ? 'is correct in at least one execution, decides in both'
    : 'is correct in both executions (it does not fail)';
  const until = problem?.deadline ? ' until it decides' : '';
  return `a process that ${role}, and has ${view} in both${until}`;
}

import { breakOffAdvice } from '../../proof/advice/break-off.js';
import type { StatementsSummary } from '../../proof/check/checked-chain.js';
import type { Hints } from '../../proof/faults/explain-fault.js';
import type { StatementValues } from '../../proof/statements/values.js';
import { variablesText } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { groupedCount } from '../../support/text/count.js';
import type { ProofDescription } from './description.js';

/* What a verdict adds for a file with statements. Each function has nothing to add for another. */

export function breakOffSentence(
  statements: StatementsSummary | undefined,
  hints: Hints,
): readonly string[] {
  const texts =
    hints === 'all' ? breakOffAdvice(statements) : [statements?.breakOff() ?? []].flat();
  return texts.map((text) => `${capitalize(text)}.`);
}

/** How each statement was read. */
export function readingLines(statements: StatementsSummary | undefined): readonly string[] {
  return (statements?.values() ?? []).flatMap(statementLines);
}

export function statementLines(statement: StatementValues): string[] {
  const { line, lastLine, instances, values, skipped } = statement;
  const lines = line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`;
  const ranges = Object.entries(values).map(
    ([variable, own]) => `${variable} = ${rangesText(own)}`,
  );
  const where = ranges.length === 0 ? '' : `, with ${ranges.join(', ')}`;
  return [
    `The statement on ${lines} has ${groupedCount(instances, 'instance')}${where}.`,
    ...skipped.map((it) => `  ${variablesText(it.values)} is skipped, because ${it.reason}.`),
  ];
}

/** `0…3`, or `{0…2, 5}` if the increasing values have a hole. */
function rangesText(values: readonly number[]): string {
  const starts = values.filter((value, i) => values[i - 1] !== value - 1);
  const ends = values.filter((value, i) => values[i + 1] !== value + 1);
  const ranges = starts.map((from, i) => (from === ends[i] ? `${from}` : `${from}…${ends[i]}`));
  return ranges.length === 1 ? ranges[0]! : `{${ranges.join(', ')}}`;
}

export function statementsData(statements: StatementsSummary | undefined): object {
  return statements ? { statements: statements.values() } : {};
}

/** Adds the reading to the description of a rejected file, in which it may be the cause. */
export function withReading(
  description: ProofDescription,
  statements: StatementsSummary | undefined,
  why: boolean | undefined,
): ProofDescription {
  if (!statements?.values().length) return description;
  const reading = why ? `\n${readingLines(statements).join('\n')}\n` : '';
  return {
    ...description,
    text: (screen) => `${description.text(screen)}${reading}`,
    data: { ...description.data, ...statementsData(statements) },
  };
}

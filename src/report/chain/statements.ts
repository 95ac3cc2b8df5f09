import type { Model } from '../../kernel/model/model.js';
import { breakOffText } from '../../lower-bound/statements/chain-ends.js';
import type { StatementsSummary } from '../../lower-bound/statements/statements-chain.js';
import { capitalize } from '../../text/capitalize.js';
import { groupedCount } from '../../text/count.js';

/* What a verdict adds for a file with statements. Each function has nothing to add for another. */

export function breakOffSentence(
  model: Model,
  statements: StatementsSummary | undefined,
): readonly string[] {
  const k = statements?.breaksOff();
  return k === undefined ? [] : [`${capitalize(breakOffText(model, k))}.`];
}

export function instanceCounts(statements: StatementsSummary | undefined): readonly string[] {
  return (statements?.counts ?? []).map(
    ({ line, instances }) =>
      `The statement on line ${line} has ${groupedCount(instances, 'instance')}.`,
  );
}

export function statementsData(statements: StatementsSummary | undefined): object {
  return statements ? { statements: statements.counts } : {};
}

import { LinkTest } from '../../similarity/link/link-test.js';
import { groupBy } from '../../support/collections/groups.js';
import { LimitReached, type Work, withinLimit } from '../../support/work.js';
import { type ChainCheckOptions, run } from '../check/options.js';
import type { Unreadable } from '../read/step.js';
import type { StatementText } from '../statements/read-statements.js';
import { firstLineOf } from '../statements/statement.js';
import type { FixBudget } from './budget.js';
import { isTrivial } from './scored-draft.js';
import { SignStates } from './sign-states.js';

/** What a text amounts to at one size. */
export interface Tally {
  readonly falseSigns: number;
  /** The signs that link an execution to itself in every instance. */
  readonly idleSigns: number;
  /** The statements that have only such signs. */
  readonly emptyStatements: number;
  readonly hasVariables: boolean;
  readonly statements: readonly CountedStatement[];
}

interface CountedStatement {
  readonly line: number;
  readonly variables: string;
  readonly clauses: string;
  /** An empty statement has none to lose. */
  readonly instances: number;
}

/** Counts a text with a share of a budget. Undefined if it is unreadable or too large. */
export async function tallyOf(
  text: StatementText | Unreadable,
  options: ChainCheckOptions,
  budget: FixBudget,
  share: number,
): Promise<Tally | undefined> {
  if (text.kind !== 'statements') return undefined;
  const tally = await budget.within(share, () =>
    run(options, 'trying fixes', withinLimit(count(text, budget))),
  );
  return tally instanceof LimitReached ? undefined : tally;
}

/**
 * Whether more signs are false or idle after an edit, or a statement with the same variables has
 * fewer instances. A corrected clause may exclude some, but not most of them.
 * @param edited the lines after the edit, in which inserted lines are still part of an old one
 */
export function losesAnything(before: Tally, after: Tally, edited: readonly string[]): boolean {
  const oldLines = edited.flatMap((text, i) => text.split('\n').map(() => i + 1));
  const byLine = groupBy(after.statements, ({ line }) => oldLines[line - 1]);

  const isSkipping = before.statements.some((old) => {
    const successors = (byLine.get(old.line) ?? []).filter((it) => it.variables === old.variables);
    const keepsEnough = ({ clauses, instances }: CountedStatement): boolean =>
      instances >= (clauses === old.clauses ? old.instances : old.instances / 2);
    return successors.length > 0 && !successors.some(keepsEnough);
  });
  return isSkipping || after.falseSigns > before.falseSigns || after.idleSigns > before.idleSigns;
}

function* count({ groups, definitions }: StatementText, budget: FixBudget): Work<Tally> {
  const test = new LinkTest(definitions.model);
  const claims = groups.flat().filter(({ definition }) => !definition);
  const statements: CountedStatement[] = [];
  const counts = { falseSigns: 0, idleSigns: 0, emptyStatements: 0 };

  for (const statement of claims) {
    const { terms, variables, clauses } = statement;
    const states = new SignStates(statement, definitions, test, budget);
    const signs = yield* states.evaluate();
    const idle = terms.filter(
      (term, i) => signs[i]!.links.length > 0 && isTrivial({ ...signs[i]!, term }),
    );
    const isEmpty = idle.length > 0 && idle.length === terms.length - 1;

    counts.falseSigns += signs.filter(({ isFalse }) => isFalse).length;
    counts.idleSigns += idle.length;
    counts.emptyStatements += Number(isEmpty);
    statements.push({
      line: firstLineOf(statement),
      variables: variables.toSorted().join(),
      clauses: clauses.map(({ text }) => text).join(),
      instances: isEmpty ? 0 : states.instances,
    });
  }
  return {
    ...counts,
    hasVariables: claims.some(({ variables }) => variables.length > 0),
    statements,
  };
}

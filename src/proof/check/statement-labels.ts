import type { Definitions } from '../../model/notation/definitions.js';
import { executionOf } from '../../model/notation/instantiate.js';
import type { StatementText } from '../statements/read-statements.js';
import { type ChainStatement, placeOf } from '../statements/statement.js';
import { type FalseName, isFalseName } from './false-name.js';

/**
 * Takes the false names out of the statements' comments, which become their captions. A statement
 * is drawn even if the chain does not pass through it, so `StepCheck` may never see its labels.
 */
export function withTrueComments(text: StatementText): {
  readonly text: StatementText;
  readonly firstFalseName: FalseName | undefined;
} {
  let firstFalseName: FalseName | undefined;
  const groups = text.groups.map((group) =>
    group.map((statement) => {
      const names = falseNamesIn(statement, text.definitions);
      firstFalseName ??= names[0];
      const isTrue = (comment: string): boolean => names.every(({ label }) => label !== comment);
      return { ...statement, comments: statement.comments.filter(isTrue) };
    }),
  );
  return { text: { ...text, groups }, firstFalseName };
}

function falseNamesIn(statement: ChainStatement, definitions: Definitions): readonly FalseName[] {
  // The comment of a statement with variables is about the statement, and not about an execution.
  const terms = statement.variables.length > 0 ? [] : statement.terms;
  return terms.flatMap((term, i) => {
    const pattern = statement.patterns[i];
    const label = term.comment;
    if (label === undefined || pattern === undefined) {
      return [];
    }
    const execution = executionOf(pattern, undefined, definitions);
    return execution && isFalseName(label, execution, definitions)
      ? { label, at: placeOf(term) }
      : [];
  });
}

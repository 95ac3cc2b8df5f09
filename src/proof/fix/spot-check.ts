import type { Definitions } from '../../model/notation/definitions.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { Reading } from '../../support/input/reading.js';
import { LimitReached, type Work } from '../../support/work.js';
import { LabelReader } from '../read/labels.js';
import { StepBuilder } from '../read/step-builder.js';
import { constraintsOf, stepsOf, variablesIn } from '../statements/instances.js';
import type { StatementText } from '../statements/read-statements.js';
import { StatedLinks } from '../statements/stated-links.js';
import { type ChainStatement, isOnLine } from '../statements/statement.js';
import type { FaultyDraft } from './draft.js';

/** The number of instances of each statement that are checked. */
const SAMPLE = 8;

/**
 * Rules out most candidates at a small part of the cost of a check. It tries the instance that has
 * failed, and then the first few of each statement that the edits may have changed.
 */
export function* mayHold(
  text: StatementText,
  edits: readonly FixEdit[],
  { at }: FaultyDraft,
): Work<boolean> {
  const { definitions } = text;
  const all = text.groups.flat();
  const claims = all.filter((it) => !it.definition);
  const failing = claims.filter((it) => isOnLine(it, at.line));
  if (failing.some((it) => isFalse(it, at.variables, definitions))) return false;
  const edited = all.filter((it) => edits.some(({ line }) => isOnLine(it, line)));
  const changed = edited.some((it) => it.definition) ? claims : edited;
  try {
    for (const statement of new Set([...failing, ...changed]))
      if (!(yield* firstInstancesHold(statement, definitions))) return false;
  } catch (error) {
    if (error instanceof LimitReached) return false;
    throw error;
  }
  return true;
}

function* firstInstancesHold(statement: ChainStatement, definitions: Definitions): Work<boolean> {
  let count = 0;
  for (const found of definitions.assignments.of(constraintsOf(statement, definitions))) {
    for (const _ of statement.terms) yield 0;
    if (found === undefined) continue;
    if (isFalse(statement, variablesIn(statement, found), definitions)) return false;
    if (++count === SAMPLE) break;
  }
  return count > 0;
}

/** Values for which a statement has no instance do not make it false. */
function isFalse(
  statement: ChainStatement,
  variables: IndexValues | undefined,
  definitions: Definitions,
): boolean {
  const { model, first } = definitions;
  const values = { ...modelValues(model), ...variables };
  if (!statement.variables.every((it) => it in values)) return false;
  if (![...statement.conditions, ...statement.inherited].every((it) => it.holds(values)))
    return false;
  const labels = new LabelReader({ labels: 'none' });
  const builder = new StepBuilder(definitions, new Reading(false, first), labels, () => false);
  const steps = [...stepsOf({ statement, variables, executions: [] }, builder)];
  const exists = steps.every(
    (it) => it.kind === 'step' || it.diagnostic.code === 'execution.not-equal',
  );
  return exists && !new StatedLinks(model, false).add(steps);
}

import { decisionSentence } from '../../../draw/model/decision.js';
import type { ChainTable, TableRow } from '../../../draw/table/table.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import { formatName, type NamePattern } from '../../../model/notation/pattern.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { hasMoreWitnesses } from '../../../similarity/link/deadline-witness.js';
import { count } from '../../../support/text/count.js';
import type { Work } from '../../../support/work.js';
import { chainDecisions } from '../chain-decisions.js';
import { textbookTitle } from '../step-titles.js';
import { isWordless } from '../wordless.js';
import { chainSteps } from './chain-steps.js';
import { columnsOf, excerptTable, withAllMessages } from './excerpt-table.js';
import { familyDefinition } from './family-definition.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

/**
 * Builds the slide that defines a family, whose members are the excerpt's executions. It yields
 * after each member.
 */
export function* familyTable(
  excerpt: Excerpt,
  family: NamePattern,
  options: TableOptions,
): Work<ChainTable> {
  const { model } = excerpt;
  const members = yield* chainSteps(excerpt, options);
  const hasFailures = members.some(({ execution }) => !isFailureFree(execution));

  const steps = members.map((member, i): PlannedStep => {
    const isEnd = i === 0 || i === members.length - 1;
    return {
      ...member,
      name: hasFailures ? withTextbookName(member, excerpt) : member.name,
      relation: member.relation?.kind === 'similar' ? member.relation : undefined,
      outcome: isEnd && !hasFailures ? requiredDecision(excerpt, i, options) : undefined,
    };
  });
  const shown = hasFailures ? options : withAllMessages(options);
  const row = tableRow({ role: 'segment', steps, columns: columnsOf(excerpt) }, model, shown);

  const size = `n=${model.n}, ${count(model.rounds, 'round')}`;
  const title = `The executions ${formatName(family)} (${size})`;
  const lead = [familyDefinition(family, members, excerpt, options)];
  const table = excerptTable(excerpt, { title, steps, lead, rows: [row] }, options);
  const notes = isWordless(options) ? [] : [...crossNotes(row), ...linkNotes(excerpt, steps)];
  return { ...table, notes: [...table.notes, ...notes], isFamily: true };
}

/** Titles a member without failures as in `α_0^1 = α^1`, because it is unlike the others. */
function withTextbookName({ name, execution }: PlannedStep, excerpt: Excerpt): string | undefined {
  const isBuiltIn = name !== undefined && /^[αβ]_0\^/.test(name);
  const other = isBuiltIn && isFailureFree(execution) && textbookTitle(excerpt, execution);
  return other ? `${name} = ${other}` : name;
}

/** Says what validity alone requires of a member, if anything. */
function requiredDecision(excerpt: Excerpt, i: number, options: TableOptions): string | undefined {
  const steps = excerpt.steps.slice(i, i + 1);
  const [decision] = chainDecisions({ ...excerpt, steps }, options).decisions;
  return decision && decisionSentence(decision, steps[0]?.name);
}

/** Explains a cross that is further left than those of the other members. */
function crossNotes({ cells }: TableRow): readonly string[] {
  const crashed = cells.flatMap(({ diagram }) => diagram.rows.filter((row) => row.crash));
  const moves = new Set(crashed.map((row) => row.crashesAtStart === true)).size > 1;
  return moves ? ['a cross at the start of a round means that the process reaches nobody'] : [];
}

/** Says what a ∼ between two neighbours means, and why others have none. */
function linkNotes({ model }: Excerpt, steps: readonly PlannedStep[]): readonly string[] {
  const links = steps.filter((step) => step.relation).length;
  if (links === 0) {
    return steps.every((step) => isFailureFree(step.execution))
      ? ['no ∼ joins two neighbours, because every process can distinguish them']
      : ['no two neighbours are similar'];
  }

  const witness = hasMoreWitnesses(model)
    ? 'has the same view on both sides until it decides'
    : 'is correct and has the same view on both sides';
  const unlinked = links < steps.length - 1 ? ['neighbours without a ∼ are not similar'] : [];
  return [`the process at a ∼ ${witness}`, ...unlinked];
}

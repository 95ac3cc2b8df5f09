import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { MAX_STRIP_LINKS } from '../../proof/levels/row-cuts.js';
import { textbookDefinitions } from '../../proof/levels/textbook-names.js';
import { mostFaulty } from '../../proof/plan/pieces.js';
import { type Plan, planOf } from '../../proof/plan/plan.js';
import { explanationOf, headingOf, signWords, startOf } from '../../proof/plan/plan-words.js';
import type { Names } from '../../support/text/names.js';
import { listedRow, type RowExecution, type RowSign } from '../rows/proof-row.js';
import type { ChainSubject } from '../subject/subject.js';
import type { TourStop } from './stop.js';

/** The plan that `draw` shows for this proof, if it shows one. */
export function shownPlan(subject: ChainSubject, whole: ProofLevel): Plan | undefined {
  if (whole.links <= MAX_STRIP_LINKS) return undefined;
  if (subject.kind === 'generated') return planOf(whole);
  const { verdict, statements = [], executions, total } = subject;
  const isWhole = verdict.kind === 'accepted' && executions.length === total;
  return isWhole && statements.length < 2 ? planOf(whole) : undefined;
}

/** One stop for each row of the plan's figure. */
export function planStops(
  { whole, steps }: Plan,
  subject: ChainSubject,
  names: Names,
): readonly TourStop[] {
  const isRedefined = subject.kind === 'given' && subject.definesAlpha;
  const named = (execution: Execution): RowExecution => ({
    execution,
    name: whole.nameOf(execution) ?? (isRedefined ? undefined : textbookNameOf(execution)),
  });
  return steps.map((step): TourStop => {
    const { level } = step.piece;
    const title = headingOf(step, names);
    const executions = [step.signs[0]!.first.first, ...step.signs.map((it) => it.last.last)].map(
      named,
    );
    const signs = step.signs.map((sign): RowSign => {
      const { from } = sign.first;
      const { to, witness } = sign.last;
      const isLink = to === from + 1n;
      return {
        isLink,
        witness,
        words: signWords(sign, step, names),
        opens: whole.around(from, to),
        span: { from, to, isLink },
      };
    });
    const titles = isRedefined ? '' : executions.map((it) => it.name).join(' ');
    return {
      kind: 'part',
      level: whole.around(level.from, level.to)!,
      name: `step-${step.number}`,
      title,
      text: [['', startOf(step) + explanationOf(step, names)]],
      definitions: textbookDefinitions(titles, whole.chain.model, names),
      row: listedRow({ executions, signs }),
      entry: { words: title, crashes: faultyIn(mostFaulty(level)).size },
    };
  });
}

import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { formatExecution } from '../../model/notation/notation.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { MAX_STRIP_LINKS } from '../../proof/levels/row-cuts.js';
import { textbookDefinitions } from '../../proof/levels/textbook-names.js';
import { fitsPlan, type Plan, type PlanStep, planOf } from '../../proof/plan/plan.js';
import { explanationOf, headingOf, signWords, startOf } from '../../proof/plan/plan-words.js';
import { mostFaulty } from '../../proof/plan/segments.js';
import { compare } from '../../similarity/link/comparison.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { embeddedChain } from '../embedded-chain.js';
import type { ChainSubject, EmbeddedPlanStep } from '../subject/subject.js';
import { movesOf } from './moves.js';

/* A plan is derived when its page is written, which keeps the page small and quick to open. */

/** The plan that `draw` shows for this proof. Undefined if there is none, or `movesOf` has it. */
export function* shownPlan(subject: ChainSubject): Work<Plan | undefined> {
  if (!fitsPlan(subject.model)) return undefined;
  if (subject.kind === 'given') {
    const { verdict, gaps, statements = [], executions, total } = subject;
    const hasEveryLink = verdict.kind !== 'rejected' && gaps === undefined;
    if (!hasEveryLink || executions.length !== total || statements.length > 1) return undefined;
  }
  const { whole } = embeddedChain(subject);
  yield 0;
  const needsPlan = whole.links > MAX_STRIP_LINKS && !movesOf(subject, whole, DEFAULT_NAMES);
  return needsPlan ? yield* planOf(whole) : undefined;
}

export function* withPlan(subject: ChainSubject): Work<ChainSubject> {
  const plan = yield* shownPlan(subject);
  return { ...subject, plan: plan?.steps.map((it) => embeddedStep(it, plan.whole, subject)) };
}

function embeddedStep(step: PlanStep, whole: ProofLevel, subject: ChainSubject): EmbeddedPlanStep {
  const { names = DEFAULT_NAMES, model } = subject;
  const { level } = step.segment;
  const isRedefined = subject.kind === 'given' && subject.definesAlpha;
  const nameOf = (execution: Execution): string | undefined =>
    whole.nameOf(execution) ?? (isRedefined ? undefined : textbookNameOf(execution));
  const executions = [step.signs[0]!.first.first, ...step.signs.map((it) => it.last.last)];
  const titles = isRedefined ? '' : executions.map(nameOf).join(' ');
  return {
    title: headingOf(step, names),
    explanation: startOf(step) + explanationOf(step, names),
    definitions: textbookDefinitions(titles, model, names),
    crashes: faultyIn(mostFaulty(level)).size,
    span: [`${level.from}`, `${level.to}`],
    steps: executions.map((execution, i) => {
      const sign = step.signs[i - 1];
      const isLink = sign && sign.last.to === sign.first.from + 1n;
      return {
        execution: formatExecution(execution),
        name: nameOf(execution),
        words: sign && signWords(sign, step, names),
        witness: isLink
          ? (sign.last.witness ?? compare(model, sign.first.first, execution).witnesses[0])
          : undefined,
        span: sign && [`${sign.first.from}`, `${sign.last.to}`],
      };
    }),
  };
}

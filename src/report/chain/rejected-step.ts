import type { LinkFault } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { linkHeadline } from '../../proof/faults/explain-rejection.js';
import type { ChainFault } from '../../proof/faults/faults.js';
import { hasMoreWitnesses, noWitnessSentences } from '../../similarity/link/deadline-witness.js';
import { describePropagation } from '../../similarity/link/explain-difference.js';
import { type Diagnostic, namingInstance } from '../../support/input/diagnostic.js';
import { renderAdvice, renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import { renderComparisons } from './similarity.js';
import { typedLink } from './typed-link.js';
import { viewTable } from './view-table.js';

/** The kernel's rejection of a step, and what the author calls the step's two executions. */
export type RejectedStep = Pick<Extract<ChainFault, { kind: 'rejected' }>, 'rejected' | 'names'>;

interface StepContext {
  readonly file: string;
  readonly model: Model;
  readonly style: Style;
  /** The number that is shown for the first process, 0 or 1. */
  readonly first: number;
}

/** An invalid link between two valid executions. */
interface InvalidLink {
  /** Its `standings` compare each process's views in the two executions. */
  readonly fault: Extract<LinkFault, { standings: unknown }>;
  readonly executions: readonly [Execution, Execution];
  /** The two executions as the author has typed them. */
  readonly names: readonly string[];
}

/**
 * Renders the error for a step that the kernel has rejected. For an invalid link, a comparison of
 * the two executions goes between the source line and the hint.
 */
export function renderRejectedStep(
  step: RejectedStep,
  diagnostic: Diagnostic,
  context: StepContext,
): string {
  const { file, style, first } = context;
  const { fault, before, execution } = step.rejected;
  if (!before || !execution || !('standings' in fault)) {
    return renderDiagnostic(diagnostic, file, style);
  }

  const executions = [before, execution] as const;
  const at = diagnostic.at ?? { line: 0, column: 0 };
  const sourceLine = (line: number): string | undefined => style.sourceLine?.(file, line);
  const names = typedLink({ executions, names: step.names }, at, sourceLine, first);

  const { hint, fix: _, ...withoutAdvice } = diagnostic;
  const headline = { ...withoutAdvice, message: stepHeadline(step, diagnostic, first) };
  const heading = renderDiagnostic(headline, file, style).trimEnd();
  const comparison = compareExecutions({ fault, executions, names }, context);
  const advice = hint === undefined ? '' : `\n${renderAdvice(diagnostic, style)}\n`;
  return `${heading}\n\n${comparison}${advice}`;
}

/** An error's first line. For an invalid link, it leaves the details to what is shown below it. */
export function stepHeadline(step: RejectedStep, diagnostic: Diagnostic, first: number): string {
  const { fault } = step.rejected;
  return 'standings' in fault
    ? namingInstance({ ...diagnostic, message: linkHeadline(fault, first) }).message
    : diagnostic.message;
}

function compareExecutions(
  { fault, executions, names }: InvalidLink,
  { model, style, first }: StepContext,
): string {
  const { standings } = fault;
  const witness = 'witness' in fault ? standings[fault.witness] : undefined;

  // With uniform agreement or deadlines, it also matters when a process decides, so a table of
  // views would not explain the error.
  if (hasMoreWitnesses(model)) {
    const candidates = witness ? [witness] : standings;
    const sentences = noWitnessSentences(model, executions, candidates, { first });
    const reasons = sentences.map((sentence) => `  ${sentence}\n`);
    return `  first   ${names[0]}\n  second  ${names[1]}\n\n${reasons.join('')}`;
  }

  if (witness && fault.code === 'link.view-differs') {
    const cause = describePropagation(fault.witness, standings, { first }, executions);
    return `  ${cause}.\n\n${viewTable(witness, model, executions, names, style, first)}`;
  }
  return renderComparisons(...executions, standings, style, first, names);
}

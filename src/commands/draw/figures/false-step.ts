import type { FalseStep } from '../../../proof/faults/false-step.js';
import { hides } from '../../../report/figure-content/hidden-parts.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import { CommandError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import type { DrawRequest } from '../request.js';
import type { Composition } from '../stages.js';
import type { FaultySubject, ListSubject } from '../subjects/subject.js';
import { composeAnimation } from './animation.js';
import { composeTable } from './table.js';

/**
 * Composes the failing instance of a statement or lemma. The figure comes with the file's error,
 * unless it hides the mistake for students to find.
 * @throws CommandError with that error if it has no such instance, or if the options need a chain
 */
export async function composeFalseStep(
  context: Context,
  { file, diagnostic, falseStep }: FaultySubject,
  request: DrawRequest,
): Promise<Composition> {
  const { figure, selection, blanks, style } = request;
  const failure = new CommandError(diagnostic, file.name);
  const needsChain = selection || blanks || figure === 'ends' || figure === 'outline';
  if (falseStep === undefined || needsChain) {
    throw failure;
  }

  const drawn = await composePair(context, falseStep, request).catch((obstacle: unknown) => {
    // The file's error matters more than the reason why it cannot be drawn.
    throw obstacle instanceof CommandError ? failure : obstacle;
  });

  if (hides(style, 'mistakes')) {
    const notesAfter = [`note: this step is false: ${diagnostic.message}\n`];
    return { ...drawn, notesAfter, facts: () => ({ ...drawn.facts(), status: 'rejected' }) };
  }
  return { ...drawn, failure };
}

async function composePair(
  context: Context,
  { model, first, executions, names = [], witness, isGap }: FalseStep,
  request: DrawRequest,
): Promise<Composition> {
  assertChainDrawable(model, executions.length);
  const [before, after] = executions;
  const gap = isGap ? 'separate' : undefined;
  const steps: NumberedStep[] = [
    { index: 0n, execution: before, name: names[0], witness: undefined },
    { index: 1n, execution: after, name: names[1], witness, gap },
  ];
  const excerpt = { model, steps, hasLabels: true } as const;
  const subject: ListSubject = { kind: 'list', model, first, excerpt };

  const drawn =
    request.figure === 'animation'
      ? composeAnimation(subject, request)
      : await composeTable(context, { kind: 'table', subject, arrangement: 'link' }, request);
  // The file's error already says why the step is false.
  return { ...drawn, notesBefore: [] };
}

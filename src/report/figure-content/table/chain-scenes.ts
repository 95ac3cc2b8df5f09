import { decisionSentence } from '../../../draw/model/decision.js';
import { defaultZoom, viewportOf } from '../../../draw/model/viewport.js';
import type { TableRow } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { compare } from '../../../similarity/link/comparison.js';
import type { ChainDecisions } from '../chain-decisions.js';
import type { ChainStep } from './chain-steps.js';
import { CONNECTED, endsRow, linkRow } from './pair-rows.js';
import type { PlannedStep, TableOptions } from './planned-row.js';

/** A chain told one pair at a time, for slides and animations. */
export interface ChainScenes {
  /** The two executions whose decisions validity fixes, before anything connects them. */
  readonly opening?: TableRow | undefined;
  readonly links: readonly TableRow[];
  /** The two executions that make up the contradiction. */
  readonly closing?: TableRow | undefined;
}

/** Builds the scenes of a chain's slides. Every step but the first must have a relation. */
export function chainScenes(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  { contradiction, conclusion }: ChainDecisions,
  options: TableOptions,
): ChainScenes {
  const links = steps.slice(1).map((step, i) => {
    const number = `${excerpt.isSketch ? 'Step' : 'Link'} ${step.index}`;
    const label = step.heading ? `${number}: ${step.heading.alone}` : number;
    return linkRow(excerpt, [steps[i]!, step], { label, askedLabel: number }, options);
  });
  const [from = 0, to = 0] = contradiction ?? [];
  if (from === to) return { links };
  const { model } = excerpt;
  const first = steps[from]!;
  const last = { ...steps[to]!, marks: 'none' } as const;
  const ends = compare(model, first.execution, last.execution);
  const viewport = viewportOf(ends, defaultZoom(model), { highlight: options.highlight });
  const sceneOf = (end: PlannedStep, label: string, remark: string): TableRow =>
    endsRow(excerpt, [first, end], { label, askedLabel: label, remark, viewport }, options);
  const decision = {
    ...last.decision!,
    value: last.decision!.required!,
    required: undefined,
    reason: 'validity',
  } as const;
  const goal = {
    ...last,
    relation: undefined,
    decision,
    outcome: decisionSentence(decision, last.name),
  };
  const plan =
    'Validity forces different decisions in these two executions. We now turn the first into ' +
    'the second, in small steps that cannot change the decision.';
  const hasOpening = from === 0 && first.decision?.reason === 'validity';
  const reached = { ...last, relation: { kind: 'connected', witness: undefined } } as const;
  return {
    opening: hasOpening ? sceneOf(goal, 'The plan', plan) : undefined,
    links,
    closing: sceneOf(reached, 'The contradiction', `${CONNECTED}. ${conclusion}`),
  };
}

import type {
  ForgedMessages,
  PlanProgress,
  SearchOutline,
  StageOutline,
} from '../../algorithm/plan-progress.js';
import type { Stage, StageAttempt, StageForgeries } from '../stages/stage.js';
import { validAttempts } from './question.js';

/** What is known when `next` starts after these attempts. */
export function planProgress(attempts: readonly StageAttempt[], next: Stage): PlanProgress {
  const passed: SearchOutline[] = [];
  for (const { stage, result } of validAttempts(attempts)) {
    // The later searches look for an example, so they say nothing about the properties.
    if (stage.kind === 'sometimes') return { current: { kind: 'sometimes' }, passed };
    const search = searchOutline(stage);
    // A random search without a violation always ends at its limit.
    if (search && result.kind === (stage.kind === 'random' ? 'limit' : 'passed'))
      passed.push(search);
  }
  return { current: searchOutline(next) ?? ({ kind: next.kind } as StageOutline), passed };
}

function searchOutline(stage: Stage): SearchOutline | undefined {
  if (stage.kind === 'random')
    return { kind: 'random', executions: stage.limit, isEdited: stage.isEdited === true };
  if (stage.kind === 'each') return { kind: 'each' };
  if (stage.kind !== 'merged') return undefined;
  const { forgeries, leftOut } = stage;
  return {
    kind: 'merged',
    ...(forgeries && { forged: forgedMessages(forgeries) }),
    isSample: forgeries?.batch?.sampleWork !== undefined,
    skipsExceptions: leftOut !== undefined,
  };
}

/** Names the messages that a search forges. */
export function forgedMessages(forgeries: StageForgeries): ForgedMessages {
  const { sources, maxGrowth, batch, isDamaged } = forgeries;
  if (batch) return `edit-${batch.kind}`;
  if (isDamaged) return 'damaged';
  return maxGrowth > 1 ? 'mixed' : sources;
}

import type { Crash, Execution, Model } from '../../kernel/index.js';
import { changesBetween } from '../../similarity/chain/changes-between.js';
import type { StepAction, TextbookAction } from '../../similarity/chain/step-action.js';
import { wasSent } from '../../similarity/link/comparison.js';

/** What a part of a chain changes between its two ends, in the textbook's terms. */
export type LevelAction =
  | { readonly kind: 'inputs' | 'other' }
  | { readonly kind: 'input'; readonly process: number }
  | TextbookAction;

export function isTextbookAction(action: StepAction): action is TextbookAction {
  return ['silence', 'restore', 'drop', 'resend'].includes(action.kind);
}

/** Finds the action of a part that does not state one in these terms, such as a part of a file. */
export function actionBetween(model: Model, first: Execution, last: Execution): LevelAction {
  const changes = changesBetween(first, last);
  const [change, other] = changes;
  if (other !== undefined)
    return { kind: changes.every(({ kind }) => kind === 'input') ? 'inputs' : 'other' };
  if (change === undefined || change.kind === 'omissions') return { kind: 'other' };
  const { process } = change;
  if (change.kind === 'input') return { kind: 'input', process };
  const { from, to } = change;
  const only = from && to ? undefined : (from ?? to);
  if (only?.reaches.length === 0)
    return { kind: to ? 'silence' : 'restore', process, round: only.round };
  const [message, second] = messageActions(model, first, process, from, to);
  return message && !second ? message : { kind: 'other' };
}

/** One action for each message to a running process that only one of two crashes lets through. */
function* messageActions(
  { n, rounds }: Model,
  { crashes }: Execution,
  process: number,
  before: Crash | undefined,
  after: Crash | undefined,
): Generator<LevelAction> {
  const ends = [before, after].map((it) => it?.round ?? rounds);
  for (let round = Math.min(...ends); round <= Math.max(...ends); round++)
    for (let to = 0; to < n; to++) {
      const wasDelivered = wasSent(before, to, round);
      if (to === process || wasDelivered === wasSent(after, to, round)) continue;
      if (crashes.some((it) => it.process === to && it.round <= round)) continue;
      yield { kind: wasDelivered ? 'drop' : 'resend', process, to, round };
    }
}

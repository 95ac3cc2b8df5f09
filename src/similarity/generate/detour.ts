import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { withCrash } from '../../model/failures/edits.js';
import { allPropose } from '../../model/failures/omissions.js';
import { itemAt } from '../../support/collections/item-at.js';
import { count } from '../../support/text/count.js';
import type { Step } from '../chain/chain.js';
import type { Excerpt } from '../chain/excerpt.js';
import { compare } from '../link/comparison.js';

/*
 * A detour loses one message before the last round. Its receiver would report the loss, so the
 * chain first silences the receiver, then loses the message, and finally restores the receiver.
 * This is the induction step of the proof, and the reason why each round costs another crash.
 */

/** A message of the last round but one, which a chain loses by a detour. */
export interface DetourMessage {
  readonly sender: number;
  readonly receiver: number;
  readonly round: number;
}

export const DETOUR_CONDITION = 'a detour needs crash failures and 2 ≤ rounds ≤ min(f, n−2)';

/** Says why a model with crashes has no detour, as a clause. Returns undefined if it has one. */
export function whyNoDetour({ n, f, rounds }: Model): string | undefined {
  if (rounds >= 2 && rounds <= Math.min(f, n - 2)) {
    return undefined;
  }
  return `${DETOUR_CONDITION}, but this model has n=${n}, f=${f} and ${count(rounds, 'round')}`;
}

/** A link on the way out of a detour: the receiver's crash after it, and its witness. */
interface SilencingLink {
  readonly crash: Crash;
  readonly witness: number;
}

/**
 * Builds the steps from `first` to `last` that take these links, make the change, and take the
 * links back. The step that makes the change has no witness if it is still noticed.
 * @throws RangeError if the model does not allow the receiver's crash
 */
export function detourSteps(
  model: Model,
  [first, last]: readonly [Execution, Execution],
  links: readonly SilencingLink[],
): readonly Step[] {
  const silencing = (end: Execution): readonly Execution[] => [
    end,
    ...links.map(({ crash }) => withCrash(end, crash.process, crash.round, crash.reaches)),
  ];
  const out = silencing(first);
  const back = silencing(last).toReversed();

  const [turnWitness] = compare(model, itemAt(out, -1), itemAt(back, 0)).witnesses;
  const outWitnesses = links.map(({ witness }) => witness);
  const witnesses = [undefined, ...outWitnesses, turnWitness, ...outWitnesses.toReversed()];
  return [...out, ...back].map((execution, i) => ({ execution, witness: witnesses[i] }));
}

/** A link that loses the receiver's last message to one process. */
interface SilencingLoss {
  readonly to: number;
  readonly witness: number;
}

/** Builds the detour that loses a message of a process that is silent in the last round. */
export function messageDetour(
  model: Model,
  { sender, receiver, round }: DetourMessage,
  inputs: Execution['inputs'],
  losses: readonly SilencingLoss[],
): readonly Step[] {
  const others = [...inputs.keys()].filter((p) => p !== sender && p !== receiver);
  const first = { inputs, crashes: [{ process: sender, round: round + 1, reaches: [] }] };
  const last = withCrash(first, sender, round, others);

  let reaches = others;
  const links = losses.map(({ to, witness }) => {
    reaches = reaches.filter((process) => process !== to);
    return { crash: { process: receiver, round: round + 1, reaches }, witness };
  });
  return detourSteps(model, [first, last], links);
}

/** Returns the first message that the textbook chain loses by a detour. */
export function firstDetourMessage({ n, rounds }: Model): DetourMessage {
  return { sender: 0, receiver: n - 1, round: rounds - 1 };
}

/** Returns the first detour of the textbook chain, in a model that has one. */
export function firstDetour(model: Model): Excerpt {
  const { n } = model;
  const listeners = Array.from({ length: n - 2 }, (_, i) => n - 2 - i);
  const losses = listeners.map((to) => ({ to, witness: to === 1 ? 2 : 1 }));
  const steps = messageDetour(model, firstDetourMessage(model), allPropose(n, 0).inputs, losses);

  // The chain starts by silencing p0 in the last round, with one link for each of its messages.
  const from = n - 1;
  const numbered = steps.map((step, i) => ({ ...step, index: BigInt(from + i), name: undefined }));
  return { model, steps: numbered };
}

import { visible } from '../../../../support/text/escape.js';
import type { Judgement } from '../../analyses/plan/refutation.js';
import type { SideEffects } from '../../engine/runtime/side-effects.js';

/*
 * What a report says if an algorithm has side effects, such as changing a module-level variable.
 * The search may then fall back on plain runs. In a plain run, each process has its own instance of
 * the program, and states are never copied.
 */

/** How to waive the check for module state, on the command line or in a test. */
export const WAIVERS = { command: '--assume-stateless', test: 'assumeStateless: true' } as const;

const SEND_CHANGES_STATE =
  "Note that send changes the process's state. It is called once per receiver, so later " +
  'receivers may get a different message.';

/** How side effects have changed the search, and why they prevent a proof. */
export function sideEffectWords(
  { kind, sideEffects = {} }: Pick<Judgement, 'kind' | 'sideEffects'>,
  waiver: string = WAIVERS.command,
): readonly string[] {
  const { changes, isShared, discarded } = sideEffects;
  const sentences = [
    ...(changes === undefined ? [] : changeWords(visible(changes), isShared === true)),
    discarded !== undefined && discardedText(discarded, sideEffects.replays === true),
    kind === 'refuted' && sideEffects.sendChangesState === true && SEND_CHANGES_STATE,
    kind === 'not-found' &&
      changes !== undefined &&
      `For a proof, move that data into the state or remove it. If it never affects a result, ` +
        `use ${waiver}.`,
    kind === 'not-found' &&
      discarded !== undefined &&
      "For a faster search, keep all data in the process's state, as plain values.",
  ];
  return sentences.filter((it) => it !== false);
}

function discardedText(
  { reason, difference }: NonNullable<SideEffects['discarded']>,
  replays: boolean,
): string {
  return difference || !replays
    ? `A faster search was discarded, and only plain runs were used, because ${visible(reason)}.`
    : `States were rebuilt by replaying their histories, because ${visible(reason)}.`;
}

function changeWords(name: string, isShared: boolean): readonly string[] {
  const heading = `The algorithm changes ${name}, which is not part of a process's state.`;
  return isShared
    ? [
        `${heading} It was shared by all processes.`,
        "To give each process a copy, keep it in a module variable and pass the module's path.",
      ]
    : [`${heading} Each process got its own copy, and executions could not be merged.`];
}

import type { SideEffects } from '../../refute/algorithm/side-effects.js';
import type { Judgement } from '../../refute/refutation.js';
import { visible } from '../../text/escape.js';

/** How to waive the check for module state, on the command line or in a test. */
export const WAIVERS = { command: '--assume-stateless', test: 'assumeStateless: true' } as const;

const UNCHECKED: Readonly<Record<NonNullable<SideEffects['unchecked']>, string>> = {
  waived: 'You turned that check off.',
  host: 'That cannot be checked here, but the sameview command checks it.',
  module: 'That could not be checked, because the code uses hidden data or too much data.',
};

const PROGRAM: Readonly<Record<NonNullable<SideEffects['program']>, string>> = {
  views: 'This assumes that the program is deterministic. Each view was played at least twice.',
  states: 'This assumes that the program is deterministic, and that its printed state is complete.',
};

const SEND_CHANGES_STATE =
  "Note that send changes the process's state. It is called once per receiver, so later " +
  'receivers may get a different message.';

/** What a verdict assumes about side effects, or why they prevent a proof. */
export function sideEffectWords(
  { kind, sideEffects = {} }: Pick<Judgement, 'kind' | 'sideEffects'>,
  waiver: string = WAIVERS.command,
): readonly string[] {
  const { changes, isShared, unchecked, unrepeatable, program } = sideEffects;
  const sentences = [
    ...(changes === undefined ? [] : changeWords(visible(changes), isShared === true)),
    kind === 'refuted' && sideEffects.sendChangesState === true && SEND_CHANGES_STATE,
    kind === 'not-found' &&
      changes !== undefined &&
      `For a proof, move that data into the state or remove it. If it never affects a result, ` +
        `use ${waiver}.`,
    kind === 'proven' &&
      unchecked !== undefined &&
      "This assumes that no variable outside a process's state affects what the process does. " +
        UNCHECKED[unchecked],
    kind === 'proven' &&
      unrepeatable !== undefined &&
      `This assumes that ${visible(unrepeatable)}, which the code uses, never affects a result.`,
    kind === 'proven' && program !== undefined && PROGRAM[program],
  ];
  return sentences.filter((it) => it !== false);
}

function changeWords(name: string, isShared: boolean): readonly string[] {
  const head = `The algorithm changes ${name}, which is not part of a process's state.`;
  return isShared
    ? [
        `${head} It was shared by all processes.`,
        "To give each process a copy, keep it in a module variable and pass the module's path.",
      ]
    : [`${head} Each process got its own copy, and executions could not be merged.`];
}

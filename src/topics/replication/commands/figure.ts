import { type OptionSpec, oneOf } from '../../../commands/framework/declare/option-spec.js';
import { assertDrawable } from '../../../commands/framework/output/figure-limits.js';
import type { Drawable } from '../../../draw/output/drawable.js';
import type { Recording } from '../protocol/run-recorder.js';
import type { Account } from '../report/phases/phase-picture.js';
import { type MessagesChoice, messagePicture } from '../report/picture.js';

export const MESSAGES = {
  flags: '--messages <which>',
  description: 'draw one arrow per phase and receiver (the default), or all messages',
  group: 'output',
  ...oneOf(['phases', 'all']),
} as const satisfies OptionSpec;

/** The figure of a Multi-Paxos run. Throws CommandError, with this hint, if it is too large. */
export function messageFigure(
  recording: Recording,
  account: Account,
  choice: MessagesChoice,
  hint?: string,
): Drawable {
  if (choice.messages === 'all') assertDrawable(recording.run, 1, hint);
  const picture = messagePicture(recording, account, choice);
  if (picture.kind === 'phases') assertDrawable(picture, 1, hint);
  return picture;
}

import { option } from '../../../commands/framework/declare/option.js';
import { assertDrawable } from '../../../commands/framework/output/figure-limits.js';
import type { Drawable } from '../../../draw/output/drawable.js';
import type { Recording } from '../protocol/run-recorder.js';
import type { Account } from '../report/phases/phase-picture.js';
import { type MessagesChoice, messagePicture } from '../report/picture.js';

export function messagesOption() {
  return option(
    '--messages <which>',
    'draw one arrow per phase and receiver (the default), or all messages',
    { group: 'output' },
  ).choices(['phases', 'all'] as const);
}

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

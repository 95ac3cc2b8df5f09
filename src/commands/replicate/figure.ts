import type { Recording } from '../../replication/protocol/run-recorder.js';
import type { Drawable } from '../../report/pictures/render.js';
import type { Account } from '../../report/replication/phases/phase-picture.js';
import { type MessagesChoice, messagePicture } from '../../report/replication/picture.js';
import { option } from '../framework/declare/option.js';
import { assertDrawable } from '../framework/output/drawable.js';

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

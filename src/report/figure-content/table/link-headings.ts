import type { Model } from '../../../kernel/model/model.js';
import type { LinkChange } from '../../../similarity/link/link-reason.js';
import { type Names, processName } from '../../../support/text/names.js';

/** The few words above a link of a chain. */
export interface LinkHeading {
  /** For the link on its own. */
  readonly alone: string;
  /** For consecutive links that change the messages of the same process in the same way. */
  readonly together: string;
  /** For a column in which every row does this with its own sender. */
  readonly anonymous: string;
}

export function linkHeading(
  changes: readonly LinkChange[],
  model: Model,
  names: Names,
): LinkHeading {
  const [change, other] = changes;
  if (change === undefined) return plainHeading('same messages');
  if (changes.length > 2) return plainHeading('several changes');
  if (other)
    return plainHeading(changes.map((it) => linkHeading([it], model, names).alone).join('; '));
  const name = processName(names, change.process);
  switch (change.kind) {
    case 'input':
      return plainHeading('new input');
    case 'fault': {
      const fails = model.failures?.includes('omission') ? 'is faulty' : 'crashes';
      return plainHeading(`${name} ${change.isFaulty ? fails : 'is correct'}`);
    }
    case 'crash':
      return plainHeading(
        change.after ? `${name} crashes in round ${change.after.round}` : `restore ${name}`,
      );
    case 'messages':
      return messagesHeading(change, model, names);
  }
}

export function plainHeading(words: string): LinkHeading {
  return { alone: words, together: words, anonymous: words };
}

function messagesHeading(
  { process, cause, isLost, messages }: Extract<LinkChange, { kind: 'messages' }>,
  { rounds }: Model,
  names: Names,
): LinkHeading {
  const verb = isLost ? 'lose' : 'restore';
  const name = processName(names, process);
  const { from, to, round } = messages[0]!;
  const noun = rounds > 1 ? `round-${round} messages` : 'messages';
  const together = `${verb} ${cause === 'receive' ? `${noun} to ${name}` : `${name}’s ${noun}`}`;
  const arrow = `${processName(names, from)}→${processName(names, to)}`;
  return {
    alone: messages.length === 1 ? `${verb} ${arrow}` : together,
    together,
    anonymous: isLost ? 'messages lost' : 'messages restored',
  };
}

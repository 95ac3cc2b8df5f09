import type { Crash } from '../../kernel/model/execution.js';
import type { MessageSlot } from '../../model/failures/delivery.js';
import { isFault } from '../../model/failures/omissions.js';
import { groupBy } from '../../support/collections/groups.js';
import { plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName, valueName } from '../../support/text/names.js';
import type { Informed, LinkChange, LinkReason } from './link-reason.js';

/** Maximum number of sentences to show. */
const MAX_SENTENCES = 12;

/** Describes each change in the second execution in one sentence. A long list is truncated. */
export function changeSentences(reason: LinkReason, names: Names): readonly string[] {
  const { changes } = reason;
  if (changes.length === 0) return hiddenChangeSentences(reason, names);
  return shortened(
    changes.map((it) => changeText(it, names)),
    'changes',
  );
}

/** Says how two executions differ if their diagrams look the same. */
function hiddenChangeSentences({ unseen, isSame }: LinkReason, names: Names): readonly string[] {
  if (isSame) return ['These are two names for the same execution.'];
  if (unseen.length === 0) return ['No process could notice the change.'];
  const sentences = unseen.map(({ from, to, round, isLost }) => {
    const receiver = processName(names, to);
    const message = `${processName(names, from)}’s round-${round} message to ${receiver}`;
    return `${message} is ${isLost ? 'no longer' : 'now'} sent, but ${receiver} has crashed.`;
  });
  return shortened(sentences, 'changes');
}

/** Says which processes notice a change, and either which others learn of it or why none do. */
export function propagationSentences(
  { informed, news }: LinkReason,
  names: Names,
): readonly string[] {
  const groups = [...groupBy(informed, (it) => `${it.since} ${it.silence}`).values()];
  const isOnly = groups.length === 1 && news.length === 0;
  const noticing = groups.flatMap((group) => noticeText(group, isOnly, names));
  return shortened([...noticing, ...relaySentences(news, names)], 'sentences');
}

function shortened(sentences: readonly string[], noun: string): readonly string[] {
  const more = sentences.length - MAX_SENTENCES;
  return more <= 1
    ? sentences
    : [...sentences.slice(0, MAX_SENTENCES), `And ${more} more ${noun}.`];
}

function changeText(change: LinkChange, names: Names): string {
  const name = processName(names, change.process);
  switch (change.kind) {
    case 'input': {
      const [before, after] = [change.before, change.after].map((it) => valueName(names, it));
      return `${name} has input ${after} instead of ${before}.`;
    }
    case 'messages':
      return `${messageText(change, names)}.`;
    case 'crash':
      return `${name} ${crashChangeText(change, names)}.`;
    case 'fault':
      return `${name} ${faultText(change)}.`;
  }
}

function faultText({ isFaulty, missed }: Extract<LinkChange, { kind: 'fault' }>): string {
  if (missed.length === 0)
    return isFaulty
      ? 'fails, but this keeps no message from a running process'
      : 'no longer fails, but its failure kept no message from a running process';
  return isFaulty
    ? 'fails, but the messages that it loses were not received before either'
    : 'no longer fails, but the messages that it lost are still not received';
}

function messageText(
  { process, cause, isLost, messages }: Extract<LinkChange, { kind: 'messages' }>,
  names: Names,
): string {
  const { round } = messages[0]!;
  const name = processName(names, process);
  const peers = processNames(
    messages.map((it) => (cause === 'receive' ? it.from : it.to)),
    names,
  );
  if (isFault(cause)) {
    const act = `${cause} ${cause === 'send' ? 'to' : 'from'} ${peers} in round ${round}`;
    return isLost ? `${name} omits to ${act}` : `${name} no longer omits to ${act}`;
  }
  const noun = plural(messages.length, 'message');
  const subject = `${name}’s round-${round} ${noun} to ${peers}`;
  return messages.length === 1
    ? `${subject} ${isLost ? 'is lost' : 'gets through again'}`
    : `${subject} ${isLost ? 'are lost' : 'get through again'}`;
}

function crashChangeText(
  { before, after }: Extract<LinkChange, { kind: 'crash' }>,
  names: Names,
): string {
  if (after === undefined) return 'no longer crashes';
  return before === undefined
    ? crashText(after, names)
    : `${crashText(after, names)}; previously it ${crashText(before, names)}`;
}

function crashText({ round, reaches }: Crash, names: Names): string {
  return reaches.length === 0
    ? `is silent from round ${round} onwards`
    : `crashes in round ${round}, reaching ${processNames(reaches, names)}`;
}

/** Says that these processes notice a change and, if they are not heard afterwards, why. */
function noticeText(group: readonly Informed[], isOnly: boolean, names: Names): readonly string[] {
  const { since, silence } = group[0]!;
  const subject = processNames(
    group.map((it) => it.process),
    names,
  );
  const be = (one: string, many: string): string => plural(group.length, one, many);
  const them = be(subject, 'them');
  const verb = since === 0 ? be('knows', 'know') : be('notices', 'notice');
  const who = `${isOnly ? 'Only ' : ''}${subject} ${verb} it, but`;
  const unheard = `${who} no process hears ${them}${since === 0 ? '' : ' afterwards'}:`;
  switch (silence) {
    case undefined:
      return since === 0 ? [] : [`${subject} ${verb} it in round ${since}.`];
    case 'end':
      return [`${who} no round is left to pass it on.`];
    case 'crash':
      return [`${unheard} ${be('it crashes', 'they crash')} in round ${since + 1}.`];
    case 'omission':
      return [`${unheard} ${be('it omits', 'they omit')} to send.`];
    case 'lost':
      return [`${unheard} ${be('its', 'their')} messages are lost.`];
    case 'unheard':
      return [`${who} no process is left to hear ${them}.`];
  }
}

/** Processes that learn of a change from the same sender in the same round share a sentence. */
function relaySentences(news: readonly MessageSlot[], names: Names): readonly string[] {
  const inOrder = news.toSorted((a, b) => a.round - b.round);
  return [...groupBy(inOrder, (it) => `${it.round} ${it.from}`).values()].map((group) => {
    const { from, round } = group[0]!;
    const receivers = group.map(({ to }) => to);
    const told = processNames(receivers, names);
    return `${processName(names, from)} tells ${told} about it in round ${round}.`;
  });
}

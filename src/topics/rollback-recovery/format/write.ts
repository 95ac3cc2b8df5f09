import type { Event, Message, Run } from '../../../model/events/run.js';
import { firstLine } from '../../../support/input/format.js';
import { NAME } from './token.js';

/**
 * Formats a run as text. A message keeps its label if that is a valid, unique name, and is
 * otherwise numbered m1, m2 … Characters that are not allowed in a label or value become `_`.
 */
export function formatRun(run: Run, processes: readonly string[] = []): string {
  const names = namesOf(run.messages);
  const received = new Set(run.events.flat().map((it) => it.kind === 'receive' && it.message));
  const word = (event: Event): string => {
    if (event.kind !== 'send' && event.kind !== 'receive') return formatEvent(event);
    const m = event.message;
    return (
      names[m] +
      (event.kind === 'send' ? `!${destination(run.messages[m]!, received.has(m))}` : '?')
    );
  };
  const lines = run.events.map((log, p) => [prefixOf(p, processes[p]), ...log.map(word)].join(' '));
  return [firstLine('run'), ...lines, ''].join('\n');
}

/** The start of a process's line, including its name if it has one. */
function prefixOf(process: number, name = ''): string {
  const written = name.replace(/[#\r\n]|:(?=\s|$)/gu, '_').trim();
  return written === `p${process}` || written === '' ? `p${process}:` : `p${process} ${written}:`;
}

function namesOf(messages: readonly Message[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const message of messages)
    counts.set(starred(message), (counts.get(starred(message)) ?? 0) + 1);
  const kept = (message: Message) =>
    message.label !== undefined && NAME.test(message.label) && counts.get(starred(message)) === 1;
  return messages.map((message, m) =>
    kept(message) ? starred(message) : numbered(message, m, counts),
  );
}

function starred({ label = '', control }: Message): string {
  return control ? `*${label}` : label;
}

/** Numbers a message m1, m2 …, avoiding names that are already taken. */
function numbered(
  { control }: Message,
  message: number,
  taken: ReadonlyMap<string, number>,
): string {
  let name = `${control ? '*' : ''}m${message + 1}`;
  while (taken.has(name)) name += "'";
  return name;
}

/** The text after the `!` of a send. */
function destination(message: Message, isReceived: boolean): string {
  const round = roundOf(message);
  return isReceived ? round : `${message.lost ? '-' : ''}p${message.to}${round}`;
}

function formatEvent(event: Exclude<Event, { readonly message: number }>): string {
  switch (event.kind) {
    case 'init':
      return `=${shownValue(event.value)}`;
    case 'checkpoint':
      return `[${(event.label ?? '').replace(/[\]#\r\n]/gu, '_')}]`;
    case 'decide':
      return `(${shownValue(event.value)})`;
    case 'compute':
      return `.${roundOf(event)}`;
    case 'crash':
      return `x${roundOf(event)}`;
  }
}

function roundOf({ round }: { readonly round?: number }): string {
  return round === undefined ? '' : `@${round}`;
}

function shownValue(text: string): string {
  return text.replace(/[\s()#]/gu, '_') || '_';
}

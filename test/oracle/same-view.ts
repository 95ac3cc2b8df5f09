import type { Event, Run } from '../../src/model/events/run.js';
import { view } from '../../src/model/events/view.js';

/**
 * Whether α|p = β|p for the full-information protocol: equal events in equal order. In this
 * protocol a message carries everything that its sender has seen, so two received messages are
 * equal if their senders had equal views when they sent them.
 */
export function sameView(a: Run, b: Run, process: number): boolean {
  const same = new Map<string, boolean>();
  const sameContent = (m: number, n: number): boolean => {
    const key = `${m} ${n}`;
    const known = same.get(key);
    if (known !== undefined) return known;
    const answer =
      a.messages[m]?.from === b.messages[n]?.from &&
      equal(content(a, m), content(b, n), sameContent);
    same.set(key, answer);
    return answer;
  };
  return equal(view(a, process), view(b, process), sameContent);
}

/** The sender's view at the time it sent message `m`. */
function content(run: Run, m: number): readonly Event[] {
  const log = run.events[run.messages[m]?.from ?? -1] ?? [];
  const sent = log.findIndex((event) => event.kind === 'send' && event.message === m);
  return view({ ...run, events: [log.slice(0, sent)] }, 0);
}

function equal(
  a: readonly Event[],
  b: readonly Event[],
  sameContent: (m: number, n: number) => boolean,
): boolean {
  return a.length === b.length && a.every((event, i) => equalEvents(event, b[i], sameContent));
}

function equalEvents(
  a: Event,
  b: Event | undefined,
  sameContent: (m: number, n: number) => boolean,
): boolean {
  if (a.kind === 'init') return b?.kind === 'init' && a.value === b.value;
  if (a.kind === 'receive') return b?.kind === 'receive' && sameContent(a.message, b.message);
  if (a.kind === 'decide') return b?.kind === 'decide' && a.value === b.value;
  return (
    a.kind === b?.kind && (a.kind !== 'compute' || b.kind !== 'compute' || a.round === b.round)
  );
}

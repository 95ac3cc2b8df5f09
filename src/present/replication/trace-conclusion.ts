import type { TraceVerdict } from '../../replication/trace/check.js';
import type { TraceSummary } from '../../replication/trace/summary.js';
import { groupedCount, plural } from '../../words/count.js';
import { list } from '../../words/list.js';
import { quote } from '../../words/quote.js';
import { visible } from '../../words/visible.js';

/** The most servers that are listed one by one. */
const MANY = 9;

/** What an accepted trace shows, one sentence per line. */
export function traceConclusion({
  summary,
  passedOver,
  passedNames,
  remarks = [],
}: Extract<TraceVerdict, { readonly kind: 'accepted' }>): readonly string[] {
  const shown = [...conclusion(summary), ...remarks];
  if (passedOver === 0) return shown;
  const lines = groupedCount(passedOver, 'line');
  const such = passedNames.length === 0 ? '' : `, such as ${list(passedNames.map(quote))}`;
  return [...shown, `Passed over: ${lines} with names that are not in the mapping${such}.`];
}

const WORDS = {
  paxos: {
    protocol: 'Multi-Paxos',
    ballot: 'ballot',
    slot: 'slot',
    chosen: ['slot has a chosen value', 'slots have a chosen value'],
    safety: 'no slot of this trace has two chosen, learned or executed values',
  },
  raft: {
    protocol: 'Raft',
    ballot: 'term',
    slot: 'index',
    chosen: ['entry is committed', 'entries are committed'],
    safety: 'no index of this trace has two committed entries or two executed commands',
  },
} as const;

function conclusion(summary: TraceSummary): readonly string[] {
  const { servers, events, ballots, protocol: key = 'paxos' } = summary;
  const { protocol, ballot, slot, chosen, safety } = WORDS[key];
  return [
    `${groupedCount(events, 'event')} of ${groupedCount(servers, 'server')} in ` +
      `${groupedCount(ballots, ballot)} ${plural(events, 'keeps', 'keep')} ` +
      `the rules of ${protocol}.`,
    `${groupedCount(summary.chosen, chosen[0], chosen[1])}; ${execution(summary, slot)}.`,
    `So ${safety}. This says nothing about other runs of the same system.`,
  ];
}

function execution({ executed, firstSlot, protocol }: TraceSummary, word: string): string {
  const busy = executed.filter(({ slot }) => slot >= firstSlot);
  if (busy.length === 0) return protocol ? 'the log tells no execution' : 'no server executes one';
  const furthest = Math.max(...busy.map(({ slot }) => slot));
  if (executed.length > 1 && executed.every(({ slot }) => slot === furthest))
    return `all servers execute through ${word} ${furthest}`;
  if (busy.length > MANY)
    return `${busy.length} servers execute, the furthest through ${word} ${furthest}`;
  return list(
    busy.map(({ server, slot }) => `${visible(server)} executes through ${word} ${slot}`),
  );
}

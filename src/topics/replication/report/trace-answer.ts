import type { Answer, Finding } from '../../../report/answer.js';
import { withWarnings } from '../../../report/answer.js';
import { renderDiagnostic } from '../../../report/diagnostic.js';
import type { Style } from '../../../report/style.js';
import type { Warning } from '../../../report/warning.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { groupedCount, plural } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { replicationCode } from '../codes.js';
import type { TraceVerdict } from '../trace/check.js';
import type { TraceSummary } from '../trace/verifier.js';

/** The verdict on a recorded trace. `file` names the trace in diagnostics. */
export function traceAnswer(file: string, verdict: TraceVerdict): Answer {
  const answer: Answer = {
    outcome: OUTCOMES[verdict.kind],
    text: ({ style }) => textOf(file, verdict, style),
    data: dataOf(file, verdict),
    findings: [findingOf(file, verdict)],
  };
  return withWarnings(answer, traceWarnings(verdict));
}

export function traceWarnings(verdict: TraceVerdict): readonly Warning[] {
  const message = 'no event was read from this log, so nothing in it was checked';
  const hint =
    "compare its lines with the header's mapping; if it is only a header, pass it with --header";
  const silentLogs = (verdict.kind === 'accepted' && verdict.silentLogs) || [];
  return silentLogs.map((source) => ({
    source,
    ...diagnosticOf(replicationCode('trace.silent-log'), undefined, message, hint),
  }));
}

const OUTCOMES = {
  accepted: 'holds',
  rejected: 'fails',
  invalid: 'invalid',
  incomplete: 'incomplete',
} as const;

function textOf(file: string, verdict: TraceVerdict, style: Style): string {
  if (verdict.kind === 'accepted')
    return `${style.good('accepted')}: ${traceConclusion(verdict).join('\n')}\n`;
  const diagnostic = renderDiagnostic(verdict.diagnostic, file, style);
  if (verdict.kind === 'incomplete')
    return `${diagnostic}\n${style.warning('incomplete')}: nothing was checked.\n`;
  if (verdict.diagnostic.code === 'trace.start')
    return `${diagnostic}\n${style.warning('not checked')}: the log's beginning is missing.\n`;
  if (verdict.kind === 'invalid')
    return `${diagnostic}\n${style.bad('not a trace')}: no events were checked.\n`;
  const { summary, remarks = [] } = verdict;
  return [
    diagnostic,
    `${style.bad('rejected')}: ${validPrefixText(summary)}.`,
    ...remarks,
    '',
  ].join('\n');
}

function validPrefixText(summary: TraceSummary | undefined): string {
  if (summary === undefined) return 'no events were checked';
  const { events } = summary;
  if (events === 0) return 'the first event violates a rule';
  return `a rule is violated after ${groupedCount(events, 'valid event')}`;
}

function findingOf(source: string, verdict: TraceVerdict): Finding {
  return verdict.kind === 'accepted'
    ? { source, conclusion: traceConclusion(verdict).join(' ') }
    : { source, diagnostic: verdict.diagnostic };
}

function dataOf(file: string, verdict: TraceVerdict): object {
  return {
    verdict: verdict.kind,
    file,
    ...('summary' in verdict && verdict.summary),
    ...(verdict.kind === 'accepted' && { conclusion: traceConclusion(verdict).join(' ') }),
    diagnostics: 'diagnostic' in verdict ? [verdict.diagnostic] : [],
    ...('remarks' in verdict && { remarks: verdict.remarks }),
  };
}

/** Maximum number of servers that are listed individually. */
const MAX_LISTED_SERVERS = 9;

/** What an accepted trace shows, one sentence per line. */
export function traceConclusion(verdict: TraceVerdict & { kind: 'accepted' }): readonly string[] {
  const { passedOver, passedNames, remarks = [] } = verdict;
  const shown = [...conclusion(verdict), ...remarks];
  if (passedOver === 0) return shown;
  const lines = groupedCount(passedOver, 'line');
  const such = passedNames.length === 0 ? '' : `, such as ${list(passedNames.map(quote))}`;
  return [...shown, `Skipped ${lines} with unmapped event names${such}.`];
}

const WORDS = {
  paxos: {
    protocol: 'Multi-Paxos',
    ballot: 'ballot',
    slot: 'slot',
    chosen: ['slot has a chosen value', 'slots have a chosen value'],
    safety: 'No slot has conflicting values',
    ifCompared: '',
    ifPartial: ', as far as they were read,',
  },
  raft: {
    protocol: 'Raft',
    ballot: 'term',
    slot: 'index',
    chosen: ['entry is committed', 'entries are committed'],
    safety: 'No index has conflicting committed entries',
    ifCompared: ' or executed commands',
    ifPartial: '',
  },
} as const;

function conclusion(verdict: TraceVerdict & { kind: 'accepted' }): readonly string[] {
  const { summary } = verdict;
  const isCompared = !verdict.lacksCommands && !verdict.hasPartialCommands;
  const silent = verdict.silentServers?.length ?? 0;
  const { servers, events, ballots, protocol: key = 'paxos' } = summary;
  const { protocol, ballot, slot, chosen, safety, ifCompared, ifPartial } = WORDS[key];
  const heard = (silent > 0 ? `${servers - silent} of ` : '') + groupedCount(servers, 'server');
  if (summary.undecided)
    return [
      `an excerpt of ${groupedCount(events, 'event')} from ${heard} ` +
        'shows no violation of the Raft rules.',
      'Its lines have no double vote, second leader, falling term, ' +
        (isCompared
          ? 'entry with two values, or repeated or conflicting execution.'
          : 'or repeated execution.'),
      'Not decided without the earlier events: whether elections and commits have a majority, ' +
        'leaders are up to date, logs match, all servers commit the same entries, entries are ' +
        'kept and executed without gaps, and snapshots, restarts and changes of voters are safe.',
    ];
  return [
    `${groupedCount(events, 'event')} from ${heard} in ` +
      `${groupedCount(ballots, ballot)} ${plural(events, 'follows', 'follow')} ` +
      `the ${protocol} rules.`,
    `${groupedCount(summary.chosen, chosen[0], chosen[1])}; ${executedSlotsText(summary, slot)}.`,
    `${safety}${isCompared ? ifCompared : ifPartial} in this log. Other runs may still fail.`,
  ];
}

function executedSlotsText({ executed, firstSlot, protocol }: TraceSummary, word: string): string {
  const active = executed.filter(({ slot }) => slot >= firstSlot);
  if (active.length === 0)
    return protocol ? 'no executions are logged' : 'nothing has been executed';
  const furthest = Math.max(...active.map(({ slot }) => slot));
  if (executed.length > 1 && executed.every(({ slot }) => slot === furthest))
    return `all servers execute through ${word} ${furthest}`;
  if (active.length > MAX_LISTED_SERVERS)
    return `${active.length} servers execute, the furthest through ${word} ${furthest}`;
  return list(
    active.map(({ server, slot }) => `${visible(server)} executes through ${word} ${slot}`),
  );
}

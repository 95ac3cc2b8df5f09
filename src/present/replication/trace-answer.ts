import type { TraceVerdict } from '../../replication/trace/check.js';
import type { TraceSummary } from '../../replication/trace/summary.js';
import { grouped } from '../../words/grouped.js';
import type { Answer, Finding } from '../answer.js';
import { renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import { traceConclusion } from './trace-conclusion.js';

/** The verdict on a recorded trace; `file` is where the trace stands. */
export function traceAnswer(file: string, verdict: TraceVerdict): Answer {
  return {
    outcome: OUTCOMES[verdict.kind],
    text: ({ style }) => textOf(file, verdict, style),
    data: dataOf(file, verdict),
    findings: [findingOf(file, verdict)],
  };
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
  if (verdict.kind === 'invalid')
    return `${diagnostic}\n${style.bad('not a trace')}: nothing was judged.\n`;
  const { summary, remarks = [] } = verdict;
  return [diagnostic, `${style.bad('rejected')}: ${before(summary)}.`, ...remarks, ''].join('\n');
}

function before(summary: TraceSummary | undefined): string {
  if (summary === undefined) return 'no event was judged';
  const { events } = summary;
  if (events === 0) return 'this is the first event';
  return events === 1
    ? 'the one event before it keeps the rules'
    : `the ${grouped(events)} events before it keep the rules`;
}

function findingOf(source: string, verdict: TraceVerdict): Finding {
  return verdict.kind === 'accepted'
    ? { source, conclusion: traceConclusion(verdict).join(' ') }
    : { source, diagnostic: verdict.diagnostic };
}

function dataOf(file: string, verdict: TraceVerdict): object {
  const summary = 'summary' in verdict ? verdict.summary : undefined;
  const rest =
    verdict.kind === 'accepted'
      ? {
          conclusion: traceConclusion(verdict).join(' '),
          diagnostics: [],
        }
      : { diagnostics: [verdict.diagnostic] };
  return {
    verdict: verdict.kind,
    file,
    ...summary,
    ...rest,
    ...('remarks' in verdict && { remarks: verdict.remarks }),
  };
}

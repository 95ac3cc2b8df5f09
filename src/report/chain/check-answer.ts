import type { Diagnostic } from '../../input/diagnostic.js';
import type { FirstDifference, ProcessComparison } from '../../kernel/chain/standing.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { heard } from '../../kernel/model/view.js';
import type { FaultyChain } from '../../lower-bound/chain/chain-judge.js';
import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import { formatShard } from '../../lower-bound/chain/shard/shard.js';
import { count, plural } from '../../text/count.js';
import { exactNumber } from '../../text/json.js';
import type { Answer } from '../answer.js';
import { renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import { chanceData, conclusion, type ProvenChain } from './conclusion.js';
import { renderStandings } from './similarity.js';

/** The answer for a file of any format that was accepted: what it proves, a sentence per line. */
export function acceptedAnswer(file: string, sentences: readonly string[], data: object): Answer {
  return {
    outcome: 'holds',
    text: ({ style }) => `${style.good('accepted')}: ${sentences.join('\n')}\n`,
    data: { verdict: 'accepted', file, ...data, diagnostics: [] },
    findings: [{ source: file, conclusion: sentences.join(' ') }],
  };
}

/** Why a file of any format proves nothing. */
export type NotAccepted = { readonly file: string; readonly diagnostic: Diagnostic } & (
  | { readonly kind: 'rejected'; readonly model: object; readonly links?: number }
  /** It is not what `expected` names, so nothing was judged. */
  | { readonly kind: 'invalid'; readonly expected: string }
  /** A limit was reached before an answer, or parts of the chain have not been checked yet. */
  | { readonly kind: 'incomplete' }
);

export function faultAnswer(result: NotAccepted): Answer {
  const { kind: verdict, file, diagnostic, ...details } = result;
  const lastLine = (style: Style): string =>
    result.kind === 'invalid'
      ? `${style.bad(`not ${result.expected}`)}: nothing was judged.`
      : `${style[verdict === 'rejected' ? 'bad' : 'warning'](verdict)}: nothing is proven.`;
  return {
    outcome: verdict === 'rejected' ? 'fails' : verdict,
    text: ({ style }) => `${renderDiagnostic(diagnostic, file, style)}\n${lastLine(style)}\n`,
    data: { verdict, file, ...(verdict === 'rejected' && details), diagnostics: [diagnostic] },
    findings: [{ source: file, diagnostic }],
  };
}

/** The answer for an accepted chain. `first` is the number of the first process in the file. */
export function provenAnswer(file: string, proven: ProvenChain, first = 0): Answer {
  const { claim, model, links, start, end, shard } = proven;
  const sentences = conclusion(proven, { withChance: true, first });
  return acceptedAnswer(file, sentences, {
    ...(shard && { shard: formatShard(shard) }),
    claim,
    model,
    links: exactNumber(links),
    start: formatExecution(start),
    end: formatExecution(end),
    conclusion: conclusion(proven).join(' '),
    ...(claim === 'bound' && { chance: chanceData(links) }),
  });
}

/**
 * The answer for a chain that was judged up to its first fault, before which `links` hold.
 * `rejected` is left out where the reader is to find the reason.
 */
export function firstFaultAnswer(
  result: Readonly<{ file: string; diagnostic: Diagnostic; model: Model; links: number }>,
  rejected: Rejected | undefined,
  first = 0,
): Answer {
  const { file, diagnostic, model, links } = result;
  const before =
    links === 0 ? '' : `${count(links, 'link')} before it ${plural(links, 'holds', 'hold')}, but `;
  return {
    ...faultAnswer({ kind: 'rejected', ...result }),
    text: ({ style }) =>
      `${renderDiagnostic(diagnostic, file, style)}\n` +
      (rejected ? brokenLink(rejected, model, style, first) : '') +
      `${style.bad('rejected')}: ${before}nothing is proven.\n`,
  };
}

/** The answer for a chain that was judged to its end; `diagnostics` explain its faults. */
export function allFaultsAnswer(
  file: string,
  { model, more, links, right }: FaultyChain,
  diagnostics: readonly Diagnostic[],
): Answer {
  const others = more === 0 ? '' : `… and ${count(more, 'more fault', 'more faults')}\n`;
  const share = links === 0 ? '' : `${right} of ${count(links, 'link')} are right, but `;
  const extent = { links: right, of: links, moreDiagnostics: more };
  return {
    outcome: 'fails',
    text: ({ style }) =>
      diagnostics.map((it) => `${renderDiagnostic(it, file, style)}\n`).join('') +
      `${others}${style.bad('rejected')}: ${share}nothing is proven.\n`,
    data: { verdict: 'rejected', file, model, ...extent, diagnostics },
    findings: diagnostics.map((diagnostic) => ({ source: file, diagnostic })),
  };
}

/** The two executions of a link that does not hold, side by side; nothing for other faults. */
function brokenLink(
  { fault, before, execution }: Rejected,
  model: Model,
  style: Style,
  first: number,
): string {
  if (before === undefined || execution === undefined) return '';
  switch (fault.code) {
    case 'link.view-differs': {
      const witness = fault.standings[fault.witness]!;
      return `\n${viewsOf(witness, model, before, execution, style, first)}\n`;
    }
    case 'link.no-witness':
    case 'link.witness-faulty':
      return `\n${renderStandings(before, execution, fault.standings, style, first)}\n`;
    default:
      return '';
  }
}

/** What the witness sees in both executions, round by round, with the first difference marked. */
function viewsOf(
  { process, difference }: ProcessComparison,
  model: Model,
  before: Execution,
  execution: Execution,
  style: Style,
  first: number,
): string {
  const [left, right] = [before, execution].map((it) => viewRows(model, it, process, first));
  const rows = left!.map(([when, what], round): Cell[] => {
    const remark = round === difference?.round ? remarkOn(difference, first) : '';
    return [when, what, right![round]![1], remark];
  });
  const head = ['', briefExecution(before, first), briefExecution(execution, first), ''];
  return columns([head, ...around(rows, difference?.round ?? 0)], style);
}

/** Of many rows the first and those around number `at`; the others are counted. */
function around(rows: readonly Cell[][], at: number): readonly Cell[][] {
  if (rows.length <= 12) return rows;
  const [first, last] = [Math.max(1, at - 2), Math.min(rows.length - 1, at + 2)];
  const skipped = (rowCount: number): Cell[][] =>
    rowCount > 0 ? [['…', `${rowCount} more`, '', '']] : [];
  return [
    rows[0]!,
    ...skipped(first - 1),
    ...rows.slice(first, last + 1),
    ...skipped(rows.length - 1 - last),
  ];
}

function remarkOn({ cause }: FirstDifference, first: number): Cell {
  const teller = cause.kind === 'told' ? `: what p${cause.sender + first} tells it` : '';
  return { words: `← the first difference${teller}`, meaning: 'warning' };
}

/** What process `p` proposes, and which processes it hears in each round. */
function viewRows(
  model: Model,
  execution: Execution,
  p: number,
  first: number,
): readonly (readonly [when: string, what: string])[] {
  const rounds = heard(model, execution, p).map(
    (senders, i) => [`round ${i + 1}`, hearing(senders, first)] as const,
  );
  return [[`p${p + first}`, `proposes ${execution.inputs[p]}`], ...rounds];
}

function hearing(senders: readonly number[] | undefined, first: number): string {
  if (senders === undefined) return 'crashed';
  return senders.length === 0
    ? 'hears no process'
    : `hears ${senders.map((q) => `p${q + first}`).join(' ')}`;
}

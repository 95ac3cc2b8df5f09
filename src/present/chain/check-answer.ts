import type { Diagnostic } from '../../input/diagnostic.js';
import type { FirstDifference, ProcessComparison } from '../../kernel/chain/standing.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { heard } from '../../kernel/model/view.js';
import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import { formatShard } from '../../lower-bound/chain/shard/shard.js';
import { count, plural } from '../../words/count.js';
import { exactNumber } from '../../words/json.js';
import { countedFrom } from '../../words/process-names.js';
import type { Answer, Finding } from '../answer.js';
import { renderDiagnostic } from '../diagnostic.js';
import { simplicesConclusion, simplicesData } from '../set-agreement/conclusion.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import type { AllFaults, CheckResult, ProvenChain, RejectedFile } from './check-result.js';
import { chanceData, conclusion } from './conclusion.js';
import { renderStandings } from './similarity.js';

/** The result of checking a chain, a proof or simplices. */
export function checkAnswer(result: CheckResult): Answer {
  return {
    outcome: OUTCOMES[result.kind],
    text: ({ style }) => textOf(result, style),
    data: dataOf(result),
    findings: findingsOf(result),
  };
}

const OUTCOMES = {
  accepted: 'holds',
  simplices: 'holds',
  windows: 'holds',
  rejected: 'fails',
  'rejected-windows': 'fails',
  invalid: 'invalid',
  incomplete: 'incomplete',
} as const;

function textOf(result: CheckResult, style: Style): string {
  if (result.kind === 'rejected' && result.all) return allFaultsText(result, result.all, style);
  if ('verdict' in result) return `${style.good('accepted')}: ${sentences(result).join('\n')}\n`;
  const diagnostic = `${renderDiagnostic(result.diagnostic, result.file, style)}\n`;
  switch (result.kind) {
    case 'invalid': {
      const expected = result.expected ?? 'a chain';
      return `${diagnostic}${style.bad(`not ${expected}`)}: nothing was judged.\n`;
    }
    case 'rejected-windows':
      return `${diagnostic}${style.bad('rejected')}: nothing is proven.\n`;
    case 'incomplete':
      return `${diagnostic}${style.warning('incomplete')}: nothing is proven.\n`;
    case 'rejected':
      return diagnostic + countedFrom(result.first, rejectedText(result, style));
  }
}

function rejectedText({ rejected, model, links }: RejectedFile, style: Style): string {
  const detail = rejected ? brokenLink(rejected, model, style) : '';
  const before =
    links === 0 ? '' : `${count(links, 'link')} before it ${plural(links, 'holds', 'hold')}, but `;
  return `${detail}${style.bad('rejected')}: ${before}nothing is proven.\n`;
}

function allFaultsText(
  { file, links: right }: RejectedFile,
  { diagnostics, more, links }: AllFaults,
  style: Style,
): string {
  const lines = diagnostics.map((it) => `${renderDiagnostic(it, file, style)}\n`);
  const others = more === 0 ? '' : `… and ${count(more, 'more fault', 'more faults')}\n`;
  const share = links === 0 ? '' : `${right} of ${count(links, 'link')} are right, but `;
  return `${lines.join('')}${others}${style.bad('rejected')}: ${share}nothing is proven.\n`;
}

function sentences(result: Extract<CheckResult, { verdict: object }>): readonly string[] {
  if (result.kind === 'windows') return result.sentences;
  return result.kind === 'simplices'
    ? simplicesConclusion(result.verdict)
    : conclusion(result.verdict, { withChance: true }).map((it) => countedFrom(result.first, it));
}

function findingsOf(result: CheckResult): readonly Finding[] {
  const { file: source } = result;
  return 'verdict' in result
    ? [{ source, conclusion: sentences(result).join(' ') }]
    : diagnosticsOf(result).map((diagnostic) => ({ source, diagnostic }));
}

function diagnosticsOf(
  result: Exclude<CheckResult, { readonly verdict: object }>,
): readonly Diagnostic[] {
  return (result.kind === 'rejected' && result.all?.diagnostics) || [result.diagnostic];
}

function dataOf(result: CheckResult): object {
  const { kind: verdict, file } = result;
  switch (result.kind) {
    case 'accepted':
      return { verdict, file, ...provenData(result.verdict), diagnostics: [] };
    case 'simplices':
      return { verdict: 'accepted', file, ...simplicesData(result.verdict), diagnostics: [] };
    case 'windows': {
      const data = { ...result.verdict, conclusion: result.sentences.join(' ') };
      return { verdict: 'accepted', file, ...data, diagnostics: [] };
    }
    case 'rejected-windows':
      return { verdict: 'rejected', file, model: result.model, diagnostics: [result.diagnostic] };
    case 'rejected': {
      const { model, links, all } = result;
      const extent = all && { of: all.links, moreDiagnostics: all.more };
      return { verdict, file, model, links, ...extent, diagnostics: diagnosticsOf(result) };
    }
    default:
      return { verdict, file, diagnostics: [result.diagnostic] };
  }
}

function provenData(proven: ProvenChain): object {
  const { claim, model, links, start, end, shard } = proven;
  return {
    ...(shard && { shard: formatShard(shard) }),
    claim,
    model,
    links: exactNumber(links),
    start: formatExecution(start),
    end: formatExecution(end),
    conclusion: conclusion(proven).join(' '),
    ...(claim === 'bound' && { chance: chanceData(links) }),
  };
}

/** The two executions of a link that does not hold, side by side; nothing for other faults. */
function brokenLink({ fault, before, execution }: Rejected, model: Model, style: Style): string {
  if (before === undefined || execution === undefined) return '';
  switch (fault.code) {
    case 'link.view-differs':
      return `\n${viewsOf(fault.standings[fault.witness]!, model, before, execution, style)}\n`;
    case 'link.no-witness':
    case 'link.witness-faulty':
      return `\n${renderStandings(before, execution, fault.standings, style)}\n`;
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
): string {
  const [first, second] = [before, execution].map((it) => viewRows(model, it, process));
  const rows = first!.map(([when, what], round): Cell[] => {
    const remark = round === difference?.round ? remarkOn(difference) : '';
    return [when, what, second![round]![1], remark];
  });
  const head = ['', briefExecution(before), briefExecution(execution), ''];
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

function remarkOn({ cause }: FirstDifference): Cell {
  const teller = cause.kind === 'told' ? `: what p${cause.sender} tells it` : '';
  return { words: `← the first difference${teller}`, meaning: 'warning' };
}

/** What process `p` proposes, and which processes it hears in each round. */
function viewRows(
  model: Model,
  execution: Execution,
  p: number,
): readonly (readonly [when: string, what: string])[] {
  const rounds = heard(model, execution, p).map(
    (senders, i) => [`round ${i + 1}`, hearing(senders)] as const,
  );
  return [[`p${p}`, `proposes ${execution.inputs[p]}`], ...rounds];
}

function hearing(senders: readonly number[] | undefined): string {
  if (senders === undefined) return 'crashed';
  return senders.length === 0 ? 'hears nobody' : `hears ${senders.map((q) => `p${q}`).join(' ')}`;
}

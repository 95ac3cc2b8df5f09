import { type Diagnostic, namingInstance } from '../../input/diagnostic.js';
import type { FirstDifference, ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { heard } from '../../kernel/model/view.js';
import { formatShard } from '../../lower-bound/check/shard/shard.js';
import { linkHeadline } from '../../lower-bound/faults/explain-rejection.js';
import type { ChainFault, FaultyChain } from '../../lower-bound/faults/faults.js';
import { hasMoreWitnesses, whyNoWitness } from '../../lower-bound/link/deadline-witness.js';
import { describePropagation } from '../../lower-bound/link/explain-difference.js';
import { claimOf } from '../../lower-bound/requirements/requirements.js';
import { formatExecution } from '../../model/notation/notation.js';
import { count } from '../../text/count.js';
import { visible } from '../../text/escape.js';
import { exactNumber } from '../../text/json.js';
import type { Answer, Screen } from '../answer.js';
import { renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import {
  byzantineCorollary,
  conclusion,
  type ProvenChain,
  randomisedBoundData,
  randomisedBoundText,
  reasoning,
  validityRemarks,
} from './conclusion.js';
import { renderComparisons } from './similarity.js';
import { breakOffSentence, readingLines, statementsData } from './statements.js';
import { typedLink } from './typed-link.js';

/*
 * The answers of `check`. A fault here is an error in the checked file, not a process failure.
 * `standings` compare each process's views in the two executions of a link. As a parameter, `first`
 * is the number that is shown for the first process, 0 or 1.
 */

/** The start of a verdict's line. Among several verdicts, it names the file. */
export function verdictHead(verdict: string, file: string, screen: Screen): string {
  const subject = [screen.isOneOfSeveral && visible(file), screen.size].filter(Boolean).join(', ');
  return subject ? `${verdict}: ${subject}: ` : `${verdict}: `;
}

/** The answer for an accepted file of any format: what it proves, one sentence per line. */
export function acceptedAnswer(file: string, sentences: readonly string[], data: object): Answer {
  return {
    outcome: 'holds',
    text: (screen) =>
      `${verdictHead(screen.style.good('accepted'), file, screen)}${sentences.join('\n')}\n`,
    data: { verdict: 'accepted', file, ...data, diagnostics: [] },
    findings: [{ source: file, conclusion: sentences.join(' ') }],
  };
}

/** Why a file of any format proves nothing. */
export type NotAccepted = { readonly file: string; readonly diagnostic: Diagnostic } & (
  | { readonly kind: 'rejected'; readonly model: object; readonly links?: number }
  /** The file could not be parsed as the format that `expected` names. */
  | { readonly kind: 'invalid'; readonly expected: string }
  /** A limit was reached before an answer, or parts of the chain have not been checked yet. */
  | { readonly kind: 'incomplete' }
);

export function faultAnswer(result: NotAccepted): Answer {
  const { kind: verdict, file, diagnostic, ...details } = result;
  const lastLine = (screen: Screen): string => {
    const { style } = screen;
    if (result.kind !== 'invalid')
      return verdictHead(style[verdict === 'rejected' ? 'bad' : 'warning'](verdict), file, screen);
    const input = screen.isOneOfSeveral ? visible(file) : 'the input';
    const size = screen.size ? ` for ${screen.size}` : '';
    return `${style.bad(`could not read ${input} as ${result.expected}${size}`)}; `;
  };
  return {
    outcome: verdict === 'rejected' ? 'fails' : verdict,
    text: (screen) =>
      `${renderDiagnostic(diagnostic, file, screen.style)}\n${lastLine(screen)}nothing is proven\n`,
    data: { verdict, file, ...(verdict === 'rejected' && details), diagnostics: [diagnostic] },
    findings: [{ source: file, diagnostic }],
  };
}

/**
 * The answer for an accepted chain or proof.
 * @param first the number of the first process in the file
 * @param why whether to add the argument and its corollary to the verdict
 */
export function provenAnswer(file: string, proven: ProvenChain, first = 0, why = false): Answer {
  const { claim, model, links, start, end, shard, statements } = proven;
  const [result, ...meaning] = [
    ...conclusion(proven, { first }),
    ...validityRemarks(proven, first),
    ...byzantineCorollary(proven),
    ...(claimOf(model, start, end) === 'bound' ? [] : breakOffSentence(statements)),
  ];
  const isBound = claim === 'bound';
  const details = why
    ? [
        ...readingLines(statements),
        ...reasoning(proven),
        ...(isBound ? [randomisedBoundText(model, links)] : []),
      ]
    : [];
  // The verdict line has no full stop.
  const lines = [result.slice(0, -1), ...meaning, ...(why ? ['', ...details] : [])];
  return {
    ...acceptedAnswer(file, lines, {
      ...(shard && { shard: formatShard(shard) }),
      claim,
      model,
      links: exactNumber(links),
      start: formatExecution(start),
      end: formatExecution(end),
      conclusion: [...conclusion(proven), ...byzantineCorollary(proven), ...reasoning(proven)].join(
        ' ',
      ),
      ...statementsData(statements),
      ...(isBound && { chance: randomisedBoundData(links) }),
    }),
    findings: [{ source: file, conclusion: [result, ...meaning, ...details].join(' ') }],
  };
}

type RejectedStep = Pick<Extract<ChainFault, { readonly kind: 'rejected' }>, 'rejected' | 'names'>;

type FirstFault = Readonly<{ file: string; diagnostic: Diagnostic; model: Model; links: number }>;

/**
 * The answer for a chain that was checked up to its first error, after `links` valid links.
 * Without `rejected`, the reader is left to work out why a link is invalid.
 */
export function firstFaultAnswer(
  { form = 'chain', ...result }: FirstFault & { readonly form?: keyof typeof UNNUMBERED | 'chain' },
  rejected: RejectedStep | undefined,
  first = 0,
): Answer {
  const { file, diagnostic, links } = result;
  const several = `links 1 ${links === 2 ? 'and' : 'to'} ${links} are`;
  const valid = ` (${links === 1 ? 'link 1 is' : several} valid)`;
  const verdict =
    form === 'chain'
      ? rejectionSummary(diagnostic, links) + (links === 0 ? '' : valid)
      : UNNUMBERED[form][diagnostic.code.startsWith('claim.') ? 'unmet' : 'invalid'];
  const report = (style: Style): string => {
    const link = rejected && brokenLink(rejected, result, style, first);
    if (link === undefined) return renderDiagnostic(diagnostic, file, style);
    const { hint, ...located } = diagnostic;
    const heading = renderDiagnostic(
      namingInstance({ ...located, message: link.headline }),
      file,
      style,
    );
    const advice = hint === undefined ? '' : `\n  ${style.hint('hint:')} ${hint}\n`;
    return `${heading.trimEnd()}\n\n${link.details}${advice}`;
  };
  return {
    ...faultAnswer({ kind: 'rejected', ...result }),
    text: (screen) => `${report(screen.style)}\n${rejectedHead(file, screen)}${verdict}\n`,
  };
}

function rejectedHead(file: string, screen: Screen): string {
  return verdictHead(screen.style.bad('rejected'), file, screen);
}

/** The verdicts on files whose links have no numbers, because they are not written in order. */
const UNNUMBERED = {
  sketch: {
    unmet: 'the sketch does not meet the requirements',
    invalid: 'the sketch has an invalid step',
  },
  statements: {
    unmet: 'the statements do not meet the requirements',
    invalid: 'a statement is false',
  },
} as const;

function rejectionSummary({ code }: Diagnostic, validLinks: number): string {
  if (code === 'chain.empty') return 'the chain is empty';
  if (code === 'execution.not-equal') return 'the chain has a false equation';
  if (code === 'link.first') return 'the first execution cannot have a witness';
  if (code.startsWith('link.')) return `link ${validLinks + 1} is invalid`;
  if (code.startsWith('execution.')) return 'the chain has an invalid execution';
  return 'the chain does not meet the requirements';
}

/**
 * The answer for a chain that was checked to its end. `diagnostics` explain its errors, `more`
 * counts the errors that are not listed, and `right` counts the valid links.
 */
export function allFaultsAnswer(
  file: string,
  { model, more, links, right }: FaultyChain,
  diagnostics: readonly Diagnostic[],
): Answer {
  const others = more === 0 ? '' : `… and ${count(more, 'more error')}\n`;
  const errors = count(diagnostics.length + more, 'error');
  const share = links === 0 ? '' : ` (${right} of ${count(links, 'link')} valid)`;
  const extent = { links: right, of: links, moreDiagnostics: more };
  return {
    outcome: 'fails',
    text: (screen) =>
      diagnostics.map((it) => `${renderDiagnostic(it, file, screen.style)}\n`).join('') +
      `${others}${rejectedHead(file, screen)}${errors}${share}\n`,
    data: { verdict: 'rejected', file, model, ...extent, diagnostics },
    findings: diagnostics.map((diagnostic) => ({ source: file, diagnostic })),
  };
}

/** Compares the two executions of an invalid link. Returns undefined for any other error. */
function brokenLink(
  { rejected: { fault, before, execution }, names: own }: RejectedStep,
  { file, diagnostic, model }: FirstFault,
  style: Style,
  first: number,
): { readonly headline: string; readonly details: string } | undefined {
  if (before === undefined || execution === undefined) return undefined;
  const pair = [before, execution] as const;
  const lineAt = (line: number): string | undefined => style.sourceLine?.(file, line);
  const at = diagnostic.at ?? { line: 0, column: 0 };
  const names = typedLink({ executions: pair, names: own }, at, lineAt, first);
  // With uniform agreement or deadlines, it also matters when a process decides, so a table of
  // views would not explain the error.
  if ('standings' in fault && hasMoreWitnesses(model)) {
    const shown = 'witness' in fault ? [fault.standings[fault.witness]!] : fault.standings;
    const reasons = shown.map((it) => `  ${whyNoWitness(model, pair, it, first)}.\n`).join('');
    const details = `  first   ${names[0]}\n  second  ${names[1]}\n\n${reasons}`;
    return { headline: linkHeadline(fault, first), details };
  }
  switch (fault.code) {
    case 'link.view-differs': {
      const { witness, standings: comparisons } = fault;
      const story = describePropagation(witness, comparisons, first, pair);
      const views = viewsOf(comparisons[witness]!, model, pair, names, style, first);
      return { headline: linkHeadline(fault, first), details: `  ${story}.\n\n${views}` };
    }
    case 'link.no-witness':
    case 'link.witness-faulty': {
      const details = renderComparisons(before, execution, fault.standings, style, first, names);
      return { headline: linkHeadline(fault, first), details };
    }
    default:
      return undefined;
  }
}

/** What the witness sees in both executions, round by round, with the first difference marked. */
function viewsOf(
  { process, difference }: ProcessComparison,
  model: Model,
  executions: readonly [Execution, Execution],
  names: readonly string[],
  style: Style,
  first: number,
): string {
  const [left, right] = executions.map((it) => viewRows(model, it, process, first));
  const rows = left!.map(([when, what], round): Cell[] => {
    const remark = round === difference?.round ? remarkOn(difference, first) : '';
    return [when, what, right![round]![1], remark];
  });
  return columns([['', ...names, ''], ...rowsAround(rows, difference?.round ?? 0)], style);
}

/** Shortens a long table to its first row and the rows around `at`. */
function rowsAround(rows: readonly Cell[][], at: number): readonly Cell[][] {
  if (rows.length <= 12) return rows;
  const [from, to] = [Math.max(1, at - 2), Math.min(rows.length - 1, at + 2)];
  const skipped = (rowCount: number): Cell[][] =>
    rowCount > 0 ? [['…', `${rowCount} more`, '', '']] : [];
  return [
    rows[0]!,
    ...skipped(from - 1),
    ...rows.slice(from, to + 1),
    ...skipped(rows.length - 1 - to),
  ];
}

/** `told` means that a message arrives in both executions, but its sender's views differ. */
function remarkOn({ cause }: FirstDifference, first: number): Cell {
  const contentNote =
    cause.kind === 'told' ? `: the content of p${cause.sender + first}'s message` : '';
  return { words: `← first difference${contentNote}`, meaning: 'warning' };
}

/** The input of process `p`, and the processes that it hears in each round. */
function viewRows(
  model: Model,
  execution: Execution,
  p: number,
  first: number,
): readonly (readonly [when: string, what: string])[] {
  const rounds = heard(model, execution, p).map(
    (senders, i) => [`round ${i + 1}`, sendersText(senders, first)] as const,
  );
  return [[`p${p + first}`, `input ${execution.inputs[p]}`], ...rounds];
}

function sendersText(senders: readonly number[] | undefined, first: number): string {
  if (senders === undefined) return 'crashed';
  return senders.length === 0
    ? 'hears no process'
    : `hears ${senders.map((q) => `p${q + first}`).join(' ')}`;
}

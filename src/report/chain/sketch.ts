import {
  briefExecution,
  formatExecution,
  verdictExecution,
} from '../../model/notation/notation.js';
import type { StatementsSummary } from '../../proof/check/checked-chain.js';
import type { Hints } from '../../proof/faults/explain-fault.js';
import { areOppositeEnds } from '../../proof/requirements/backwards-proof.js';
import { lastingReason } from '../../proof/verdict/explain-shortfall.js';
import type { TextNoun } from '../../proof/verdict/goal.js';
import type { FinalVerdict } from '../../proof/verdict/judge.js';
import { length } from '../../similarity/chain/derivation.js';
import type { FilledGap, Sketch } from '../../similarity/connect/fill-gaps.js';
import { groupBy } from '../../support/collections/groups.js';
import { count, grouped, groupedCount } from '../../support/text/count.js';
import { exactNumber } from '../../support/text/json.js';
import type { Style } from '../style.js';
import { columns } from '../table.js';
import { verdictHead } from './check-answer.js';
import {
  NEEDS_STANDARD_VALIDITY,
  needsStandardValidity,
  validityRemarks,
  whatIsMissing,
} from './conclusion.js';
import type { ProofDescription } from './description.js';
import { breakOffSentence, readingLines, statementsData } from './statements.js';

/** The maximum number of gaps that the text lists. JSON has all of them. */
const MAX_LISTED = 20;

interface SketchWording {
  readonly statements?: StatementsSummary | undefined;
  readonly why?: true | undefined;
  readonly hints?: Hints;
  readonly noun?: TextNoun;
  /** A sentence that leads to a proof with lemmas. It comes before the advice to expand. */
  readonly inductionPointer?: string | undefined;
}

/** Describes a sketch whose gaps were filled and checked. It never claims the bound. */
export function describeSketch(
  file: string,
  sketch: Sketch,
  verdict: FinalVerdict,
  { statements, why, hints = 'few', noun = 'file', inductionPointer }: SketchWording = {},
): ProofDescription {
  const { model, links, start, end, gaps } = sketch;
  const remarks = [
    ...breakOffSentence(statements, hints),
    ...(why ? readingLines(statements) : []),
  ];
  const [result, ...meaning] = [...sketchConclusion(sketch, verdict, { noun }), ...remarks];
  const whole = sketchConclusion(sketch, verdict, { noun, isWhole: true });
  const conclusion = [...whole, ...remarks].join(' ');
  const remedies = inductionPointer
    ? `${inductionPointer}.\nOr run "sameview expand" on the ${noun} to write out every link.`
    : `Run "sameview expand" on the ${noun} to write out every link.`;
  return {
    text: (screen) =>
      verdictHead(file, screen) +
      `${[result.slice(0, -1), ...meaning].join('\n')}\n` +
      (hints === 'all' ? `\n${gapsText(sketch, screen.style)}\n${remedies}\n` : ''),
    data: {
      file,
      claim: 'similar',
      model,
      links: exactNumber(links),
      start: formatExecution(start),
      end: formatExecution(end),
      gaps: gaps.map(({ at, from, to, chain }) => ({
        at,
        from: formatExecution(from),
        to: formatExecution(to),
        links: exactNumber(length(chain.derivation)),
      })),
      ...statementsData(statements),
      conclusion,
      diagnostics: [],
    },
    findings: [{ source: file, verdict: 'sketch', conclusion }],
  };
}

/** Lists the gaps, with the number of links that each one needs. */
export function gapsText(sketch: Sketch, style: Style): string {
  const written = writtenGaps(sketch);
  const rows = written
    .slice(0, MAX_LISTED)
    .map((it) => [`line ${it[0]!.at.line}`, it[0]!.ends.join(' ≈ '), filledLinksText(it)]);
  const more = written.length > MAX_LISTED ? `  … and ${written.length - MAX_LISTED} more\n` : '';
  return columns(rows, style) + more;
}

/** The verdict on a sketch in sentences: what it lacks, and what it would prove. */
export function sketchConclusion(
  sketch: Sketch,
  verdict: FinalVerdict,
  { noun = 'file', isWhole = false }: { noun?: TextNoun; isWhole?: boolean } = {},
): readonly [result: string, ...meaning: string[]] {
  const { model, first, links, start, end } = sketch;
  const format = isWhole ? briefExecution : verdictExecution;
  const [from, to] = [start, end].map((it) => format(it, first));
  const gaps = count(writtenGaps(sketch).length, 'gap');
  const hasEnds = areOppositeEnds(model, start, end);
  const reason = lastingReason(verdict.ofWholeBound);
  return [
    `every step holds, but sameview had to fill ${gaps}, so this is not a finished proof.`,
    `Written out, the sketch's ${groupedCount(links, 'link')} from ${from} to ${to} would ` +
      `${hasEnds && !reason ? '' : 'not yet '}prove the lower bound.`,
    ...(hasEnds ? [] : [adviceOnEnds(sketch)]),
    ...(reason ? [`This ${noun} ${reason}.`] : []),
    ...validityRemarks(sketch, first),
  ];
}

function adviceOnEnds(sketch: Sketch): string {
  return needsStandardValidity(sketch)
    ? `A chain with these ends ${NEEDS_STANDARD_VALIDITY}.`
    : whatIsMissing(sketch, sketch.first);
}

/** The gaps as the author wrote them, each with its instances. Shorter ones come first. */
export function writtenGaps({ gaps }: Sketch): readonly (readonly FilledGap[])[] {
  const shortestFirst = gaps.toSorted(
    (a, b) => Number(linksIn(a) - linksIn(b)) || a.at.line - b.at.line,
  );
  return [...groupBy(shortestFirst, ({ at }) => `${at.line}:${at.column}`).values()];
}

/** The number of links that fill a gap, or the shortest of its instances. */
export function filledLinksText(instances: readonly FilledGap[]): string {
  const [gap] = instances as [FilledGap];
  const links = groupedCount(linksIn(gap), 'link');
  if (gap.names === undefined || gap.at.variables === undefined) return links;
  const share = instances.length > 1 ? `, one of ${grouped(instances.length)} instances` : '';
  return `${links} for ${gap.names.join(' ≈ ')}${share}`;
}

function linksIn({ chain }: FilledGap): bigint {
  return length(chain.derivation);
}

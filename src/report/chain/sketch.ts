import { groupBy } from '../../collections/groups.js';
import { claimOf } from '../../lower-bound/chain/check/demands.js';
import { length } from '../../lower-bound/chain/derivation.js';
import type { FilledGap, Sketch } from '../../lower-bound/sketch/fill-gaps.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import { count, groupedCount } from '../../text/count.js';
import { exactNumber } from '../../text/json.js';
import type { Answer } from '../answer.js';
import { columns } from '../table.js';
import { verdictHead } from './check-answer.js';
import {
  needsStandardValidity,
  ONLY_STANDARD_VALIDITY,
  validityRemarks,
  whatIsMissing,
} from './conclusion.js';

/** The maximum number of gaps that the text lists. JSON has all of them. */
const MAX_LISTED = 20;

/** The answer for a sketch whose gaps were filled and checked. It never claims the bound. */
export function sketchAnswer(file: string, sketch: Sketch): Answer {
  const { model, links, start, end, gaps } = sketch;
  const [result, ...meaning] = sketchConclusion(sketch);
  const written = writtenGaps(sketch);
  const rows = written
    .slice(0, MAX_LISTED)
    .map((it) => [`line ${it[0]!.at.line}`, it[0]!.ends.join(' ≈ '), filledLinksText(it)]);
  const more = written.length > MAX_LISTED ? `  … and ${written.length - MAX_LISTED} more\n` : '';
  const conclusion = [result, ...meaning].join(' ');
  return {
    outcome: 'holds',
    text: (screen) =>
      verdictHead(screen.style.warning('sketch'), file, screen) +
      `${[result.slice(0, -1), ...meaning].join('\n')}\n\n` +
      columns(rows, screen.style) +
      more +
      '\nRun "sameview expand" on the file to write out every link.\n',
    data: {
      verdict: 'sketch',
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
      conclusion,
      diagnostics: [],
    },
    findings: [{ source: file, verdict: 'sketch', conclusion }],
  };
}

/** The verdict on a sketch in sentences: what it lacks, and what it would prove. */
export function sketchConclusion(sketch: Sketch): readonly [result: string, ...meaning: string[]] {
  const { model, first, links, start, end } = sketch;
  const [from, to] = [start, end].map((it) => briefExecution(it, first));
  const gaps = count(writtenGaps(sketch).length, 'gap');
  const isBound = claimOf(model, start, end) === 'bound';
  return [
    `every step holds, but sameview had to fill ${gaps}, so this is not a finished proof.`,
    `Written out, its ${groupedCount(links, 'link')} from ${from} to ${to} would ` +
      `${isBound ? '' : 'not yet '}prove the lower bound.`,
    ...(isBound ? [] : [adviceOnEnds(sketch)]),
    ...validityRemarks(sketch, first),
  ];
}

function adviceOnEnds(sketch: Sketch): string {
  return needsStandardValidity(sketch)
    ? `A chain with these ends ${ONLY_STANDARD_VALIDITY}.`
    : whatIsMissing(sketch, sketch.first);
}

/** The gaps as the author wrote them, each with its instances for all values of i. */
export function writtenGaps({ gaps }: Sketch): readonly (readonly FilledGap[])[] {
  return [...groupBy(gaps, ({ at }) => `${at.line}:${at.column}`).values()];
}

/** The number of links that fill the instances of one gap. */
export function filledLinksText(instances: readonly FilledGap[]): string {
  const links = instances.reduce((sum, { chain }) => sum + length(chain.derivation), 0n);
  const { at, chain } = instances[0]!;
  if (at.instance === undefined) return groupedCount(links, 'link');
  const each = length(chain.derivation);
  const isAlike =
    instances.filter((it) => length(it.chain.derivation) === each).length === chain.model.n;
  return isAlike
    ? `${groupedCount(each, 'link')} for each i`
    : `${groupedCount(links, 'link')} for ${count(instances.length, 'value')} of i`;
}

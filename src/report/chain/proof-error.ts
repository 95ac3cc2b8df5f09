import type { Model } from '../../kernel/model/model.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import type { ProofError } from '../../proof/lemmas/errors/explain.js';
import { describePropagation } from '../../similarity/link/explain-difference.js';
import { count } from '../../support/text/count.js';
import { renderAdvice, renderDiagnostic } from '../diagnostic.js';
import type { Style } from '../style.js';
import { describeFault, verdictHead } from './check-answer.js';
import type { ProofDescription } from './description.js';
import { proofErrorSentences } from './error-sentences.js';
import { renderComparisons } from './similarity.js';
import { viewTable } from './view-table.js';

type ErrorDetails = NonNullable<ProofError['details']>;

/** The number of lines that are shown at each end of a deep recursion. */
const TRAIL_ENDS = 4;

/** With more processes, one of them is an example for the others. */
const MAX_COMPARED = 12;

/** Describes a rejected proof with lemmas, with one instance of its error. */
export function describeProofError(
  file: string,
  model: Model,
  error: ProofError,
): ProofDescription {
  const { diagnostic, details } = error;
  const description = describeFault({ kind: 'rejected', file, diagnostic, model, links: 0 });
  if (details === undefined) return description;
  const { code, at } = diagnostic;
  return {
    ...description,
    data: { ...description.data, instance: instanceData(details) },
    findings: [{ source: file, diagnostic, sentences: proofErrorSentences(error) }],
    text: (screen) => {
      const { style } = screen;
      const paragraphs = [
        renderDiagnostic({ code, at, message: details.cause }, file, style),
        trailText(details, style),
        executionsText(details, model, style),
        renderAdvice(diagnostic, style),
        `${verdictHead(file, screen)}nothing is proven`,
      ];
      return `${paragraphs.flatMap((it) => it?.trimEnd() || []).join('\n\n')}\n`;
    },
  };
}

function instanceData({ instance, trail }: ErrorDetails): object {
  const { calls, reached, next, required } = instance;
  return {
    calls: calls.map(({ applied, isUndone }, i) => {
      const { lemma, processes, round, numbers } = applied!;
      return {
        line: trail[i]!.line,
        lemma: lemma!.name,
        processes,
        round,
        numbers,
        undo: isUndone,
      };
    }),
    reached: formatExecution(reached),
    ...(next && { next: formatExecution(next) }),
    ...(required && { required: formatExecution(required) }),
  };
}

function trailText({ trail }: ErrorDetails, style: Style): string {
  if (trail.length === 0) return '';
  const width = trail.reduce((widest, { line }) => Math.max(widest, `${line}`.length), 0);
  const lines = trail.map(
    ({ line, text }) => `    ${style.faint(`line ${`${line}`.padStart(width)}`)}  ${text}`,
  );
  const hidden = lines.length - 2 * TRAIL_ENDS;
  if (hidden > 1) lines.splice(TRAIL_ENDS, hidden, `    … ${count(hidden, 'more call')}`);
  return ['  For example, the theorem leads to:', ...lines].join('\n');
}

function executionsText({ instance, first }: ErrorDetails, model: Model, style: Style): string {
  const { fault, reached, next, required, standings } = instance;
  const here = briefExecution(reached, first);
  if (required) return `  reached   ${here}\n  required  ${briefExecution(required, first)}`;
  if (next === undefined) return `  reached  ${here}`;
  const names = [here, briefExecution(next, first)] as const;
  const both = `  before  ${names[0]}\n  after   ${names[1]}`;
  if (standings === undefined) return both;
  const pair = [reached, next] as const;
  const isSmall = model.n <= MAX_COMPARED;
  if (isSmall && fault.code !== 'link.view-differs')
    return renderComparisons(reached, next, standings, style, first);
  const [witness] = fault.processes;
  const observer = witness === undefined ? standings.find((it) => !it.faulty) : standings[witness];
  if (observer === undefined || observer.faulty) return both;
  const story = describePropagation(observer.process, standings, { first }, pair);
  return `  ${story}.\n\n${isSmall ? viewTable(observer, model, pair, names, style, first) : both}`;
}

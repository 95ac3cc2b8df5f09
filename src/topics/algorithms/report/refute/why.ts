/*
 * What `--why` adds to a verdict: how it was found. A search is confirmed by plain runs, in which
 * processes share nothing and states are never copied. `tipping` is the link of the lower bound's
 * chain at which the algorithm's decision changes.
 */

import { byzantineIn } from '../../../../model/failures/adversary.js';
import { faultyIn, isFailureFree } from '../../../../model/failures/omissions.js';
import { formatExecution, truncatedNotation } from '../../../../model/notation/notation.js';
import type { Style } from '../../../../report/style.js';
import { columns } from '../../../../report/table.js';
import { abbreviated, count, grouped, groupedCount } from '../../../../support/text/count.js';
import { type Names, processName } from '../../../../support/text/names.js';
import { decisionText } from '../../algorithm/decided-value.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { type Counterexample, correctProcesses } from '../../algorithm/property.js';
import { explainRefutation } from '../../analyses/explanation.js';
import type { Judgement, Proven, Refuted } from '../../analyses/plan/refutation.js';
import type { Tipping } from '../../analyses/stages/tipping.js';
import { attemptLines } from './attempts.js';
import { renderLastDecisions, renderOverview } from './coverage.js';

/** Paragraphs on the search, without final line breaks. */
export function whyParagraphs(judgement: Judgement, style: Style, names: Names): readonly string[] {
  return [
    ...(judgement.kind === 'refuted' ? counterexampleParagraphs(judgement, names) : []),
    ...(judgement.kind === 'proven' ? proofParagraphs(judgement, style, names) : []),
    attemptLines(judgement).join('\n'),
    ...directSearchWords(judgement),
  ];
}

/** Explains why a search was run that the user did not ask for. */
export function directSearchWords({ notByProof }: Judgement): readonly string[] {
  if (notByProof === undefined) return [];
  return [
    "The executions were searched directly, without the lower bound's chain, " +
      `because ${notByProof}.`,
  ];
}

function proofParagraphs(proven: Proven, style: Style, names: Names): readonly string[] {
  const { model, lastDecisions, overview } = proven;
  return [
    `${coverageText(proven)}${plainRunsText(proven)}\n${messagesLine(proven)}`,
    ...(lastDecisions ? [renderLastDecisions(lastDecisions, proven)] : []),
    ...(overview ? [renderOverview(overview, model, style, names)] : []),
  ].map((it) => it.replace(/^\n|\n$/g, ''));
}

function messagesLine({ coverage: { mostMessages } }: Proven): string {
  if (mostMessages === undefined) return '';
  return `An execution sends at most ${groupedCount(mostMessages, 'message')}.\n`;
}

function coverageText({ coverage, executions, sideEffects, forgeries }: Proven): string {
  if (coverage.kind === 'each' && (sideEffects?.changes || sideEffects?.discarded))
    return `${groupedCount(coverage.executions, 'execution')} were run one by one.`;
  const all =
    executions === undefined
      ? `${forgeries ? 'These' : 'All'} executions`
      : abbreviated(executions);
  return coverage.kind === 'merged'
    ? `${all}${executions === undefined ? '' : ' executions'} were merged into ` +
        `${groupedCount(coverage.states, 'state')}.`
    : `${groupedCount(coverage.executions, 'execution')} were run, and every other execution is ` +
        `indistinguishable from one of them. Merging was not possible because ${coverage.because}.`;
}

function plainRunsText({ plainRuns }: Proven): string {
  if (plainRuns === undefined) return '';
  const { steps, isAll } = plainRuns;
  if (steps && !isAll) {
    const some = steps.checked === steps.total ? 'all' : `${grouped(steps.checked)} of`;
    return ` Plain runs confirmed ${some} ${groupedCount(steps.total, 'distinct step')}.`;
  }
  const runs = isAll ? 'all of them' : `a sample of ${grouped(plainRuns.executions)}`;
  return ` Plain runs of ${runs} gave the same results.`;
}

/** Paragraphs on how a counterexample was found and shrunk. */
function counterexampleParagraphs(refuted: Refuted, names: Names): readonly string[] {
  const { found, counterexample } = refuted;
  const tipping = found.method === 'proof' ? found.tipping : undefined;
  const first = truncatedNotation(counterexample.execution, names);
  return [
    ['How it was found:', ...explainRefutation(refuted, names)].join('\n'),
    ...(tipping === undefined ? [] : [renderLink(tipping, counterexample, names).trimEnd()]),
    (isShrunk(refuted) ? `The first counterexample was ${first}.\n` : '') + shrinkingText(refuted),
  ];
}

/** Both executions of the link where the decision changes, with what correct processes decide. */
function renderLink(
  { before, after }: Tipping,
  { execution }: Counterexample,
  names: Names,
): string {
  const row = (side: string, outcome: Outcome): readonly string[] => {
    const decisions = correctProcesses(outcome)
      .slice(0, 8)
      .map((p) => `${processName(names, p)}:${decisionText(outcome.decisions[p]?.value, names)}`);
    const mark = outcome.execution === execution ? '← violation' : '';
    return [side, truncatedNotation(outcome.execution, names), decisions.join(' '), mark];
  };
  return columns([row('before', before), row('after', after)]);
}

function isShrunk({ shrunk, counterexample }: Refuted): boolean {
  return (
    formatExecution(shrunk.counterexample.execution) !== formatExecution(counterexample.execution)
  );
}

/** Shrinking keeps the number of rounds, so this makes no claim about fewer rounds. */
function shrinkingText({ shrunk: { minimal, runs, counterexample } }: Refuted): string {
  const { execution } = counterexample;
  const tried = `(${count(runs, 'execution')} tried)`;
  if (isFailureFree(execution)) return 'The counterexample has no failures.';
  if (!minimal && runs === 0) return 'The counterexample was not shrunk.';
  if (!minimal) return `The search for a simpler counterexample reached its limit ${tried}.`;
  if (byzantineIn(execution).size > 0)
    return `The counterexample is minimal: no forged or withheld message can be undone ${tried}.`;
  const failure = execution.omissions ? 'failure' : 'crash';
  const others = faultyIn(execution).size > 0 ? `${failure} or ` : '';
  return `The counterexample is minimal: no ${others}lost message can be removed ${tried}.`;
}

import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
import { explainRefutation } from '../../lower-bound/refute/explanation.js';
import type { Outcome } from '../../lower-bound/refute/outcome.js';
import { type Counterexample, correct } from '../../lower-bound/refute/property.js';
import type { Refuted } from '../../lower-bound/refute/refutation.js';
import type { Tipping } from '../../lower-bound/refute/tipping.js';
import { count } from '../../words/count.js';
import { columns } from '../table.js';

/** Paragraphs on how a counterexample was found, and how it was made simpler. */
export function whyParagraphs(refuted: Refuted): readonly string[] {
  const { found, counterexample } = refuted;
  const tipping = found.method === 'proof' ? found.tipping : undefined;
  const first = `The first counterexample was ${briefExecution(counterexample.execution)}.\n`;
  return [
    ['How it was found:', ...explainRefutation(refuted)].join('\n'),
    ...(tipping === undefined ? [] : [renderLink(tipping, counterexample).trimEnd()]),
    (isShrunk(refuted) ? first : '') + shrinkingWords(refuted),
  ];
}

/** Both executions of the link where the decision changes, with what correct processes decide. */
function renderLink({ before, after }: Tipping, { execution }: Counterexample): string {
  const row = (side: string, outcome: Outcome): readonly string[] => {
    const decisions = correct(outcome)
      .slice(0, 8)
      .map((p) => `p${p}:${outcome.decisions[p]?.value ?? '-'}`);
    const mark = outcome.execution === execution ? '← wrong' : '';
    return [side, briefExecution(outcome.execution), decisions.join(' '), mark];
  };
  return columns([row('before', before), row('after', after)]);
}

function isShrunk({ shrunk, counterexample }: Refuted): boolean {
  return (
    formatExecution(shrunk.counterexample.execution) !== formatExecution(counterexample.execution)
  );
}

/** Shrinking keeps the number of rounds, so nothing is claimed about fewer. */
function shrinkingWords({ shrunk: { minimal, runs, counterexample } }: Refuted): string {
  const { execution } = counterexample;
  const tried = `(${count(runs, 'execution')} tried)`;
  if (execution.crashes.length === 0 && !execution.omissions?.length)
    return 'The counterexample needs no failure.';
  if (!minimal) return `The search for a simpler counterexample ended at its limit ${tried}.`;
  const failure = execution.omissions ? 'failure' : 'crash';
  const others = faultyIn(execution).size > 0 ? `no ${failure} and ` : '';
  return `In the counterexample above ${others}no lost message can be left out ${tried}.`;
}

import { brokenProperty, explainViolation } from '../../lower-bound/refute/explanation.js';
import type { Replayed } from '../../lower-bound/refute/replay.js';
import { count } from '../../words/count.js';
import type { Style } from '../style.js';
import { renderDecisions } from './decisions.js';
import { coinWords, propertyNames } from './judgement.js';
import { renderTrace } from './trace.js';
import { trialsWords } from './trials.js';

/** An algorithm in one execution, for a person. */
export function renderReplay(replayed: Replayed, style: Style): string {
  const { algorithm, model, problem, outcome, violations, trace, coin, trials } = replayed;
  const { n, f, rounds } = model;
  const failures = model.failures === undefined ? '' : `, ${model.failures}`;
  const head = `${algorithm}, ${count(rounds, 'round')}, n=${n}, f=${f}${failures}`;
  const broken = violations.map(
    (violation) =>
      `${style.bad(brokenProperty(violation))}: ` +
      `${explainViolation({ ...outcome, violation })}.`,
  );
  const holds =
    `${style.good('holds')}: ${propertyNames(problem)} in this ` +
    `execution${coinWords(replayed)}.`;
  const shown = broken.length === 0 ? 'The last trial is shown.' : 'The first failure is shown.';
  const paragraphs = [
    `${head}${coin === undefined ? '' : `, coin ${coin}`}\n`,
    renderDecisions(outcome, replayed, violations[0], style),
    ...(trace === undefined ? [] : [renderTrace(trace)]),
    `${broken.length === 0 ? holds : [...broken, ...(replayed.causes ?? [])].join('\n')}\n`,
    ...(trials === undefined ? [] : [`${trialsWords(trials)}. ${shown}\n`]),
  ];
  return paragraphs.join('\n');
}

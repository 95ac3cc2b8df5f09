import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../lower-bound/chain/brief-execution.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import {
  brokenProperty,
  explainRefutation,
  explainViolation,
  propertyName,
} from '../../lower-bound/refute/explanation.js';
import type { Outcome } from '../../lower-bound/refute/outcome.js';
import { type Counterexample, correct } from '../../lower-bound/refute/property.js';
import type { Judgement, NotFound, Proven, Refuted } from '../../lower-bound/refute/refutation.js';
import type { Tipping } from '../../lower-bound/refute/tipping.js';
import { count, groupedCount } from '../../words/count.js';
import { abbreviated, grouped } from '../../words/grouped.js';
import { list } from '../../words/list.js';
import { crashes } from '../chain/conclusion.js';
import type { Style } from '../style.js';
import { columns } from '../table.js';
import { renderLastDecisions } from './deciding.js';
import { renderDecisions } from './decisions.js';
import { chainTrialsWords } from './trials.js';

/** Adds a line below a refutation, such as how to run the counterexample again. */
type Remark = (refuted: Refuted) => string;

/** The judgement on an algorithm, for a person. */
export function renderJudgement(judgement: Judgement, style: Style, remark?: Remark): string {
  switch (judgement.kind) {
    case 'refuted':
      return renderRefuted(judgement, style, remark);
    case 'proven':
      return renderProven(judgement, style);
    case 'not-found':
      return renderNotFound(judgement, style);
  }
}

function renderRefuted(refuted: Refuted, style: Style, remark?: Remark): string {
  const { counterexample, shrunk, algorithm, model, found } = refuted;
  const property = brokenProperty(counterexample.violation);
  const tipping = found.method === 'proof' ? found.tipping : undefined;
  const paragraphs = [
    `${style.bad('refuted')}: ${algorithm}, ${setting(model)}, breaks ${property}` +
      `${coinWords(refuted)}.`,
    explainRefutation(refuted).join('\n'),
    ...(tipping === undefined ? [] : [renderLink(tipping, counterexample).trimEnd()]),
    renderCounterexample(counterexample, model, style),
    shrinkingWords(refuted),
    ...(isShrunk(refuted) ? [renderCounterexample(shrunk.counterexample, model, style)] : []),
    ...(remark === undefined ? [] : [remark(refuted)]),
    ...(refuted.trials === undefined ? [] : [chainTrialsWords(refuted.trials).join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n${renderSmallest(refuted, style, remark)}`;
}

function renderSmallest({ smallest }: Refuted, style: Style, remark?: Remark): string {
  if (smallest === 'not-asked') return '';
  if (smallest === 'none') return '\nWith fewer processes the chain does not refute it.\n';
  return `\nWith the fewest processes:\n\n${renderRefuted(smallest, style, remark)}`;
}

function renderCounterexample(counterexample: Counterexample, model: Model, style: Style): string {
  const table = renderDecisions(counterexample, model, counterexample.violation, style);
  const property = brokenProperty(counterexample.violation);
  return `${table}\n  ${style.bad(property)}: ${explainViolation(counterexample)}.`;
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

function shrinkingWords(refuted: Refuted): string {
  const { minimal, runs } = refuted.shrunk;
  const tried = `(${count(runs, 'execution')} tried)`;
  if (!minimal)
    return isShrunk(refuted)
      ? `A simpler counterexample, found within the limit ${tried}:`
      : `No simpler counterexample was found within the limit ${tried}.`;
  const { blamesProcesses, omits } = failuresOf(refuted.model);
  const failure = omits.length > 0 ? 'failure' : 'crash';
  const others = blamesProcesses ? `no ${failure}, no round and ` : '';
  const claim = `${others}no lost message can be left out`;
  return isShrunk(refuted)
    ? `A simpler counterexample, in which ${claim} ${tried}:`
    : `In this counterexample ${claim} ${tried}.`;
}

function renderProven(proven: Proven, style: Style): string {
  const { algorithm, model, problem, lastDecisions } = proven;
  return (
    `${style.good('proven')}: in every execution, ${setting(model)}, ${algorithm} satisfies ` +
    `${propertyNames(problem)}.\n${coverageWords(proven)}\n` +
    `${scopeOf(model).join('\n')}\n` +
    (lastDecisions === undefined ? '' : `\n${renderLastDecisions(lastDecisions, model)}`)
  );
}

/** What a proof covers and what it does not: a real network may do more than the model. */
export function scopeOf(model: Model): readonly string[] {
  const { blamesProcesses, omits } = failuresOf(model);
  const never = 'No message came late, twice or changed.';
  if (model.f === 0) return [`No process failed, and no message was lost. ${never}`];
  if (!blamesProcesses)
    return [
      `Any message could be lost, up to ${model.f} in each round.`,
      `No process crashed. ${never}`,
    ];
  const omitting = omits.length === 0 ? '' : `, or omit to ${omits.join(' or to ')} any message`;
  return [
    `A faulty process could stop for good, also halfway through sending${omitting}.`,
    `No message between correct processes was lost. ${never}`,
  ];
}

function coverageWords({ coverage, executions }: Proven): string {
  const all = executions === undefined ? 'All executions' : grouped(executions);
  return coverage.kind === 'merged'
    ? `${all}${executions === undefined ? '' : ' executions'} were merged into ` +
        `${groupedCount(coverage.states, 'state')}.`
    : `${groupedCount(coverage.executions, 'execution')} were tried; every other one looks to ` +
        `every process like one of them. They could not be merged: ${coverage.because}.`;
}

function renderNotFound(notFound: NotFound, style: Style): string {
  const { algorithm, model, problem } = notFound;
  return (
    `${style.warning('not refuted')}: ${algorithm}, ${setting(model)}, satisfies ` +
    `${propertyNames(problem)} ${lookedWords(notFound)}.\nNothing is proven.\n`
  );
}

/** Nothing for an algorithm that uses no coin. */
export function coinWords({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` with coin ${coin}`;
}

export function lookedWords(notFound: NotFound): string {
  const { coins, isCompleteForCoins } = notFound;
  const where = isCompleteForCoins ? 'in every execution' : extentWords(notFound);
  if (coins === undefined) return where;
  const tried = `${coins.length === 1 ? 'coin' : 'the coins'} ${list(coins.map(String))}`;
  return `${where}, with ${tried}; other coins were not tried`;
}

function extentWords({ looked, executions }: NotFound): string {
  if (looked.kind === 'random')
    return `in ${groupedCount(looked.tried, 'execution')} drawn at random with seed ${looked.seed}`;
  if (looked.kind === 'merged') return `up to the limit of ${groupedCount(looked.states, 'state')}`;
  const all = executions === undefined ? 'many more' : abbreviated(executions);
  return `in ${groupedCount(looked.executions, 'execution')} of ${all}`;
}

export function setting(model: Model): string {
  return `in ${count(model.rounds, 'round')} among n=${model.n} processes if ${crashes(model)}`;
}

export function propertyNames({ properties, agreement }: Judgement['problem']): string {
  const kind = agreement > 1 ? `${agreement}-set ` : '';
  return list(
    properties.map((it) => propertyName(it).replace(/^(uniform )?(?=agreement$)/, `$&${kind}`)),
  );
}

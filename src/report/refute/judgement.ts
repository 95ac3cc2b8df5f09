import type { Diagnostic } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
import type { AlgorithmFault } from '../../refute/algorithm/fault.js';
import type { Outcome } from '../../refute/algorithm/outcome.js';
import { type Counterexample, correct } from '../../refute/algorithm/property.js';
import { diagnose } from '../../refute/diagnose.js';
import {
  brokenProperty,
  explainRefutation,
  explainViolation,
  propertyName,
} from '../../refute/explanation.js';
import { unreached } from '../../refute/reach.js';
import type { Judgement, NotFound, Proven, Refuted } from '../../refute/refutation.js';
import type { Tipping } from '../../refute/search/tipping.js';
import { abbreviated, count, groupedCount } from '../../text/count.js';
import { list } from '../../text/list.js';
import { crashes } from '../chain/conclusion.js';
import type { Style } from '../style.js';
import { columns } from '../table.js';
import type { Repetition } from './again.js';
import { renderLastDecisions, renderOverview, renderSometimes } from './coverage.js';
import { renderDecisions } from './decisions.js';
import { sideEffectWords } from './side-effects.js';
import { chainTrialsWords } from './trials.js';

/** What stands below a counterexample. */
interface Extras {
  /** A line such as how to run it again. */
  readonly remark?: (refuted: Refuted) => string;
  /** How it was found. */
  readonly why?: boolean;
  /** How the reader would waive the check for module state. */
  readonly waiver?: string;
}

/** The judgement on an algorithm, for a person. */
export function renderJudgement(judgement: Judgement, style: Style, extras: Extras = {}): string {
  switch (judgement.kind) {
    case 'refuted':
      return renderRefuted(judgement, style, extras);
    case 'proven':
      return renderProven(judgement, style, extras);
    case 'not-found':
      return renderNotFound(judgement, style, extras);
  }
}

function renderRefuted(refuted: Refuted, style: Style, extras: Extras): string {
  const { algorithm, model, causes = [] } = refuted;
  const { counterexample } = refuted.shrunk;
  const property = brokenProperty(counterexample.violation);
  const broken = `${style.bad(property)}: ${explainViolation(counterexample)}.`;
  const paragraphs = [
    `${style.bad('refuted')}: ${algorithm}, ${setting(model)}, breaks ${property}` +
      `${coinWords(refuted)}.`,
    renderDecisions(counterexample, refuted, counterexample.violation, style).trimEnd(),
    [broken, ...causes].map((line) => `  ${line}`).join('\n'),
    ...sideEffectWords(refuted, extras.waiver).slice(0, 1),
    ...(extras.remark === undefined ? [] : [extras.remark(refuted)]),
    ...(extras.why ? whyParagraphs(refuted) : []),
    ...(refuted.trials === undefined ? [] : [chainTrialsWords(refuted.trials).join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n${renderSmallest(refuted, style, extras)}`;
}

function renderSmallest(
  { smallest, unsettled = [] }: Refuted,
  style: Style,
  extras: Extras,
): string {
  if (smallest === 'not-asked') return '';
  const sizes = unsettled.slice(0, 5).map(({ n, f }) => `n=${n} f=${f}`);
  const more = unsettled.length > sizes.length ? [`${unsettled.length - sizes.length} more`] : [];
  const open =
    sizes.length === 0 ? '' : ` Neither refuted nor proven: ${list([...sizes, ...more])}.`;
  if (smallest === 'none') return `\nIt was refuted for no smaller n or f.${open}\n`;
  const { n, f } = smallest.model;
  const head = `The smallest size at which it was refuted is n=${n}, f=${f}.${open}`;
  return `\n${head}\n\n${renderRefuted(smallest, style, extras)}`;
}

function renderProven(proven: Proven, style: Style, { waiver }: Extras): string {
  const { algorithm, model, problem, lastDecisions, overview } = proven;
  const scope = [...scopeOf(model), ...sideEffectWords(proven, waiver)];
  return (
    `${style.good('proven')}: in every execution, ${setting(model)}, ${algorithm} satisfies ` +
    `${propertyNames(problem)}.\n${coverageWords(proven)}\n` +
    `${scope.join('\n')}\n${renderSometimes(proven)}` +
    (lastDecisions === undefined ? '' : `\n${renderLastDecisions(lastDecisions, model)}`) +
    (overview === undefined ? '' : renderOverview(overview, model, style))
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

function coverageWords({ coverage, executions, sideEffects }: Proven): string {
  if (coverage.kind === 'each' && sideEffects?.changes)
    return `${groupedCount(coverage.executions, 'execution')} were run one by one.`;
  const all = executions === undefined ? 'All executions' : abbreviated(executions);
  return coverage.kind === 'merged'
    ? `${all}${executions === undefined ? '' : ' executions'} were merged into ` +
        `${groupedCount(coverage.states, 'state')}.`
    : `${groupedCount(coverage.executions, 'execution')} were tried; every other one looks to ` +
        `every process like one of them. They could not be merged: ${coverage.because}.`;
}

function renderNotFound(notFound: NotFound, style: Style, { waiver }: Extras): string {
  const { algorithm, model, problem } = notFound;
  const verdict = isVacuous(notFound) ? style.bad('not reached') : style.warning('not refuted');
  return (
    `${verdict}: ${algorithm}, ${setting(model)}, satisfies ` +
    `${propertyNames(problem)} ${lookedWords(notFound)}.\n${missingWords(notFound)}\n` +
    sideEffectWords(notFound, waiver)
      .map((it) => `${it}\n`)
      .join('') +
    renderSometimes(notFound)
  );
}

/** True if a `sometimes` is reached in no execution. */
export function isVacuous({ sometimes = [] }: Judgement): boolean {
  return sometimes.some(({ status }) => status === 'never');
}

export function missingWords(notFound: NotFound): string {
  const names = unreached(notFound).map(({ name }) => propertyName(name));
  return names.length === 0
    ? 'Nothing is proven.'
    : `But none of them reaches ${list(names, 'or')}.`;
}

/** Nothing for an algorithm that uses no coin. */
export function coinWords({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` with coin ${coin}`;
}

export function lookedWords(notFound: NotFound): string {
  const { coins, isComplete, isCompleteForCoins } = notFound;
  const where = isComplete || isCompleteForCoins ? 'in every execution' : extentWords(notFound);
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
  const name = (property: string): string => {
    if (property === 'agreement') return `${kind}agreement`;
    return property === 'uniform' ? `uniform ${kind}agreement` : propertyName(property);
  };
  return list(properties.map(name));
}

/** Paragraphs on how a counterexample was found, and how it was made simpler. */
function whyParagraphs(refuted: Refuted): readonly string[] {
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

/** Why an algorithm cannot be judged. An exception has its stack, and the line that repeats it. */
export function faultDiagnostic(
  fault: AlgorithmFault,
  directory: string,
  again: (repetition: Repetition) => string,
): Diagnostic {
  if (fault.code !== 'algorithm.threw' || fault.model === undefined) return diagnose(fault);
  const { execution, model, coin, stack = [] } = fault;
  // On Windows, a frame has backslashes or slashes, depending on how its module was loaded.
  const prefixes = [`${directory}\\`, `${directory.replaceAll('\\', '/')}/`] as const;
  const relative = (frame: string): string =>
    frame.replace(prefixes[0], '').replace(prefixes[1], '');
  const frames = stack.map((it) => `    at ${relative(it)}\n`).join('');
  const head = frames === '' ? 'what it throws has no stack' : 'it was thrown';
  return {
    ...diagnose(fault),
    hint: `${head}\n${frames}Again: ${again({ execution, model, coin })}`,
  };
}

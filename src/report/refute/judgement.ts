import type { Diagnostic } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import { type AlgorithmModel, byzantineIn } from '../../lower-bound/failures/adversary.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { faultyIn, isFailureFree } from '../../lower-bound/failures/omissions.js';
import { adversaryOf } from '../../refute/adversary/adversaries.js';
import type { Caveats } from '../../refute/adversary/rules.js';
import { valueText } from '../../refute/algorithm/decided-value.js';
import { diagnoseNumbered } from '../../refute/algorithm/diagnose.js';
import type { AlgorithmFault } from '../../refute/algorithm/fault.js';
import type { Outcome } from '../../refute/algorithm/outcome.js';
import { type Counterexample, correct, nameOfProperty } from '../../refute/algorithm/property.js';
import { type RunSetting, settingOf } from '../../refute/algorithm/setting.js';
import type { OptionSuggestion } from '../../refute/counterexample/suggestions.js';
import {
  brokenProperty,
  explainRefutation,
  explainViolation,
  propertyName,
} from '../../refute/explanation.js';
import type { Judgement, NotFound, Proven, Refuted } from '../../refute/plan/refutation.js';
import { unreached } from '../../refute/plan/refutation.js';
import type { ForgeryScope } from '../../refute/search/forgeries/scope.js';
import type { Tipping } from '../../refute/stages/tipping.js';
import { abbreviated, count, grouped, groupedCount } from '../../text/count.js';
import { list } from '../../text/list.js';
import type { Style } from '../style.js';
import { columns } from '../table.js';
import type { Repetition } from './again.js';
import { assumptionSentences, conditionWords } from './assumptions.js';
import { attemptLines } from './attempts.js';
import { renderLastDecisions, renderOverview, renderSometimes } from './coverage.js';
import { renderDecisions } from './decisions.js';
import {
  forgedMessageWords,
  malformedWords,
  OWN_MESSAGE,
  SUGGESTIONS,
  uncoveredWords,
} from './forgeries.js';
import { sideEffectWords } from './side-effects.js';
import { stopWords } from './stop.js';
import { testedWords } from './tested.js';
import { renderTrace } from './trace.js';
import { chainTrialsWords } from './trials.js';

/** Optional sections below a counterexample. */
interface Extras {
  /** An extra line, such as how to reproduce the counterexample. */
  readonly remark?: (refuted: Refuted) => string;
  /** Whether to list what was tried, and to explain how a counterexample was found. */
  readonly why?: boolean;
  /** How the reader would waive the check for module state. */
  readonly waiver?: string;
  /** The command that reproduces a proof's attack with malformed messages. */
  readonly againMalformed?: string | undefined;
}

/** Renders a judgement as text: the verdict, then the details. */
export function renderJudgement(judgement: Judgement, style: Style, extras: Extras = {}): string {
  const tried = extras.why ? `\n${attemptLines(judgement).join('\n')}\n` : '';
  switch (judgement.kind) {
    case 'refuted':
      return renderRefuted(judgement, style, extras);
    case 'proven':
      return renderProven(judgement, style, extras) + tried;
    case 'not-found':
      return renderNotFound(judgement, style, extras) + tried;
  }
}

function renderRefuted(refuted: Refuted, style: Style, extras: Extras): string {
  const { causes = [], suggestions = [] } = refuted;
  const { counterexample } = refuted.shrunk;
  const property = brokenProperty(counterexample.violation);
  const broken = `${style.bad(property)}: ${explainViolation(counterexample)}.`;
  const paragraphs = [
    [`${style.bad('refuted')}: ${refutedWords(refuted)}`, ...testedWords(refuted)].join('\n'),
    ...suggestions.filter(isAboutOptions).map((it) => SUGGESTIONS[it]),
    renderDecisions(counterexample, refuted, counterexample.violation, style).trimEnd(),
    ...(refuted.trace === undefined ? [] : [renderTrace(refuted.trace).trimEnd()]),
    [broken, ...causes].map((line) => `  ${line}`).join('\n'),
    ...sideEffectWords(refuted, extras.waiver).slice(0, 1),
    ...assumptionSentences(refuted.assumptions),
    ...suggestions.filter((it) => !isAboutOptions(it)).map((it) => SUGGESTIONS[it]),
    ...(extras.remark === undefined ? [] : [extras.remark(refuted)]),
    ...(extras.why ? whyParagraphs(refuted) : []),
    ...(refuted.trials === undefined ? [] : [chainTrialsWords(refuted.trials).join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n${renderSmallest(refuted, style, extras)}`;
}

/** Such a suggestion comes first, because the counterexample may answer the wrong question. */
function isAboutOptions(suggestion: OptionSuggestion): boolean {
  return suggestion !== 'own-message';
}

/** The verdict on a refuted algorithm, without its first word. */
export function refutedWords(refuted: Refuted): string {
  const { algorithm, model, problem, shrunk } = refuted;
  const properties = [nameOfProperty(shrunk.counterexample.violation)];
  const property = propertyNames({ ...problem, properties });
  return `${algorithm} violates ${property} ${setting(model)}${coinNote(refuted)}`;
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
  if (smallest === 'none') return `\nNo counterexample was found for a smaller n or f.${open}\n`;
  const { n, f } = smallest.model;
  const head = `The smallest counterexample found has n=${n}, f=${f}.${open}`;
  return `\n${head}\n\n${renderRefuted(smallest, style, extras)}`;
}

function renderProven(proven: Proven, style: Style, { waiver, againMalformed }: Extras): string {
  const { algorithm, model, problem, lastDecisions, overview, malformed } = proven;
  const again = againMalformed === undefined ? '' : `Reproduce: ${againMalformed}\n`;
  const head = [
    `This covers ${executionScope(proven)}`,
    ...assumptionSentences(proven.assumptions),
    ...testedWords(proven),
  ];
  const scope = [...scopeOf(proven), ...sideEffectWords(proven, waiver)];
  return (
    `${style.good('proven')}: ${algorithm} satisfies ${propertyNames(problem)}` +
    `${conditionWords(proven.assumptions)}\n${head.join('\n')}\n\n` +
    `${coverageWords(proven)}${plainRunsWords(proven)}\n` +
    messagesLine(proven) +
    `${scope.join('\n')}\n${renderSometimes(proven)}` +
    (malformed === undefined ? '' : `\n${malformedWords(malformed)}\n${again}`) +
    (lastDecisions === undefined ? '' : `\n${renderLastDecisions(lastDecisions, proven)}`) +
    (overview === undefined ? '' : renderOverview(overview, model, style))
  );
}

/** States the limits of the model, because a real network may behave worse than the model. */
export function scopeOf({ model, addsMessages = false, forgeries }: Judgement): readonly string[] {
  const { proof, search } = caveatsOf(model, addsMessages, forgeries);
  return proof.toSpliced(search.length, 0, ...(forgeries ? uncoveredWords(forgeries, model) : []));
}

/** Which failures a search has tried. */
export function searchScope({
  model,
  addsMessages = false,
  forgeries,
}: Pick<Judgement, 'model' | 'addsMessages' | 'forgeries'>): readonly string[] {
  const { search } = caveatsOf(model, addsMessages, forgeries);
  return forgeries
    ? [
        `In these executions, ${forgedMessageWords(forgeries)}`,
        ...search,
        ...uncoveredWords(forgeries, model),
      ]
    : search;
}

/** A search may have had to fall back on a weaker adversary than the model's. */
function caveatsOf(
  model: Model,
  addsMessages: boolean,
  covered: ForgeryScope | undefined,
): Caveats {
  const searched: AlgorithmModel = covered ? { ...model, forge: covered.forge } : model;
  return adversaryOf(searched).caveats(addsMessages);
}

function messagesLine({ coverage: { mostMessages } }: Proven): string {
  if (mostMessages === undefined) return '';
  return `An execution sends at most ${groupedCount(mostMessages, 'message')}.\n`;
}

function coverageWords({ coverage, executions, sideEffects, forgeries }: Proven): string {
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

function plainRunsWords({ plainRuns }: Proven): string {
  if (plainRuns === undefined) return '';
  const { steps, isAll } = plainRuns;
  if (steps && !isAll) {
    const some = steps.checked === steps.total ? 'all' : `${grouped(steps.checked)} of`;
    return ` Plain runs confirmed ${some} ${groupedCount(steps.total, 'distinct step')}.`;
  }
  const runs = isAll ? 'all of them' : `a sample of ${grouped(plainRuns.executions)}`;
  return ` Plain runs of ${runs} gave the same results.`;
}

function renderNotFound(notFound: NotFound, style: Style, { waiver }: Extras): string {
  const { algorithm, model, problem } = notFound;
  const verdict = isVacuous(notFound) ? style.bad('not reached') : style.warning('not refuted');
  const stop = stopWords(notFound);
  const never = (notFound.sometimes ?? []).filter(({ status }) => status === 'never');
  const finding = isVacuous(notFound)
    ? `${algorithm} never reaches ${list(
        never.map(({ name }) => propertyName(name)),
        'or',
      )}`
    : `no counterexample found for ${algorithm}`;
  return (
    `${verdict}: ${finding} ${setting(model)}\n` +
    `It satisfies ${propertyNames(problem)} ${lookedWords(notFound)}. ` +
    `${missingWords(notFound)}\n` +
    [
      ...assumptionSentences(notFound.assumptions),
      ...testedWords(notFound),
      ...searchScope(notFound),
      ...sideEffectWords(notFound, waiver),
    ]
      .map((it) => `${it}\n`)
      .join('') +
    renderSometimes(notFound) +
    (stop.length === 0 ? '' : `\n${stop.join('\n')}\n`)
  );
}

/** True if a `sometimes` is reached in no execution. */
export function isVacuous({ sometimes = [] }: Judgement): boolean {
  return sometimes.some(({ status }) => status === 'never');
}

export function missingWords(notFound: NotFound): string {
  const names = unreached(notFound).map(({ name }) => propertyName(name));
  return names.length === 0
    ? 'This is not a proof.'
    : `However, none of these executions reaches ${list(names, 'or')}.`;
}

/** Empty if the algorithm uses no coin. */
export function coinWords({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` with coin ${coin}`;
}

/** Like `coinWords`, for the end of a sentence that already contains "with". */
export function coinNote({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` (coin ${coin})`;
}

export function lookedWords(notFound: NotFound): string {
  const { coins, isComplete, isCompleteForCoins } = notFound;
  const all = notFound.forgeries ? 'in the executions described below' : 'in every execution';
  const where = isComplete || isCompleteForCoins ? all : extentWords(notFound);
  if (coins === undefined) return where;
  const tried = `${coins.length === 1 ? 'coin' : 'coins'} ${list(coins.map(String))}`;
  return `${where}, but only ${tried} ${coins.length === 1 ? 'was' : 'were'} tried`;
}

function extentWords({ looked, executions }: NotFound): string {
  if (looked.kind === 'random')
    return `in ${groupedCount(looked.tried, 'random execution')} (seed ${looked.seed})`;
  if (looked.kind === 'merged')
    return `as far as the search got (${groupedCount(looked.states, 'state')})`;
  const all = executions === undefined ? '' : ` out of ${abbreviated(executions)}`;
  return `in the first ${groupedCount(looked.executions, 'execution')}${all}`;
}

export function setting(model: Model): string {
  return `in ${modelWords(model)}`;
}

/** What a proof covers, as the end of a sentence. No search covers every Byzantine execution. */
export function executionScope({ model, forgeries }: Proven): string {
  if (forgeries === undefined) return `every execution of ${modelWords(model)}.`;
  return `the executions of ${modelWords(model)} in which ${forgedMessageWords(forgeries)}`;
}

/** For example, "1 round with n=3 processes and up to 1 crash". */
export function modelWords(model: Model): string {
  const processes = count(model.n, 'process', 'processes');
  const failures = failuresOf(model).budget(model.f);
  return `${count(model.rounds, 'round')} with n=${processes} and ${failures}`;
}

export function propertyNames({ properties, agreement, deadline }: Judgement['problem']): string {
  const kind = agreement > 1 ? `${agreement}-set ` : '';
  const name = (property: string): string => {
    if (property === 'termination' && deadline) return `termination (deadline ${deadline.join()})`;
    if (property === 'agreement') return `${kind}agreement`;
    return property === 'uniform' ? `uniform ${kind}agreement` : propertyName(property);
  };
  return list(properties.map(name));
}

/** Paragraphs on how a counterexample was found and shrunk. */
function whyParagraphs(refuted: Refuted): readonly string[] {
  const { found, counterexample } = refuted;
  const tipping = found.method === 'proof' ? found.tipping : undefined;
  const first = `The first counterexample was ${briefExecution(counterexample.execution)}.\n`;
  return [
    ['How it was found:', ...explainRefutation(refuted)].join('\n'),
    ...(tipping === undefined ? [] : [renderLink(tipping, counterexample).trimEnd()]),
    (isShrunk(refuted) ? first : '') + shrinkingWords(refuted),
    attemptLines(refuted).join('\n'),
  ];
}

/** Both executions of the link where the decision changes, with what correct processes decide. */
function renderLink({ before, after }: Tipping, { execution }: Counterexample): string {
  const row = (side: string, outcome: Outcome): readonly string[] => {
    const decisions = correct(outcome)
      .slice(0, 8)
      .map((p) => `p${p}:${valueText(outcome.decisions[p]?.value, '-')}`);
    const mark = outcome.execution === execution ? '← violation' : '';
    return [side, briefExecution(outcome.execution), decisions.join(' '), mark];
  };
  return columns([row('before', before), row('after', after)]);
}

function isShrunk({ shrunk, counterexample }: Refuted): boolean {
  return (
    formatExecution(shrunk.counterexample.execution) !== formatExecution(counterexample.execution)
  );
}

/** Shrinking keeps the number of rounds, so this makes no claim about fewer rounds. */
function shrinkingWords({ shrunk: { minimal, runs, counterexample } }: Refuted): string {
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

/** Explains why an algorithm cannot be checked. Exceptions get a stack trace and a command. */
export function faultDiagnostic(
  fault: AlgorithmFault,
  asked: Partial<RunSetting>,
  directory: string,
  again: (repetition: Repetition) => string,
  first = 0,
): Diagnostic {
  const diagnostic = diagnoseNumbered(fault, first);
  if (fault.code !== 'algorithm.threw' || fault.model === undefined) return diagnostic;
  const { execution, model, coin, stack = [] } = fault;
  const setting = settingOf(asked, { model, coin });
  const mayMissOwn = fault.call.function === 'receive' && isFailureFree(execution);
  const note = mayMissOwn ? `${OWN_MESSAGE}\n` : '';
  const reproduce = `${note}Reproduce: ${again({ execution, setting })}`;
  if (fault.details) return { ...diagnostic, hint: `${diagnostic.hint}\n${reproduce}` };
  // On Windows, a frame has backslashes or slashes, depending on how its module was loaded.
  const prefixes = [`${directory}\\`, `${directory.replaceAll('\\', '/')}/`] as const;
  const relative = (frame: string): string =>
    frame.replace(prefixes[0], '').replace(prefixes[1], '');
  const frames = stack.map((it) => `    at ${relative(it)}\n`).join('');
  const head = frames === '' ? 'the thrown value has no stack trace' : 'stack trace:';
  return {
    ...diagnostic,
    hint: `${head}\n${frames}${reproduce}`,
  };
}

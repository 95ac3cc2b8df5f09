import type { Model } from '../../../../kernel/model/model.js';
import { type AlgorithmModel, isByzantine } from '../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { namesFor, problemSentence, valueNamesOf } from '../../../../model/problem/describe.js';
import type { Style } from '../../../../report/style.js';
import { abbreviated, count, groupedCount, plural } from '../../../../support/text/count.js';
import { list } from '../../../../support/text/list.js';
import { DEFAULT_NAMES, type Names } from '../../../../support/text/names.js';
import { phraseText } from '../../algorithm/phrase.js';
import { INTEGRITY, nameOfProperty, type Violation } from '../../algorithm/property.js';
import { brokenProperty, propertyName, violationClause } from '../../analyses/explanation.js';
import type { Judgement, NotFound, Proven, Refuted } from '../../analyses/plan/refutation.js';
import { unreachedChecks } from '../../analyses/plan/refutation.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { OptionSuggestion } from '../../engine/counterexample/suggestions.js';
import { assumptionSentences, conditionText } from './assumptions.js';
import { lastDecisionWords, type ReachedCheck, sometimesLines } from './coverage.js';
import { renderCounterexample } from './decisions.js';
import {
  forgedMessageText,
  malformedText,
  SUGGESTED_OPTIONS,
  SUGGESTIONS,
  uncoveredWords,
} from './forgeries.js';
import { readingWords } from './reading.js';
import { ruledOutWords } from './ruled-out.js';
import { sideEffectWords } from './side-effects.js';
import { stopWords } from './stop.js';
import { testedWords } from './tested-code.js';
import { renderTrace } from './trace.js';
import { chainTrialsWords } from './trials.js';
import { whyParagraphs } from './why.js';

/*
 * The text report of `refute`. A judgement is its verdict on an algorithm: refuted, proven, or no
 * counterexample found. `forgeries` describes the Byzantine messages that the search covered. A
 * `sometimes` check is a condition that the algorithm declares, and that at least one execution
 * must reach.
 */

/** What a caller adds to the report. */
export interface Extras {
  readonly names?: Names | undefined;
  /** Lines for right after the verdict, because the user may have asked the wrong question. */
  readonly warnings?: readonly string[];
  /** Returns the user's command line with these options added. */
  readonly withOptions?: (options: readonly string[]) => string;
  /** An extra line, such as how to reproduce the counterexample. */
  readonly remark?: (refuted: Refuted) => string;
  /** Whether to say how the verdict was found, and to describe the model in full. */
  readonly why?: boolean;
  /** How the reader would waive the check for module state. */
  readonly waiver?: string;
  /** The command that reproduces a proof's attack with malformed messages. */
  readonly reproduceMalformed?: string | undefined;
  /** Returns the command that runs an execution that a `sometimes` check has found. */
  readonly reproduceReached?: ((reached: ReachedCheck) => string) | undefined;
}

/** Renders a judgement as text: the verdict, then what limits it, then the evidence. */
export function renderJudgement(judgement: Judgement, style: Style, extras: Extras = {}): string {
  const paragraphs = [
    ...paragraphsOf(judgement, style, extras),
    ...(extras.why ? whyParagraphs(judgement, style, extras.names ?? DEFAULT_NAMES) : []),
  ];
  const smallest = judgement.kind === 'refuted' ? renderSmallest(judgement, style, extras) : '';
  return `${paragraphs.filter((it) => it !== '').join('\n\n')}\n${smallest}`;
}

function paragraphsOf(judgement: Judgement, style: Style, extras: Extras): readonly string[] {
  switch (judgement.kind) {
    case 'refuted':
      return refutedParagraphs(judgement, style, extras);
    case 'proven':
      return provenParagraphs(judgement, style, extras);
    case 'not-found':
      return notFoundParagraphs(judgement, style, extras);
  }
}

function refutedParagraphs(refuted: Refuted, style: Style, extras: Extras): readonly string[] {
  const names = namesFor(refuted.model, extras.names ?? DEFAULT_NAMES);
  const { causePhrases = [], suggestions = [] } = refuted;
  const { counterexample } = refuted.shrunk;
  const property = brokenProperty(counterexample.violation);
  const how = violationClause(counterexample, names);
  const broken = `${style.bad(property)}: ${how}.`;
  const heading = [
    `${style.bad('refuted')}: ${refutedText(refuted)}`,
    ...problemWords(refuted),
    ...ruledOutWords(refuted),
    ...suggestions.filter(isAboutOptions).map((it) => suggestionText(it, extras)),
    ...(extras.warnings ?? []),
    ...testedWords(refuted),
    ...sideEffectWords(refuted, extras.waiver).slice(0, 1),
    ...assumptionSentences(refuted.assumptions),
  ];
  const reasons = [
    broken,
    ...causePhrases.map((it) => phraseText(it, names)),
    ...suggestions.filter((it) => !isAboutOptions(it)).map((it) => SUGGESTIONS[it]),
  ];
  return [
    heading.join('\n'),
    renderCounterexample(counterexample, { ...refuted, names }, style).trimEnd(),
    refuted.trace ? renderTrace(refuted.trace, names).trimEnd() : '',
    reasons.map((line) => `  ${line}`).join('\n'),
    extras.remark?.(refuted) ?? '',
    refuted.trials ? chainTrialsWords(refuted.trials, names).join('\n') : '',
  ];
}

/**
 * Such a suggestion comes first, because the counterexample may answer the wrong question. The
 * exception, `own-message`, is a hint about the code: a process does not receive its own message.
 */
function isAboutOptions(suggestion: OptionSuggestion): boolean {
  return suggestion !== 'own-message';
}

function suggestionText(suggestion: OptionSuggestion, { withOptions }: Extras): string {
  const options = SUGGESTED_OPTIONS[suggestion];
  return SUGGESTIONS[suggestion] + (options && withOptions ? `\n  ${withOptions(options)}` : '');
}

/** The verdict on a refuted algorithm, without its first word. */
export function refutedText(refuted: Refuted): string {
  const { algorithm, model, problem, shrunk } = refuted;
  const properties = [nameOfProperty(shrunk.counterexample.violation)];
  const property = propertyNames({ ...problem, properties });
  const seed = refuted.hashSeed === undefined ? '' : ` (PYTHONHASHSEED=${refuted.hashSeed})`;
  return `${algorithm} violates ${property} in ${modelText(model)}${coinNote(refuted)}${seed}`;
}

function renderSmallest(
  { smallest, unsettled = [] }: Refuted,
  style: Style,
  extras: Extras,
): string {
  if (smallest === 'not-asked') return '';
  const sizes = unsettled.slice(0, 5).map(({ n, f }) => `n=${n} f=${f}`);
  const more = unsettled.length > sizes.length ? [`${unsettled.length - sizes.length} more`] : [];
  const unsettledText =
    sizes.length === 0 ? '' : ` Neither refuted nor proven: ${list([...sizes, ...more])}.`;
  if (smallest === 'none')
    return `\nNo counterexample was found for a smaller n or f.${unsettledText}\n`;
  const { n, f } = smallest.model;
  const heading = `The smallest counterexample found has n=${n}, f=${f}.${unsettledText}`;
  return `\n${heading}\n\n${renderJudgement(smallest, style, { ...extras, warnings: [] })}`;
}

function provenParagraphs(proven: Proven, style: Style, extras: Extras): readonly string[] {
  const { algorithm, problem, assumptions, malformed } = proven;
  const { warnings = [], why, waiver, reproduceMalformed } = extras;
  const satisfies = `${algorithm} satisfies ${propertyNames(problem)}`;
  const [name, ...readings] = problemWords(proven);
  const question = [name ?? [], broadcastWords(proven)].flat();
  const heading = [
    `${style.good('proven')}: ${satisfies}${conditionText(assumptions)}`,
    ...(question.length > 0 ? [question.join(' ')] : []),
    ...readings,
    ...warnings,
    `This covers ${executionScope(proven)}`,
    ...assumptionSentences(assumptions),
    inputValuesSentence(proven.model),
    ...(why ? scopeOf(proven) : briefScope(proven)),
    ...testedWords(proven),
    ...(why ? sideEffectWords(proven, waiver) : []),
    ...lastDecisionWords(proven),
    ...sometimesLines(proven, extras.reproduceReached, extras.names ?? DEFAULT_NAMES),
  ];
  const reproduceText =
    reproduceMalformed === undefined ? '' : `\nReproduce: ${reproduceMalformed}`;
  return [
    heading.join('\n'),
    malformed ? malformedText(malformed, extras.names ?? DEFAULT_NAMES) + reproduceText : '',
  ];
}

/** Names the problem if the user has stated any part of it, and says what decisions mean. */
export function problemWords(
  result: Pick<Judgement, 'model' | 'problem' | 'decidesNull'>,
): string[] {
  const { model, problem } = result;
  const { statedProblem }: AlgorithmModel = model;
  const stated = statedProblem
    ? [problemSentence(model, problem.agreement, problem.properties.includes(INTEGRITY))]
    : [];
  return [...stated, ...readingWords(result)];
}

/** Says what a proof of a broadcast leaves open, because many courses also require integrity. */
export function broadcastWords({ model, problem }: Proven): readonly string[] {
  const mayFail = model.f > 0 && failuresOf(model).blamesProcesses;
  if (problem.validity !== 'sender' || !problem.properties.includes('validity') || !mayFail)
    return [];
  if (isByzantine(model)) return ['It allows any common decision if the sender is Byzantine.'];
  return problem.properties.includes(INTEGRITY)
    ? []
    : ['It allows any common decision if the sender fails; --problem trb also checks integrity.'];
}

/** The limits of `scopeOf` in a line or two. */
function briefScope(judgement: Judgement): readonly string[] {
  const { brief, uncovered } = caveatsOf(judgement);
  return [...brief, ...uncovered];
}

/** States the limits of the model, because a real network may behave worse than the model. */
export function scopeOf(judgement: Judgement): readonly string[] {
  const { proof, search, uncovered } = caveatsOf(judgement);
  // With Byzantine failures, `proof` starts with the sentences of `search`, which say what was
  // tried. What was not tried goes right after them.
  return proof.toSpliced(search.length, 0, ...uncovered);
}

type Searched = Pick<Judgement, 'model' | 'addsMessages' | 'forgeries'>;

/** Which failures a search has tried. */
export function searchScope(searched: Searched): readonly string[] {
  const { model, forgeries } = searched;
  const { search, uncovered } = caveatsOf(searched);
  const forged = forgeries ? [`In these executions, ${forgedMessageText(forgeries, model)}`] : [];
  return [...forged, ...search, ...uncovered];
}

/** A search may have had to fall back on a weaker adversary than the model's. */
function caveatsOf({ model, addsMessages = false, forgeries }: Searched) {
  const searched: AlgorithmModel = forgeries ? { ...model, forge: forgeries.forge } : model;
  const uncovered = forgeries ? uncoveredWords(forgeries, model) : [];
  return { ...adversaryOf(searched).caveats(addsMessages), uncovered };
}

function notFoundParagraphs(notFound: NotFound, style: Style, extras: Extras): readonly string[] {
  const { algorithm, model, problem } = notFound;
  const verdict = isVacuous(notFound) ? style.bad('not reached') : style.warning('not refuted');
  const never = (notFound.sometimes ?? []).filter(({ status }) => status === 'never');
  const finding = isVacuous(notFound)
    ? `${algorithm} never reaches ${list(
        never.map(({ name }) => propertyName(name)),
        'or',
      )}`
    : `no counterexample found for ${algorithm}`;
  const heading = [
    `${verdict}: ${finding} in ${modelText(model)}`,
    ...problemWords(notFound),
    ...(extras.warnings ?? []),
    `It satisfies ${propertyNames(problem)} ${searchedText(notFound)}. ${missingText(notFound)}`,
    ...assumptionSentences(notFound.assumptions),
    ...testedWords(notFound),
    ...searchScope(notFound),
    ...sideEffectWords(notFound, extras.waiver),
    ...sometimesLines(notFound, extras.reproduceReached, extras.names ?? DEFAULT_NAMES),
  ];
  return [heading.join('\n'), stopWords(notFound).join('\n')];
}

/** True if a `sometimes` is reached in no execution. */
export function isVacuous({ sometimes = [] }: Judgement): boolean {
  return sometimes.some(({ status }) => status === 'never');
}

/** Says what is missing for a proof. */
export function missingText(notFound: NotFound): string {
  const names = unreachedChecks(notFound).map(({ name }) => propertyName(name));
  return names.length === 0
    ? 'This is not a proof.'
    : `However, none of these executions reaches ${list(names, 'or')}.`;
}

/** Empty if the algorithm uses no coin. */
export function coinText({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` with coin ${coin}`;
}

/** Like `coinText`, for the end of a sentence that already contains "with". */
export function coinNote({ coin }: { readonly coin?: number }): string {
  return coin === undefined ? '' : ` (coin ${coin})`;
}

export function searchedText(notFound: NotFound): string {
  const { coins, isComplete, isCompleteForCoins } = notFound;
  const all = notFound.forgeries ? 'in the executions described below' : 'in every execution';
  const where = isComplete || isCompleteForCoins ? all : extentText(notFound);
  if (coins === undefined) return where;
  const tried = `${coins.length === 1 ? 'coin' : 'coins'} ${list(coins.map(String))}`;
  return `${where}, but only ${tried} ${coins.length === 1 ? 'was' : 'were'} tried`;
}

function extentText({ looked, executions }: NotFound): string {
  if (looked.kind === 'random')
    return `in ${groupedCount(looked.tried, 'random execution')} (seed ${looked.seed})`;
  if (looked.kind === 'merged')
    return `as far as the search got (${groupedCount(looked.states, 'state')})`;
  const all = executions === undefined ? '' : ` out of ${abbreviated(executions)}`;
  return `in the first ${groupedCount(looked.executions, 'execution')}${all}`;
}

/** What a proof covers, as the end of a sentence. No search covers every Byzantine execution. */
export function executionScope({ model, forgeries }: Proven): string {
  if (forgeries === undefined) return `every execution of ${modelText(model)}.`;
  const messages = forgedMessageText(forgeries, model);
  return `the executions of ${modelText(model)} in which ${messages}`;
}

/** Says which inputs a proof covers. It lists them, unless they are a long range of numbers. */
export function inputValuesSentence(model: AlgorithmModel): string {
  const { values = 2 } = model;
  const names = valueNamesOf(model);
  if (values > 3 && names === undefined) return `The input values are 0 to ${values - 1}.`;
  const all = Array.from({ length: values }, (_, value) => names?.[value] ?? String(value));
  return `The input ${plural(values, 'value is', 'values are')} ${list(all)}.`;
}

/** For example, "1 round with n=3 processes and up to 1 crash". */
export function modelText(model: Model): string {
  const processes = count(model.n, 'process', 'processes');
  const failures = failuresOf(model).budget(model.f);
  return `${count(model.rounds, 'round')} with n=${processes} and ${failures}`;
}

/** The name of the violated property, such as "2-set agreement". */
export function violatedName(violation: Violation, problem: Judgement['problem']): string {
  const { property } = violation;
  return property === 'agreement' || property === 'uniform'
    ? propertyNames({ ...problem, properties: [property] })
    : brokenProperty(violation);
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

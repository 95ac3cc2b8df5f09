import { describe } from '../../draw/model/describe.js';
import { withoutHidden } from '../../draw/model/diagram.js';
import { defaultMessages, linkDiagrams } from '../../draw/model/link-diagrams.js';
import type { DrawnOutline } from '../../draw/model/outline.js';
import {
  type DrawnLink,
  type DrawnStep,
  link,
  namedRelation,
  type Picture,
  type PictureCell,
  type PictureOptions,
  picture,
  single,
  strip,
  stripCell,
  stripOf,
  symbolOf,
} from '../../draw/model/picture.js';
import { sentBy, silencedIn } from '../../draw/model/silenced.js';
import { defaultZoom, viewportOf } from '../../draw/model/viewport.js';
import { cellSentence } from '../../draw/table/describe-table.js';
import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { unfold } from '../../model/events/unfold.js';
import { children, type Derivation, length, titleIn } from '../../similarity/chain/derivation.js';
import type { Excerpt, NumberedStep } from '../../similarity/chain/excerpt.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import {
  earlyDecision,
  hasMoreWitnesses,
  whyWitnessIn,
} from '../../similarity/link/deadline-witness.js';
import { executionSummary } from '../../similarity/link/execution-summary.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import { changeSentences, propagationSentences } from '../../similarity/link/reason-sentences.js';
import { whyInvalid } from '../../similarity/link/why-invalid.js';
import { DEFAULT_NAMES, type Names, processName } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { impossibility } from '../chain/conclusion.js';
import { SKETCH_CAPTION } from '../chain/status.js';
import { asksSimilarity, type Blanks, hasBlanks, withBlanks } from './blanks.js';
import { type ChainDecisions, chainDecisions, type DecisionOptions } from './chain-decisions.js';
import { executionClause } from './execution-clause.js';
import { MAX_NAME_LENGTH, numberedTitle, ownName, rowNames, shortName } from './step-titles.js';
import { withTitleValues } from './title-values.js';

/*
 * Space-time diagrams of a chain. An excerpt is a sequence of consecutive executions of a chain.
 * Each of its `steps` is one execution, which is unfolded into a run, the list of events and
 * messages to draw.
 */

/** How a chain's executions are arranged: a single one, a pair to compare, or a row. */
export type Arrangement = 'single' | 'link' | 'strip';

/** `blank` draws only the lines, so that the executions can be filled in by hand. */
export interface ChainPictureOptions extends PictureOptions, DecisionOptions, Blanks {}

/** A chain with more links than this is drawn as its lemmas, unless a part of it is selected. */
export const MAX_STRIP_LINKS = 63n;

/** Builds the picture of an excerpt, yielding the number of executions drawn so far. */
export function* chainPicture(
  excerpt: Excerpt,
  arrangement: Arrangement,
  given: ChainPictureOptions = {},
): Work<Picture> {
  return withTitleValues(yield* arranged(excerpt, arrangement, given), excerpt, given.names);
}

function* arranged(
  excerpt: Excerpt,
  arrangement: Arrangement,
  given: ChainPictureOptions,
): Work<Picture> {
  if (asksSimilarity(excerpt, given)) return similarityQuestion(excerpt, given);
  if (arrangement === 'strip') return yield* stripPicture(excerpt, given);
  return withStatus(smallPicture(excerpt, arrangement, given), excerpt);
}

/** Says in the caption that the chain is a sketch, if it is one. */
export function withStatus(shown: Picture, { isSketch }: Excerpt): Picture {
  const caption = [shown.caption, 'The chain is a sketch, because it leaves out links.'];
  return isSketch ? { ...shown, caption: caption.filter(Boolean).join(' ') } : shown;
}

/** Two executions with a blank between them. Nothing in it depends on whether they are similar. */
function similarityQuestion({ model, steps }: Excerpt, options: ChainPictureOptions): Picture {
  const { names = DEFAULT_NAMES, blank } = options;
  const shown = steps.map(
    (step, i): DrawnStep => ({
      run: unfold(step.execution, model.rounds),
      name: titleOf(step),
      relation: i === 0 ? undefined : { kind: 'asked', isSignBlank: true },
      blank,
    }),
  );
  const [one, two] = steps.map(({ execution }) => description(execution, model, names));
  return {
    ...strip(shown, { ...options, marks: false }),
    title: 'Are these two executions similar?',
    description: `First: ${one} Second: ${two}`,
  };
}

function smallPicture(
  excerpt: Excerpt,
  arrangement: 'single' | 'link',
  given: ChainPictureOptions,
): Picture {
  const { blank } = given;
  const options = { ...given, remarks: excerpt.steps.flatMap(longName) };
  const links = () => linksOf(excerpt, [], given).map((it) => withStatus(it, excerpt));
  if (arrangement === 'link' && !blank) return { ...linkOf(excerpt, options), links };
  const stepAt = (i: number): DrawnStep => ({
    ...shownStep(excerpt, i, arrangement),
    ...(blank ? { blank } : { name: titleOf(excerpt.steps[i]!) }),
  });
  if (arrangement === 'single') return single(stepAt(0), options);
  return link({ first: stepAt(0), second: stepAt(1), ...linkTo(excerpt, 1) }, options);
}

/** Each stage of the proof is a row, which first repeats the previous row's last execution. */
function* stripPicture(excerpt: Excerpt, options: ChainPictureOptions): Work<Picture> {
  const { blank, names = DEFAULT_NAMES } = options;
  const decided = chainDecisions(excerpt, options);
  const { decisions } = decided;
  const titles = rowNames(excerpt);
  // The figure's title mentions the two ends only by name, and not by what their links change.
  const named = (all: readonly DrawnStep[]) =>
    all.map((it, i) => (it.name === titles[i] ? it : { ...it, name: undefined }));
  const steps: DrawnStep[] = [];
  for (const [i, numbered] of excerpt.steps.entries()) {
    const step = shownStep(excerpt, i, 'strip');
    const name = blank
      ? step.name
      : (titles[i] ?? numberedTitle(excerpt.model, excerpt.steps[i - 1], numbered, names));
    // The mark of an early decision shows who the witness is.
    const marked = hasBlanks(options)
      ? step
      : withEarlyDecisions(step, excerpt, i, decisions[i]?.value);
    steps.push({
      ...marked,
      name,
      relation: claimedRelation(step, excerpt),
      blank,
      decision: decisions[i],
    });
    yield 0;
  }
  const cells = yield* stripCells(steps, excerpt, options);
  if (blank && !hasBlanks(options))
    return { ...stripOf(steps, cells, options), hasRoomToDraw: true };
  const caption = [
    excerpt.isSketch && SKETCH_CAPTION,
    invalidLinkText(excerpt, names),
    decided.caption,
  ]
    .filter(Boolean)
    .join(' ');
  const isChain = steps.every((it, i) => i === 0 || it.relation !== undefined);
  const chain = { caption: caption || undefined, isChain, hasRoomToDraw: blank };
  if (hasBlanks(options)) {
    const asked = withBlanks(steps, excerpt, options);
    const askedCells = yield* stripCells(asked, excerpt, options);
    const sized = askedCells.map((cell, i) => ({ ...cell, solution: cells[i] }));
    const question = stripOf(named(asked), sized, options);
    const explained = asked.some((it) => it.decision) ? decided.caption : undefined;
    return withDescription({ ...question, ...chain, caption: explained }, asked, excerpt, options);
  }
  const links = (): readonly Picture[] => {
    const conclusion = conclusionPicture(excerpt, decided, options);
    const all = linksOf(excerpt, decisions, options).map((it) => withStatus(it, excerpt));
    return [...all, ...(conclusion ? [conclusion] : [])];
  };
  const whole = { ...stripOf(named(steps), cells, options), ...chain, ...(isChain && { links }) };
  return withDescription(whole, steps, excerpt, options);
}

function claimedRelation({ relation }: DrawnStep, excerpt: Excerpt): DrawnStep['relation'] {
  return isMereList(excerpt) && relation?.kind === 'different' ? undefined : relation;
}

/** Two executions are listed to compare them, but more need not be meant as a chain. */
export function isMereList({ isList, steps }: Excerpt): boolean {
  return isList === true && steps.length > 2;
}

function* stripCells(
  steps: readonly DrawnStep[],
  excerpt: Excerpt,
  options: ChainPictureOptions,
): Work<readonly PictureCell[]> {
  const breaks = stageBreaks(excerpt);
  const cells: PictureCell[] = [];
  for (const [i, step] of steps.entries()) {
    const next = steps[i + 1];
    cells.push(stripCell(step, steps[i - 1], next, options));
    // Repeat the execution, without its link, to start the next row.
    if (breaks.has(i))
      cells.push(stripCell({ ...step, relation: undefined }, undefined, next, options));
    yield i + 1;
  }
  return withWitness(cells, excerpt, options);
}

/** Marks the witness's line in both executions of a pair, unless a view is highlighted. */
function withWitness(
  cells: readonly PictureCell[],
  { model }: Excerpt,
  options: ChainPictureOptions,
): readonly PictureCell[] {
  const { marks, highlight, blank } = options;
  const relation = cells[1]?.relation;
  if (marks === false || highlight !== undefined || blank || hasBlanks(options)) return cells;
  if (cells.length > 2 || relation?.kind !== 'similar' || hasMoreWitnesses(model)) return cells;
  return cells.map((cell, i) => {
    const isWitness = [i === 1, i === 0] as const;
    const rows = cell.diagram.rows.map((it) =>
      it.process === relation.witness ? { ...it, isWitness } : it,
    );
    return { ...cell, diagram: { ...cell.diagram, rows } };
  });
}

/** The signs and executions of a strip, and its argument, for readers who cannot see it. */
function withDescription(
  shown: Picture,
  steps: readonly DrawnStep[],
  excerpt: Excerpt,
  options: PictureOptions,
): Picture {
  const { names = DEFAULT_NAMES } = options;
  const cells = steps.map(({ name, relation, blank }, i) => ({
    name,
    relation: relation && namedRelation(relation, names),
    summary: blank ? undefined : executionClause(excerpt.steps[i]!.execution, options),
  }));
  const sentences = cells.map((it) => `${cellSentence(it)}.`);
  return {
    ...shown,
    description: [`${shown.title}.`, ...sentences, shown.caption ?? ''].join(' ').trim(),
  };
}

/** Says which link of a chain is the first invalid one, and why. */
export function invalidLinkText(excerpt: Excerpt, names: Names): string | undefined {
  const index = isMereList(excerpt) ? undefined : brokenLink(excerpt);
  if (index === undefined) return undefined;
  if (excerpt.steps.find((it) => it.index === index)!.gap)
    return 'The first step with ≁ is false, because no chain connects its executions.';
  return `The first link with ≁ is invalid, because ${whyBroken(excerpt, index, names)}.`;
}

/** Why the link to the execution with this index is invalid, as a clause. */
export function whyBroken({ model, steps }: Excerpt, index: bigint, names: Names): string {
  const i = steps.findIndex((it) => it.index === index);
  const { execution, witness } = steps[i]!;
  return whyInvalid(compare(model, steps[i - 1]!.execution, execution), witness, names);
}

/**
 * With uniform agreement or deadlines, a process may be a witness only because it has decided
 * before it fails or its views differ. Marks those decisions for the two links of execution `i`.
 */
function withEarlyDecisions(step: DrawnStep, excerpt: Excerpt, i: number, value = 'v'): DrawnStep {
  const { model, steps } = excerpt;
  if (!hasMoreWitnesses(model)) return step;
  const decisionRounds = new Map<number, number>();
  for (const at of [i, i + 1].filter((it) => it > 0 && it < steps.length)) {
    const pair = [steps[at - 1]!.execution, steps[at]!.execution] as const;
    const { witness } = linkTo(excerpt, at).relation;
    const witnessComparison = compare(model, ...pair).comparisons[witness ?? -1];
    const round = witnessComparison && earlyDecision(model, pair, witnessComparison);
    if (round !== undefined)
      decisionRounds.set(witness!, Math.min(round, decisionRounds.get(witness!) ?? round));
  }
  const events = step.run.events.map((log, p) => {
    if (!decisionRounds.has(p)) return log;
    const after = log.findIndex(
      (it) => it.kind === 'compute' && it.round === decisionRounds.get(p),
    );
    // The decision follows that round's computation, or the first event if there is none.
    return log.toSpliced(Math.max(0, after) + 1, 0, { kind: 'decide', value });
  });
  return { ...step, run: { ...step.run, events } };
}

/**
 * The positions at which the proof repeats: the failure-free executions that follow one with
 * failures. They are α^1 to α^(n−1) in the textbook chain. A chain that starts with a failure,
 * as a shortest one does, has no such pattern.
 */
export function stageBreaks({ steps }: Excerpt): ReadonlySet<number> {
  const fails = steps.map(({ execution: it }) => it.crashes.length > 0 || !!it.omissions?.length);
  if (fails[0] && steps[0]!.index === 0n) return new Set();
  return new Set(
    fails.flatMap((_, i) => (fails[i - 1] && !fails[i] && i + 1 < fails.length ? [i] : [])),
  );
}

/** The first invalid link in an excerpt, identified by the index of its second execution. */
export function brokenLink(excerpt: Excerpt): bigint | undefined {
  return excerpt.steps.find((_, i) => i > 0 && linkTo(excerpt, i).relation.kind === 'different')
    ?.index;
}

/** The first and last executions with ≈ between them. The excerpt must have no `brokenLink`. */
export function endsPicture(excerpt: Excerpt, options: ChainPictureOptions): Picture {
  const { decisions } = chainDecisions(excerpt, options);
  const ends = connectedPair(excerpt, decisions, [0, excerpt.steps.length - 1], options);
  return withTitleValues(ends, excerpt, options.names);
}

/** The two executions that make up an excerpt's contradiction, if it has both. */
export function conclusionPicture(
  excerpt: Excerpt,
  { decisions, contradiction }: ChainDecisions,
  options: PictureOptions,
): Picture | undefined {
  if (contradiction === undefined || contradiction[0] === contradiction[1]) return undefined;
  return connectedPair(excerpt, decisions, contradiction, { ...options, marks: false });
}

function connectedPair(
  excerpt: Excerpt,
  decisions: ChainDecisions['decisions'],
  positions: readonly [number, number],
  options: ChainPictureOptions,
): Picture {
  const { model, steps, isSketch } = excerpt;
  const shown = positions.map(
    (at, i): DrawnStep => ({
      run: unfold(steps[at]!.execution, model.rounds),
      name: titleOf(steps[at]!),
      relation: i === 0 ? undefined : { kind: 'connected', witness: undefined },
      blank: options.blank,
      // A decision that validity fixes only between the two would appear out of nowhere.
      decision: decisions[positions[0]] && decisions[at],
    }),
  );
  const title = shown.map(({ name }) => name).join(' ≈ ');
  // `required` is set if validity contradicts the decision that the chain has carried here.
  const isProof = shown[1]!.decision?.required !== undefined && !isSketch;
  const proven = isProof ? `, so ${impossibility(model)}` : '.';
  const caption = `A chain of similar executions connects the two${proven}`;
  const remarks = positions.flatMap((at) => longName(steps[at]!));
  return withStatus({ ...strip(shown, { ...options, remarks }), title, caption }, excerpt);
}

/** One picture per link. The captions omit the names, which already appear above the diagrams. */
export function linksOf(
  { model, steps }: Excerpt,
  decisions: ChainDecisions['decisions'],
  options: PictureOptions,
): readonly Picture[] {
  return steps.slice(1).map((step, i) => {
    const it = linkOf({ model, steps: [steps[i]!, step] }, options);
    const cells = it.cells.map((cell, side) => ({
      ...cell,
      diagram: { ...cell.diagram, decision: decisions[i + side] },
    }));
    return { ...it, cells, caption: it.caption?.slice(`${it.title}: `.length) };
  });
}

/** The picture of the two executions of an excerpt. */
function linkOf(excerpt: Excerpt, options: PictureOptions): Picture {
  const { model, steps } = excerpt;
  const [first, second] = steps;
  if (first === undefined || second === undefined) throw new Error('a link has two executions');
  return linkPicture(
    {
      model,
      executions: [first.execution, second.execution],
      names: [titleOf(first), titleOf(second)],
      relation: linkTo(excerpt, 1).relation,
    },
    options,
  );
}

/** The executions of an excerpt as runs with names. */
export function shownSteps(excerpt: Excerpt, arrangement: Arrangement): readonly DrawnStep[] {
  return excerpt.steps.map((_, i) => shownStep(excerpt, i, arrangement));
}

/**
 * Execution `i` as a named run. The kernel computes its relation to the previous execution, because
 * a file's claims are not trusted.
 */
function shownStep(excerpt: Excerpt, i: number, arrangement: Arrangement): DrawnStep {
  const step = excerpt.steps[i]!;
  return {
    run: unfold(step.execution, excerpt.model.rounds),
    name: nameOf(step, arrangement),
    relation: i === 0 ? undefined : linkTo(excerpt, i).relation,
  };
}

function nameOf(step: NumberedStep, arrangement: Arrangement): string {
  return (
    ownName(step) ?? (arrangement === 'strip' ? String(step.index) : `execution ${step.index}`)
  );
}

export function titleOf(step: NumberedStep): string {
  return shortName(step) ?? `execution ${step.index}`;
}

/** A note with the path through the lemmas to an execution, if that is too long for a title. */
export function longName({ name = '', index, isLabel }: NumberedStep): readonly string[] {
  return isLabel || name.length <= MAX_NAME_LENGTH
    ? []
    : [`execution ${index} is a step in ${name}`];
}

/** How execution `i` relates to the previous one, and which processes can distinguish them. */
export function linkTo(
  { model, steps }: Excerpt,
  i: number,
): Pick<DrawnLink, 'relation' | 'differ'> {
  const [before, step] = [steps[i - 1], steps[i]];
  const result = before && step && similarity(model, before.execution, step.execution);
  if (result?.kind !== 'compared') throw new Error('an excerpt has an execution that is not valid');
  if (step?.gap === 'connected')
    return { relation: { kind: 'connected', witness: undefined }, differ: [] };
  const witness = step?.witness ?? result.witnesses[0];
  if (step?.isClaimed) return { relation: { kind: 'similar', witness }, differ: [] };
  const isSimilar = witness !== undefined && result.witnesses.includes(witness);
  const differ = result.standings
    .filter((it) => it.faulty === undefined && !it.witness)
    .map((it) => it.process);
  return { relation: { kind: isSimilar ? 'similar' : 'different', witness }, differ };
}

/** Two executions of a model with their names, and how the second one relates to the first. */
export interface PicturedLink {
  readonly model: Model;
  readonly executions: readonly [Execution, Execution];
  readonly names: readonly [string, string];
  readonly relation: DrawnLink['relation'];
}

/** With more processes than this, a run has too many messages to describe. */
const MAX_DESCRIBED = 10;

/**
 * Both executions of a link as the page shows them, with the changes, the processes that notice
 * them, and the witness's view. If there are many processes or rounds, only the relevant ones are
 * drawn.
 */
export function linkPicture(
  { model, executions, names: titles, relation }: PicturedLink,
  options: PictureOptions = {},
): Picture {
  const { names = DEFAULT_NAMES } = options;
  const comparison = compare(model, ...executions);
  const reason = linkReason(comparison);
  const isGap = relation.kind === 'connected';
  // The process whose view is highlighted. It is pinned so that it is drawn even if n is large.
  const viewer = options.highlight ?? relation.witness;
  const pinned = viewer === undefined ? [] : [viewer];
  const diagrams = linkDiagrams({
    comparison,
    reason: options.marks === false || isGap ? undefined : reason,
    viewer,
    viewport: viewportOf(comparison, { ...defaultZoom(model), pinned }),
    messages: defaultMessages(model.n),
  });
  const silenced = options.messages === 'silenced' && diagrams.flatMap(silencedIn);
  const [first, second] = diagrams.map((it) =>
    withoutHidden(silenced ? sentBy(it, silenced) : it, options),
  );
  const { sign, witness } = symbolOf(namedRelation(relation, names));
  const title = `${titles[0]} ${sign}${witness} ${titles[1]}`;
  const sentences = [
    ...changeSentences(reason, names),
    // Without marks the link may be wrong, and who notices the change would give that away.
    ...(relation.kind === 'similar' && options.marks !== false
      ? propagationSentences(reason, names)
      : []),
    witnessSentence(comparison, relation, names),
  ];
  const caption = `${title}: ${sentences.join(' ')}`;
  const [one, two] = executions.map((execution) => description(execution, model, names));
  const cells = [
    { diagram: first!, name: titles[0], relation: undefined },
    { diagram: second!, name: titles[1], relation },
  ];
  return picture(title, `First: ${one} Second: ${two}`, cells, caption, options);
}

/** Why a link is valid or invalid, as a sentence. */
export function witnessSentence(
  comparison: Comparison,
  { kind, witness }: PicturedLink['relation'],
  names: Names = DEFAULT_NAMES,
): string {
  if (kind === 'connected') return 'A chain of similar executions connects the two.';
  if (kind === 'different')
    return `This is not a link, because ${whyInvalid(comparison, witness, names)}.`;
  return (
    whyWitnessIn(comparison, witness, names) ??
    `${processName(names, witness!)} has the same view in both.`
  );
}

function description(execution: Execution, { n, rounds }: Model, names: Names): string {
  return n > MAX_DESCRIBED
    ? `${executionSummary(execution, names)}.`
    : describe(unfold(execution, rounds), { names });
}

/** A derivation as the outline of its lemmas. */
export function lemmasOf(derivation: Derivation, names: Names = DEFAULT_NAMES): DrawnOutline {
  return {
    kind: 'outline',
    title: titleIn(derivation, names),
    length: length(derivation),
    parts: () => children(derivation).map((part) => lemmasOf(part, names)),
  };
}

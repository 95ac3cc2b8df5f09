import type { Claim } from '../../../kernel/chain/verdict.js';
import { type Model, modelFault } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { whyNoProof } from '../../../similarity/generate/provable.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { fixOf } from '../../../support/input/fix.js';
import { openInput } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';
import { capitalize } from '../../../support/text/capitalize.js';
import { linesIn } from '../../check/draft-lines.js';
import type { ProofError } from '../../lemmas/errors/explain.js';
import type { UnreadProof } from '../../lemmas/format/read.js';
import { readProof } from '../../lemmas/format/read.js';
import type { ReadProof } from '../../lemmas/format/result.js';
import { unusedLemma } from '../../lemmas/unused-lemma.js';
import { chainEvidence } from '../../verdict/evidence.js';
import { fileVerdict } from '../../verdict/file-verdict.js';
import { DEFAULT_GOAL, type Goal } from '../../verdict/goal.js';
import { type FinalVerdict, judge } from '../../verdict/judge.js';
import { FixBudget } from '../budget.js';
import { completionOutcome, secondEditOutcome } from '../offer.js';
import { LemmaDraft } from './draft.js';
import { formsHint } from './forms.js';
import { progressOf } from './progress.js';
import { bestLemmaEdit, type LemmaOffer, type PassingSize } from './search.js';

/** An edit may work by coincidence in a small model, so one that also works here is preferred. */
const GENERAL_MODEL: Model = { n: 6, f: 4, rounds: 4 };

/** With more processes, the search uses the general model if the proof fails there too. */
const MAX_SEARCHED = 12;

/** What the user asks of a proof, besides its model. */
interface LemmaRequest {
  /** What the kernel requires the proof to show. */
  readonly claim?: Claim | undefined;
  readonly goal?: Goal | undefined;
  /** The other models of a range, none of which the edit may harm. */
  readonly otherSizes?: readonly Model[];
}

/** Adds a fix to the error of a proof with lemmas, if a small edit gets the kernel further. */
export async function withLemmaFix(
  error: ProofError,
  read: ReadProof,
  model: Model,
  { claim, goal = DEFAULT_GOAL, otherSizes = [] }: LemmaRequest = {},
): Promise<ProofError> {
  const lines = linesIn(read.source);
  const { at } = error.diagnostic;
  if (lines === undefined || at === undefined || whyNoProof(model)) return error;
  const { reading } = read.source!;
  const budget = new FixBudget();
  const isScaledDown =
    model.n > MAX_SEARCHED &&
    model.rounds >= GENERAL_MODEL.rounds &&
    !(await proves(read, GENERAL_MODEL, budget));
  const models = isScaledDown ? ([GENERAL_MODEL] as const) : ([model, GENERAL_MODEL] as const);
  const passing = otherSizes.flatMap((size) => passingSize(read, size));
  const search = { models, claim, passing, hasCause: error.hasCause ?? false, reading, budget };
  const offer = await bestLemmaEdit(search, { lines, read }, at);
  if (offer === undefined) return error;
  const { edits, question, added } = offer.candidate;
  const isConfirmed = !isScaledDown || (await provesAfter(offer, model, budget));
  const size = offer.kind === 'complete-for-size' ? sizeText(models[0]) : undefined;
  const outcome = await outcomeOf(offer, { model, goal, reading }, size);
  const caveat = `(This was checked for n=${GENERAL_MODEL.n}, f=${GENERAL_MODEL.f}.)`;
  const hint = `${question} ${outcome}${isConfirmed ? '' : ` ${caveat}`}`;
  // "Has not been restored" is only the cause if a statement is missing.
  const explained = added ? error : (error.withoutCause ?? error);
  const fix = fixOf(lines, edits, reading.lineEnd);
  return { ...explained, diagnostic: { ...explained.diagnostic, hint, fix } };
}

/** How an edited proof is read and judged. */
interface Question {
  readonly model: Model;
  readonly goal: Goal;
  readonly reading: Reading;
}

/** Says what an edit achieves. @param size the only size for which that is known */
async function outcomeOf(offer: LemmaOffer, question: Question, size?: string): Promise<string> {
  if (offer.kind === 'progress') return offer.outcome;
  const verdict = await verdictOnCompleted(offer.result.lines, question);
  return offer.kind === 'one-more-edit'
    ? secondEditOutcome(verdict)
    : completionOutcome(verdict, size);
}

/** The verdict on a text whose theorem is known to lead from α^0 to α^n. */
async function verdictOnCompleted(
  lines: readonly string[],
  { model, goal, reading }: Question,
): Promise<FinalVerdict> {
  const input = await openInput(lines.join('\n'), reading.withoutNotes());
  const read = await readProof(input);
  if (read.kind === 'invalid' || unusedLemma(read)) return judge({ kind: 'rejected' }, goal);

  const ends = { start: allPropose(model.n, 0), end: allPropose(model.n, 1) };
  const evidence = chainEvidence({ model, ...ends, claim: 'bound' });
  return fileVerdict(evidence, input.reading, goal);
}

function sizeText({ n, f, rounds }: Model): string {
  return `n=${n}, f=${f}${rounds === f ? '' : `, rounds=${rounds}`}`;
}

/** Whether an edit by itself makes a proof show the bound in a model. */
async function provesAfter(offer: LemmaOffer, model: Model, budget: FixBudget): Promise<boolean> {
  if (offer.kind === 'progress' || offer.kind === 'one-more-edit') return false;
  return (await proves(offer.result.read as ReadProof, model, budget)) === true;
}

function passingSize(read: ReadProof, model: Model): readonly PassingSize[] {
  const claim = modelFault(model) ? undefined : progressOf(read, model, new FixBudget()).claim;
  return claim ? [{ model, claim }] : [];
}

/** Whether a proof shows the bound in a model. Undefined if that takes too long to check. */
function proves(proof: ReadProof, model: Model, budget: FixBudget): Promise<boolean | undefined> {
  return budget.within(0.5, async () => progressOf(proof, model, budget).claim === 'bound');
}

/** Adds the nearest forms of statement to a syntax error. This tries no fixes, so it is quick. */
export function withForms({ diagnostic, source }: UnreadProof): Diagnostic {
  const { code, at } = diagnostic;
  const lines = linesIn(source);
  if (!lines || !at || code !== 'format.syntax') return diagnostic;
  const draft = new LemmaDraft(lines);
  const row = draft.rowAt(at.line);
  // An error at the start of a line is about its indentation or its place.
  const hint = row && at.column > row.indent + 1 && formsHint(draft, row);
  if (!hint) return diagnostic;
  // The token that the parser expects may belong to another form than the intended one.
  const isAtToken = row.tokens.some(({ column }) => column === at.column);
  const message = isAtToken ? 'cannot parse this statement' : diagnostic.message;
  return { ...diagnostic, message, hint };
}

/**
 * Adds the nearest forms and a fix to the error of a text that cannot be read as a proof.
 * @param requested the model that the user has asked for, which may be too small to search in
 */
export async function withReadingFix(
  read: UnreadProof,
  requested?: Model,
  goal: Goal = DEFAULT_GOAL,
): Promise<Diagnostic> {
  const diagnostic = withForms(read);
  const lines = linesIn(read.source);
  const model = read.model ?? GENERAL_MODEL;
  if (!lines || !diagnostic.at || modelFault(model)) return diagnostic;
  const { reading } = read.source!;
  const searchedModel = model.n > MAX_SEARCHED ? GENERAL_MODEL : model;
  const search = {
    models: [searchedModel, GENERAL_MODEL],
    reading,
    budget: new FixBudget(),
  } as const;
  const offer = await bestLemmaEdit(search, { lines, read }, diagnostic.at);
  if (offer === undefined) return diagnostic;
  const { edits, question } = offer.candidate;
  const isConfirmed =
    offer.kind === 'complete' &&
    requested &&
    !modelFault(requested) &&
    (await provesAfter(offer, requested, search.budget));
  const checkedModel = isConfirmed ? requested : searchedModel;
  const outcome = await outcomeOf(
    offer,
    { model: requested && !modelFault(requested) ? requested : model, goal, reading },
    sizeText(checkedModel),
  );
  const advice = `${question} ${outcome}`;
  const hint =
    diagnostic === read.diagnostic ? advice : `${diagnostic.hint}. ${capitalize(advice)}`;
  return { ...diagnostic, hint, fix: fixOf(lines, edits, reading.lineEnd) };
}

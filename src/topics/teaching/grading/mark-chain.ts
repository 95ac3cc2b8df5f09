import { createHash } from 'node:crypto';
import { forcedValue } from '../../../kernel/chain/problem.js';
import { similarity } from '../../../kernel/chain/similarity.js';
import type { Accepted } from '../../../kernel/chain/verdict.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import { briefExecution, formatExecution } from '../../../model/notation/notation.js';
import { parseTyped } from '../../../model/notation/parse.js';
import { hasSameMessages, isSame } from '../../../model/notation/same-execution.js';
import type { ChainSink } from '../../../proof/check/chain-sink.js';
import type { RejectedChain } from '../../../proof/check/checked-chain.js';
import { readChain } from '../../../proof/check/library.js';
import type { FaultyChain } from '../../../proof/faults/faults.js';
import { codeOf } from '../../../proof/faults/faults.js';
import { plainNotation } from '../../../proof/read/markup.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { claimOf } from '../../../proof/requirements/requirements.js';
import { conclusion, NEEDS_STANDARD_VALIDITY } from '../../../report/chain/conclusion.js';
import { bytesOf } from '../../../support/input/bytes.js';
import { openInput } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';
import { count } from '../../../support/text/count.js';
import type { Attempt } from '../submissions/attempt.js';
import { MAX_TEXT_LENGTH } from '../submissions/sections.js';
import type { ChainTask } from './assignment.js';
import { chainFeedback } from './chain-feedback.js';
import { isOneEllipsis, mayFailByGuess } from './doubtful-chain.js';
import { type Marking, simpleMarking } from './grade.js';
import {
  type AnswerJudgement,
  type JudgedAnswer,
  judgeAnswer,
  judgeReversedAnswer,
} from './judge-answer.js';

/**
 * Grades a chain with the checker. `requirements` are the exercise's requirements, such as the
 * model and the endpoints. Unless parsing is strict, an unreadable chain gets the status `open`,
 * which leaves it for manual review.
 */
export async function markChain(
  attempt: Attempt,
  task: ChainTask,
  reading: Reading,
): Promise<Marking> {
  const { bytes, text } = attempt;
  const checked = await judgeAnswer(bytes, task.requirements, { reading, all: wantsAll(attempt) });
  return markJudged(checked, text, task, reading, async (model) =>
    creditedLinks(await stepsIn(text, model, reading), model, task.requirements),
  );
}

/**
 * Grades a chain as a proof of the bound that runs backwards. A required `from` is still its first
 * execution, and `to` its last. Returns undefined if it cannot be such a proof.
 */
export async function markReversedChain(
  attempt: Attempt,
  task: ChainTask,
  reading: Reading,
): Promise<Marking | undefined> {
  const { bytes, text } = attempt;
  const { requirements, isPartial = false } = task;
  if (requirements.claim !== 'bound') return undefined;
  const all = isPartial && wantsAll(attempt);
  const checked = await judgeReversedAnswer(bytes, requirements, { reading, all });
  if (checked === undefined) return undefined;
  let isEndKnown = true;
  const marking = await markJudged(checked, text, task, reading, async (model) => {
    const steps = await stepsIn(text, model, reading);
    const end = steps.at(-1)?.execution;
    if (end === undefined || new PackedExecution(model).load(end)) isEndKnown = false;
    else if (forcedValue(model, end) !== 0) return undefined;
    if (requirements.to && !(end && isSame(end, requirements.to, model.rounds))) return undefined;
    return creditedLinks(reversed(steps), model, { ...requirements, to: undefined });
  });
  // Without its last execution, the chain may be a proof or only the start of one.
  return marking.share && !isEndKnown ? { ...marking, status: 'open' } : marking;
}

/** Diagnosing every line of a long text that is not a chain would slow down grading. */
function wantsAll({ text, isAnswer }: Attempt): boolean {
  return isAnswer || text.length <= MAX_TEXT_LENGTH;
}

/** Counts the links of a faulty chain that earn credit, unless it solves a different task. */
type Credit = (model: Model) => Promise<ReturnType<typeof creditedLinks>>;

async function markJudged(
  checked: AnswerJudgement,
  text: string,
  task: ChainTask,
  reading: Reading,
  credit: Credit,
): Promise<Marking> {
  if (checked.status === 'standard-validity')
    return {
      ...simpleMarking('open', 'claim.end', `the chain ${NEEDS_STANDARD_VALIDITY}`),
      review: WHICH_VALIDITY,
    };
  if (checked.status === 'undecided')
    return simpleMarking('open', checked.diagnostic.code, checked.diagnostic.message);
  if (checked.status !== 'rejected') {
    const { links } = checked.verdict;
    if (links > 1 && checked.definitions && isOneEllipsis(text, checked.definitions))
      return simpleMarking('open', 'answer.unclear', RESTATES_QUESTION);
    return {
      status: 'right',
      faults: () => [],
      tally: { unit: 'links', right: links, of: links },
      proven: provenBy(checked.verdict, reading.first),
      content: contentHash(text),
      isResized: checked.isResized ?? false,
    };
  }
  return markFaulty(checked, text, task, reading, credit);
}

async function markFaulty(
  checked: RejectedChain & JudgedAnswer,
  text: string,
  { requirements, isPartial, mayLackMinimum }: ChainTask,
  reading: Reading,
  credit: Credit,
): Promise<Marking> {
  const { faulty, statements, isResized = false } = checked;
  const { model, right, links } = faulty;
  const codes = faulty.faults.map(codeOf);
  if (mayLackMinimum && codes.every((it) => it === 'claim.links'))
    return { ...tooShort(requirements), tally: { unit: 'links', right, of: links } };
  // Counting valid links says little about how far statements get.
  const needsJudgement = isPartial && (isResized || statements?.isOneChain === false);
  const isOpen =
    needsJudgement ||
    mayFailByGuess(faulty, reading.guesses) ||
    (!reading.isStrict && isUnreadable(faulty, text));
  const earned =
    isPartial && !isOpen && model && !codes.some((it) => OTHER_TASK.test(it))
      ? await credit(model)
      : undefined;
  return {
    status: isOpen ? 'open' : 'wrong',
    ...chainFeedback(checked, requirements),
    isResized,
    tally: { unit: 'links', right, of: links, ...earned },
    isIncomplete: codes.every((it) => INCOMPLETE.test(it)),
    share: earned && earned.right < earned.of ? earned.right / earned.of : 0,
    content: faulty.faults.some((it) => it.kind === 'unreadable') ? undefined : contentHash(text),
  };
}

/** What a valid chain proves. An exercise may ask for only part of the lower bound. */
function provenBy(chain: Accepted, first: number): readonly string[] {
  const { model, links, start, end } = chain;
  if (claimOf(model, start, end) === 'bound') return conclusion(chain, { first });
  const ends = `from ${briefExecution(start, first)} to ${briefExecution(end, first)}`;
  return [`a valid chain of ${count(links, 'link')} ${ends}.`];
}

const RESTATES_QUESTION =
  'the answer is true, but it is a single ellipsis over the built-in names, which only restates ' +
  'the question';

const WHICH_VALIDITY = {
  title: 'the chain needs standard validity, but the part names no problem',
  action: 'add "problem": "consensus" or "validity": "weak" to the part, and grade again',
};

const OTHER_TASK = /^claim\.(?:model|start)$/;
const INCOMPLETE = /^(?:claim\.(?:start|end|links|witness)|chain\.empty|format\.syntax)$/;

function tooShort({ links = 0 }: ChainRequirements): Marking {
  const message =
    `the chain is valid, but has fewer than ${count(links, 'link')}; grade with --edition 2 if ` +
    'the worksheet asks for that length, or with --edition 1 if it does not';
  return simpleMarking('open', 'claim.links', message);
}

/** A leftover question mark counts as unanswered, not as unreadable. */
function isUnreadable({ faults }: FaultyChain, text: string): boolean {
  const lines = text.split('\n');
  return faults.some((it) => {
    if (it.kind !== 'unreadable') return false;
    const { code, at } = it.diagnostic;
    return code.startsWith('format.') && !isUnfilled(lines[(at?.line ?? 0) - 1] ?? '');
  });
}

/**
 * True if a link still has the form's question mark and nothing unexpected. Any other text in the
 * line, even a comment, may be the answer.
 */
function isUnfilled(line: string): boolean {
  const plain = plainNotation(line).trim();
  const [, witness, rest = ''] = /^[>\s]*~p(\?|\d+)\s+(.*)$/i.exec(plain) ?? [];
  const isExecution = (first: number): boolean =>
    parseTyped(rest, 0, undefined, first).kind !== 'invalid';
  return rest === '?' || (witness === '?' && [0, 1].some(isExecution));
}

/** Undefined represents a line that is not an execution. */
type Step = { readonly execution: Execution; readonly witness: number | undefined } | undefined;

/** The executions of a chain, including those whose witness is not filled in. */
async function stepsIn(text: string, model: Model, reading: Reading): Promise<readonly Step[]> {
  const steps: Step[] = [];
  const sink: ChainSink = {
    model: () => undefined,
    // No process is the witness of an ellipsis.
    execution: (execution, witness, _, gap) =>
      void steps.push({ execution, witness: gap?.isEllipsis ? -1 : witness }),
    continueAfterError: () => steps.push(undefined) > 0,
  };
  await readChain(await openInput([bytesOf(text.replace(/p\?/gi, '  '))], reading), sink, model);
  return steps;
}

/** The same links in the opposite order. A witness belongs to the link before its execution. */
function reversed(steps: readonly Step[]): readonly Step[] {
  return steps
    .map((step, i) => step && { execution: step.execution, witness: steps[i + 1]?.witness })
    .reverse();
}

/** Hashes the executions and witnesses, ignoring layout. A JSON chain is hashed in full. */
function contentHash(text: string): string {
  const lines = text.replace(/[#%].*|>/g, '').split('\n');
  const plain = lines.map((it) => plainNotation(it).replace(/\s/g, '').replaceAll('≈', '~'));
  const chain = plain.filter((it) => /~|:=|^(?:\d|[,:-]?p\d)/.test(it));
  const content = (chain.length > 0 ? chain : plain).join('');
  return createHash('sha256').update(content).digest('base64');
}

/**
 * Counts the links that earn credit: valid links that reach a new execution between the required
 * endpoints. Returns undefined for a chain that solves a different task.
 */
function creditedLinks(steps: readonly Step[], model: Model, requirements: ChainRequirements) {
  const { executions, claim, links = 1, mostLinks = steps.length } = requirements;
  const { to = claim === 'bound' ? { inputs: Array(model.n).fill(1), crashes: [] } : undefined } =
    requirements;
  const hasExecution = (step: Step, wanted: Execution | undefined) =>
    step && wanted && isSame(step.execution, wanted, model.rounds);
  if (!executions && (steps.length > mostLinks + 1 || (to && !hasExecution(steps.at(-1), to))))
    return undefined;
  // With a problem, a proof may start where all inputs are 1, but then it cannot end there.
  if (claim === 'bound' && hasExecution(steps[0], to)) return undefined;
  const seen = new Set<string>();
  const right = steps.slice(1).filter((step, i) => {
    const before = steps[i];
    if (!before || !step) return false;
    seen.add(formatExecution(before.execution));
    const isCreditable = executions
      ? hasExecution(before, executions[i]) && hasExecution(step, executions[i + 1])
      : !seen.has(formatExecution(step.execution)) &&
        !hasSameMessages(before.execution, step.execution, model.rounds);
    const compared = similarity(model, before.execution, step.execution);
    const validWitnesses = compared.kind === 'compared' ? compared.witnesses : [];
    return (
      isCreditable &&
      validWitnesses.some((p) => p === (step.witness ?? (requirements.witnesses ? -1 : p)))
    );
  });
  return { right: right.length, of: Math.max(steps.length - 1, executions ? mostLinks : links) };
}

import { similarity } from '../../../kernel/chain/similarity.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { executionKey, isSame } from '../../../model/notation/same-execution.js';
import type { ChainSink } from '../../../proof/check/chain-sink.js';
import { readChain } from '../../../proof/check/library.js';
import { codeIn } from '../../../proof/fix/draft.js';
import { lookAhead } from '../../../proof/read/look-ahead.js';
import { plainNotation } from '../../../proof/read/markup/markup.js';
import { readSteps } from '../../../proof/read/read.js';
import type { StepConsumer } from '../../../proof/read/step.js';
import { claimOf } from '../../../proof/requirements/requirements.js';
import { bytesOf } from '../../../support/input/bytes.js';
import type { Position } from '../../../support/input/diagnostic.js';
import { editedLines } from '../../../support/input/fix.js';
import { type Input, openInput } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';
import { withPauses } from '../../../support/work.js';
import type { Attempt } from '../submissions/attempt.js';

/** One execution of an answer, together with the link that leads to it. */
export interface AnswerStep {
  /** Undefined for a line that is not an execution. */
  readonly execution: Execution | undefined;
  /** Whether the link from the previous execution is valid, with the witness that it names. */
  readonly isLinked: boolean;
  /** Set if the answer claims no link to it. */
  readonly startsPiece?: boolean;
  /** Set if it starts a piece, but may just lack the ~ that would make it a valid link. */
  readonly mayLackSign?: boolean;
}

/** Reads a faulty chain to its end, including the lines whose witness is not filled in. */
export async function answerSteps(
  { text, pause }: Pick<Attempt, 'text' | 'pause'>,
  model: Model,
  reading: Reading,
  needsWitnesses: boolean,
): Promise<readonly AnswerStep[]> {
  const steps: AnswerStep[] = [];
  const isValidLink = (execution: Execution, witness: number | undefined): boolean => {
    const before = steps.at(-1)?.execution;
    const compared = before && similarity(model, before, execution);
    if (compared?.kind !== 'compared') return false;
    return witness === undefined
      ? !needsWitnesses && compared.witnesses.length > 0
      : compared.witnesses.includes(witness);
  };
  const sink: ChainSink = {
    model: () => undefined,
    execution: (execution, witness, _, gap) =>
      void steps.push({ execution, isLinked: !gap?.isEllipsis && isValidLink(execution, witness) }),
    continueAfterError: () => steps.push({ execution: undefined, isLinked: false }) > 0,
  };
  const lines = text.replace(/p\?/gi, '  ').split(/\r\n?|\n/);
  const open = (edited: readonly string[]): Promise<Input> =>
    openInput(withPauses(bytesOf(edited.join('\n')), pause), reading.withoutNotes());
  const { starts: pieces, repeatsEnds } = await piecesIn(await open(lines), model, reading);
  const signs = [...pieces.values()].map((at) => ({ ...at, length: 0, text: '~ ' }));
  await readChain(await open(editedLines(lines, signs)), sink, model);
  const continuesChain = (i: number): boolean =>
    steps[i]?.isLinked === true &&
    !isSame(steps[i - 1]!.execution!, steps[i].execution!, model.rounds);
  const breaks = [...pieces.keys()];
  const isWrapped =
    breaks.length > 0 &&
    !repeatsEnds &&
    breaks.every(continuesChain) &&
    isOneChain(steps, breaks, model);
  return steps.map((step, i) => {
    const at = pieces.get(i);
    if (at === undefined) return step;
    const isAlone = !/[~≈]/.test(plainNotation(codeIn(lines[at.line - 1])));
    return {
      ...step,
      isLinked: false,
      startsPiece: true,
      mayLackSign: isWrapped || (isAlone && continuesChain(i)),
    };
  });
}

/**
 * Tells a chain without ~ at its line breaks from pieces, which share their ends. A long proof may
 * also visit an execution twice, but it starts and ends where a proof must.
 */
function isOneChain(
  steps: readonly AnswerStep[],
  breaks: readonly number[],
  model: Model,
): boolean {
  const indices = new Set([0, ...breaks.flatMap((i) => [i - 1, i]), steps.length - 1]);
  const ends = [...indices].flatMap((i) => steps[i]?.execution ?? []);
  if (new Set(ends.map((it) => executionKey(it, model.rounds))).size === ends.length) return true;
  const [first, last] = [ends[0]!, ends.at(-1)!];
  return claimOf(model, first, last) === 'bound' || claimOf(model, last, first) === 'bound';
}

interface AnswerPieces {
  /** The executions that do not continue the chain above them, by their indices. */
  readonly starts: ReadonlyMap<number, Position>;
  /** Whether some line continues the chain by repeating its last execution. */
  readonly repeatsEnds: boolean;
}

async function piecesIn(text: Input, model: Model, reading: Reading): Promise<AnswerPieces> {
  const starts = new Map<number, Position>();
  const { input, hasStatements } = await lookAhead(text, model);
  if (hasStatements || reading.isStrict) return { starts, repeatsEnds: false };
  let repeatsEnds = false;
  let index = 0;
  const consumer: StepConsumer = {
    labels: 'none',
    take(step) {
      if (step.kind === 'invalid' && step.startsPiece) starts.set(index, step.diagnostic.at!);
      if (step.kind === 'invalid' || step.sign !== '=') index++;
      else if (step.text?.term.sign === undefined) repeatsEnds = true;
      return true;
    },
  };
  await readSteps(input, { supplied: model, start: () => consumer });
  return { starts, repeatsEnds };
}

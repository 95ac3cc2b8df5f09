import { similarity } from '../../../kernel/chain/similarity.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import type { ChainSink } from '../../../proof/check/chain-sink.js';
import { readChain } from '../../../proof/check/library.js';
import { bytesOf } from '../../../support/input/bytes.js';
import { openInput } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';

/** One execution of an answer, together with the link that leads to it. */
export interface AnswerStep {
  /** Undefined for a line that is not an execution. */
  readonly execution: Execution | undefined;
  /** Whether the link from the previous execution is valid, with the witness that it names. */
  readonly isLinked: boolean;
}

/** Reads a faulty chain to its end, including the lines whose witness is not filled in. */
export async function answerSteps(
  text: string,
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
  await readChain(await openInput([bytesOf(text.replace(/p\?/gi, '  '))], reading), sink, model);
  return steps;
}

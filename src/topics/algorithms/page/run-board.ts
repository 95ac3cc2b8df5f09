import {
  type Board,
  handleName,
  handleOf,
  type MessageHandle,
  messageOf,
  type Tampering,
} from '../../../draw/board/board.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { isByzantine, withForgeriesDelivered } from '../../../model/failures/adversary.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { compare } from '../../../similarity/link/comparison.js';
import { shortened } from '../../../support/text/shortened.js';
import type { ShownRun } from './shown-run.js';

/** The maximum number of characters of a message on the board. */
const MAX_LABEL_LENGTH = 9;

/**
 * The interactive diagram (board) of an algorithm's run. The caller adds the handles, which are the
 * parts that the reader can tap.
 */
export function runBoard(model: Model, execution: Execution, shown: ShownRun): Board {
  const { diagram, decisions, sent } = shown;
  const arrows = new Map(diagram.arrows.map((it) => [handleName(messageOf(it)), it]));
  const texts = new Map(sent.map((it) => [handleName(handleOf(it)), it.text]));
  const faulty = faultyIn(execution);
  // Every message of a Byzantine process has a label, which serves as its handle.
  const tampering = (it: MessageHandle): Tampering | undefined => {
    if (!faulty.has(it.process)) return undefined;
    const [text, tampered] = [texts.get(handleName(it)), arrows.get(handleName(it))?.tampered];
    const label = text && tampered !== 'withheld' ? shortened(text, MAX_LABEL_LENGTH) : undefined;
    return { label, tampered };
  };
  const delivered = withForgeriesDelivered(execution);
  return {
    comparison: compare(model, delivered, delivered),
    marks: 'none',
    run: diagram,
    decisions,
    tampering: isByzantine(model) ? tampering : undefined,
  };
}

import {
  type Board,
  handleName,
  type MessageHandle,
  type Tampering,
} from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { NO_MESSAGE } from '../../lower-bound/chain/forgery-notation.js';
import { isByzantine, withForgeriesDelivered } from '../../lower-bound/failures/adversary.js';
import type { MessageSlot, SentMessage } from '../../lower-bound/failures/delivery.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { choiceAt } from './forgeries.js';
import { shortened } from './shortened.js';
import type { ShownRun } from './shown-run.js';

/** The maximum number of characters of a message on the board. */
const LONGEST_LABEL = 9;

/** The board of an algorithm's run, without handles. It marks what the run's trace marks. */
export function runBoard(model: Model, execution: Execution, shown: ShownRun): Board {
  const sent = new Map(shown.sent.map((it) => [handleName(handleOf(it)), it]));
  const faulty = faultyIn(execution);
  const tampering = isByzantine(model)
    ? (it: MessageHandle) =>
        faulty.has(it.process)
          ? tamperingOf(execution, shown, sent.get(handleName(it)) ?? slotOf(it))
          : undefined
    : undefined;
  const isOnPath = ({ process: from, to, round }: MessageHandle): boolean =>
    shown.trace[round]?.steps.some(
      ({ process, marks }) => process === to && marks?.receives.includes(from),
    ) ?? false;
  const delivered = withForgeriesDelivered(execution);
  return {
    comparison: compare(model, delivered, delivered),
    marks: 'none',
    decisions: shown.decisions,
    isSent: (it) => sent.has(handleName(it)) || tampering?.(it)?.tampered !== undefined,
    tampering,
    violation: shown.violation && { processes: shown.violation.processes, isOnPath },
  };
}

/** A forgery that equals the honest message does not count as one, if that message is known. */
function tamperingOf(execution: Execution, { honest }: ShownRun, message: SentMessage): Tampering {
  const { from, to, round, text } = message;
  const choice = choiceAt(execution, message);
  const label = text && choice !== NO_MESSAGE ? shortened(text, LONGEST_LABEL) : undefined;
  const isSame = honest && choice === (honest[round]?.[from]?.[to] ?? NO_MESSAGE);
  if (choice === undefined || isSame) return { label };
  return { label, tampered: choice === NO_MESSAGE ? 'withheld' : 'forged' };
}

export function handleOf({ from, to, round }: MessageSlot): MessageHandle {
  return { kind: 'message', process: from, to, round };
}

export function slotOf({ process, to, round }: MessageHandle): MessageSlot {
  return { from: process, to, round };
}

import type { Execution } from '../../kernel/model/execution.js';
import { crashRound, lossAt } from '../../model/failures/delivery.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { generatedComment } from './generated-comment.js';

/** The step that a comment is about. The first execution of a chain has none before it. */
interface CommentedStep {
  readonly before: Execution | undefined;
  readonly after: Execution;
  /** The number of the first process in the comment. */
  readonly first: number;
}

/**
 * Whether a comment has the generator's wording, but does not describe the link that leads to its
 * execution. That happens when a saved chain is edited, reversed or renumbered. A file may start in
 * the middle of a chain, so the first execution only has to show the result of each change.
 */
export function isStaleComment(comment: string, step: CommentedStep): boolean {
  if (generatedComment(comment) === undefined) {
    return false;
  }
  const changes = comment.trim().split(' · ').at(-1)?.split(', ') ?? [];
  return !changes.every((change) => isMade(change, step));
}

/** Whether a link makes one change. See `CHANGE` in `generated-comment.ts` for its forms. */
function isMade(change: string, { before, after, first }: CommentedStep): boolean {
  const [group = [], others = []] = (change.match(/p\d+(?:,p\d+)*/g) ?? []).map((processes) =>
    processes.split(',').map((process) => Number(process.slice(1)) - first),
  );
  // A change ends in a round or, for an input, in its value.
  const number = Number(/\d+$/.exec(change)?.[0]);
  const becomesTrue = (holds: (execution: Execution) => boolean): boolean =>
    holds(after) && (before === undefined || !holds(before));
  const crash = (execution: Execution, processes: readonly number[]): readonly boolean[] =>
    processes.map((process) => crashRound(execution, process) === number);

  if (change.includes('proposes')) {
    return becomesTrue(({ inputs }) => group.every((process) => inputs[process] === number));
  }
  if (change.includes('correct')) {
    return becomesTrue((execution) => group.every((process) => !faultyIn(execution).has(process)));
  }
  if (change.includes('crash')) {
    const [incoming, outgoing] = change.includes('no longer') ? [[], group] : [group, others];
    return becomesTrue(
      (execution) =>
        crash(execution, incoming).every(Boolean) && !crash(execution, outgoing).some(Boolean),
    );
  }

  const receivers = others.length > 0 ? others : [...after.inputs.keys()];
  const messages = group.flatMap((from) =>
    receivers.filter((to) => to !== from).map((to) => ({ from, to, round: number })),
  );
  const isLoss = !change.startsWith('restore');
  return becomesTrue((execution) =>
    messages.every((message) => (lossAt(execution, message) !== undefined) === isLoss),
  );
}

import { truncatedNotation } from '../../model/notation/notation.js';
import { plural } from '../../support/text/count.js';
import { visible } from '../../support/text/escape.js';
import { type Names, processName } from '../../support/text/names.js';
import type { NextStep, ProofGoal } from './next-step.js';

const MAX_GOALS = 5;
const MAX_INPUTS = 8;

/** Says where a chain stands and lists its innermost goals, as a few lines of plain text. */
export function describeNextStep(next: NextStep): readonly string[] {
  const { execution, written, at, first, goals } = next;
  const names = { first };

  const shown = goals.slice(-MAX_GOALS);
  const heading =
    shown.length < goals.length
      ? `Open goals (the innermost ${shown.length} of ${goals.length}):`
      : 'Open goals:';
  const tree = shown.map((goal, depth) => {
    const branch = depth === 0 ? '' : '└ ';
    const label = depth === shown.length - 1 ? 'next: ' : '';
    const instruction = describeAction(goal, names) + reasonOf(goal, names);
    return `${'  '.repeat(Math.max(1, depth))}${branch}${label}${instruction}`;
  });

  const name = written === undefined ? truncatedNotation(execution, names) : visible(written);
  const position = `${name} on line ${at.line}`;
  return [`Continue from ${position}. ${describeInputs(next, names)}`, heading, ...tree];
}

function describeInputs({ inputsLeft: processes, hasOwnEnd }: NextStep, names: Names): string {
  if (processes.length === 0) {
    return hasOwnEnd
      ? 'No inputs are left to change.'
      : 'No inputs are left to change, but the end must have no crashes.';
  }
  const listed = processes.slice(0, MAX_INPUTS).map((process) => processName(names, process));
  const rest = processes.length - listed.length;
  const list = listed.join(', ') + (rest > 0 ? ` and ${rest} more` : '');
  return `Still to change: the ${plural(processes.length, 'input')} of ${list}.`;
}

/** Words a goal as an instruction, such as "silence p3 from round 2 on". */
export function describeAction(goal: ProofGoal, names: Names): string {
  const process = processName(names, goal.process);
  switch (goal.kind) {
    case 'change-input':
      return `change ${process}'s input`;
    case 'silence':
      return `silence ${process} from round ${goal.round} on`;
    case 'restore':
      return `restore ${process}`;
    case 'remove':
    case 'deliver': {
      const receiver = processName(names, goal.receiver);
      return `${goal.kind} ${process}'s round-${goal.round} message to ${receiver}`;
    }
  }
}

function reasonOf(goal: ProofGoal, names: Names): string {
  const subject = processName(names, 'receiver' in goal ? goal.receiver : goal.process);
  switch (goal.reason) {
    case 'input-left':
    case 'one-at-a-time':
      // The goals above and below these already explain them.
      return '';
    case 'nobody-hears':
      return `, which is safe because no other process hears from ${subject} now`;
    case 'would-reveal-input':
      return ', or the others would see its input change';
    case 'would-tell':
      return ', or it would tell the others about that message';
    case 'input-changed':
      return ' to a correct process, because its input has changed';
    case 'frees-crash':
      return ' to a correct process, because its crash is not needed now';
    case 'last-round':
      return `, which is safe because ${subject} has no round left to tell anyone`;
    case 'receiver-silent':
      return `, which is safe because no correct process hears from ${subject} afterwards`;
    case 'unnoticed':
      return ', which is safe because a correct process will not notice';
  }
}

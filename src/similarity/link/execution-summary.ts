import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { formatNamed, quotedNamed } from '../../model/notation/notation.js';
import { plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, valueName } from '../../support/text/names.js';

/** Maximum number of processes, and of characters, at which the notation is readable. */
const [MAX_PROCESSES, MAX_CHARACTERS] = [24, 96];

/** A one-line summary of an execution: its notation if that is short, and prose otherwise. */
export function executionSummary(execution: Execution, names: Names): string {
  return (
    shortNotation(execution, names) ?? `${inputText(execution, names)}; ${failureText(execution)}`
  );
}

/** What a title calls an execution. Process names would make its notation unreadable. */
export function executionTitle(execution: Execution, names: Names): string {
  if (names.processes === undefined) return quotedNamed(execution, names);
  return `the execution (${executionSummary(execution, names)})`;
}

/** The notation of an execution, unless it is too long to read or the processes have names. */
export function shortNotation(execution: Execution, names: Names): string | undefined {
  if (names.processes || execution.inputs.length > MAX_PROCESSES) return undefined;
  const notation = formatNamed(execution, names);
  return notation.length <= MAX_CHARACTERS ? notation : undefined;
}

/** Lists the processes that have each input, except for the smallest input. */
function inputText({ inputs }: Execution, names: Names): string {
  const values = [...new Set(inputs)].sort((a, b) => b - a);
  const smallest = valueName(names, values.pop()!);
  if (values.length === 0) return `all inputs are ${smallest}`;
  const groups = values.map((value) => {
    const processes = inputs.flatMap((input, p) => (input === value ? [p] : []));
    return `input ${valueName(names, value)} for ${processNames(processes, names)}`;
  });
  return `${groups.join(', ')}, ${smallest} for the others`;
}

function failureText(execution: Execution): string {
  const { inputs, omissions = [] } = execution;
  const count = faultyIn(execution).size;
  const lost = omissions.reduce((sum, { peers }) => sum + peers.length, 0);
  if (count === 0)
    return lost === 0
      ? 'no process crashes'
      : `${lost} ${plural(lost, 'message is', 'messages are')} lost`;
  const verb =
    omissions.length === 0
      ? plural(count, 'crashes', 'crash')
      : plural(count, 'is faulty', 'are faulty');
  return `${count} of ${inputs.length} ${verb}`;
}

import type { Board } from '../../draw/board/board.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { DEFAULT_REQUIREMENTS, suppliedModel } from '../../proof/requirements/requirements.js';
import { stepShownFor } from '../../proof/statements/examples.js';
import { readStatements } from '../../proof/statements/read-statements.js';
import { statementLines } from '../../report/chain/statements.js';
import { compare } from '../../similarity/link/comparison.js';
import type { Position } from '../../support/input/diagnostic.js';
import { openInput } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import type { ChainOptions } from '../editable-text.js';

/** The editor waits for this work, so it gives up after this many milliseconds. */
const MAX_TIME = 1000;

export interface ShownInstance {
  readonly board: Board;
  readonly fact: readonly [name: string, value: string];
  /** The values that the statement's variables take. */
  readonly words: string | undefined;
}

/** A step of the statement at a position. If that has variables, it is the false instance. */
export async function instanceAt(
  source: string,
  options: ChainOptions,
  at: Position,
): Promise<ShownInstance | undefined> {
  const { requirements = DEFAULT_REQUIREMENTS } = options;
  const input = await openInput(source, new Reading(false, options.first));
  const { text } = await readStatements(input, suppliedModel({ requirements }));
  if (text.kind === 'invalid') return undefined;
  const work = stepShownFor(text, input.reading, at);
  let result = work.next();
  for (const end = performance.now() + MAX_TIME; !result.done; result = work.next())
    if (performance.now() > end) return undefined;
  const { model, first } = text.definitions;
  const { ends = [], line, values } = result.value ?? {};
  const [before, after = before] = ends;
  if (!before || ends.some((it) => executionFault(model, it.execution))) return undefined;
  const comparison = compare(model, before.execution, after!.execution);
  const decisions = before.execution.inputs.map(() => '?');
  const { relation, witness } = after!;
  const holds = comparison.witnesses.some((it) => it === (witness ?? it));
  const link = `${holds ? '~' : '≁'}${witness === undefined ? '' : `p${witness + first}`}`;
  const sign = relation === 'link' ? link : relation === 'false equation' ? '≠' : '≈';
  const names = ends.map((it) => it.names[0] ?? '…').join(` ${sign} `);
  return {
    board: { comparison, names: { first }, viewer: witness, marks: 'step', decisions },
    fact: [`Line ${line}`, names],
    words: values && statementLines(values)[0],
  };
}

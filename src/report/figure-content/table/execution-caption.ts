import type { Execution, Model } from '../../../kernel/index.js';
import { compare } from '../../../similarity/link/comparison.js';
import { processNames } from '../../../support/text/list.js';
import { DEFAULT_NAMES, processName, valueName } from '../../../support/text/names.js';
import { executionClause } from '../execution-clause.js';
import { hides } from '../hidden-parts.js';
import { failingIn } from './drawn-senders.js';
import { drawsAllMessages, type TableOptions } from './planned-row.js';

/** More failures or rounds than this are easier to read from the diagram. */
const MAX_DESCRIBED = 3;

/** What the highlighted process receives, or else what fails. Undefined unless it is drawn. */
export function executionCaption(
  model: Model,
  execution: Execution,
  options: TableOptions,
): string | undefined {
  const { names = DEFAULT_NAMES, highlight, labels, values } = options;
  const isHidden = hides(options, 'descriptions') || labels === false || values === false;
  if (isHidden || !drawsAllMessages(model, options)) return undefined;
  const {
    first: { pattern },
    processes,
  } = compare(model, execution, execution);
  if (highlight === undefined) {
    const failures = failingIn(execution).length;
    const isDrawn = execution.crashes.every(({ reaches, round }) =>
      reaches.every((to) => pattern.computes(to, round)),
    );
    if (failures === 0 || failures > MAX_DESCRIBED || !isDrawn) return undefined;
    return `${executionClause(execution, { names, values: false })}.`;
  }
  if (model.rounds > MAX_DESCRIBED) return undefined;
  const others = processes.filter((it) => it !== highlight);
  const rounds = Array.from({ length: model.rounds }, (_, i) => i + 1).filter((round) =>
    pattern.computes(highlight, round),
  );
  const sentences = rounds.map((round) => {
    const heard = others.filter((it) => pattern.hears(highlight, it, round));
    const missed = others.filter((it) => !heard.includes(it));
    if (heard.length === 0) return ` In round ${round}, it hears from nobody.`;
    const exception = missed.length > 0 ? `, but not from ${processNames(missed, names)}` : '';
    return ` In round ${round}, it hears from ${processNames(heard, names)}${exception}.`;
  });
  const input = valueName(names, execution.inputs[highlight]!);
  return `${processName(names, highlight)} has input ${input}.${sentences.join('')}`;
}

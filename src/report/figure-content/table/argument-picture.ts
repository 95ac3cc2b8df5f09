import type { ProofTable } from '../../../draw/table/chain-table.js';
import type { Model } from '../../../kernel/index.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import { contradictionAt } from '../../../proof/levels/level-words.js';
import { noCrashLeft, processesNeeded } from '../../../proof/levels/move-words.js';
import { count, plural } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { ArgumentRows } from './argument-rows.js';
import { type ProofTableOptions, proofTable } from './proof-table.js';

/** The argument behind the textbook chain for consensus with crashes, with at least one round. */
export function argumentPicture(whole: ProofLevel, options: ProofTableOptions): ProofTable {
  const { model } = whole.chain;
  const { n, f, rounds } = model;
  const { names = DEFAULT_NAMES, decisions = true, values = true } = options;
  const [zero, one] = contradictionAt(whole, names)!;
  const needed = rounds === f ? `f+1=${f + 1} rounds` : `more than ${count(rounds, 'round')}`;
  const crashes = count(f, 'crash', 'crashes');
  const plan =
    `Suppose that ${count(rounds, 'round')} ${plural(rounds, 'is', 'are')} enough. ` +
    'Each box is an execution. A process decides from its view: its input and the messages that ' +
    'it receives. A link (∼) names a witness, which never crashes and has the same view on both ' +
    'sides, so by agreement both executions decide the same value. A ≈ is a chain of several ' +
    `links. We change every input from ${zero} to ${one}, and first silence whoever would report ` +
    'a change.';
  const contradiction =
    `Contradiction: α^0 decides ${zero} by validity, so along the chain α^${n} decides ${zero} ` +
    `too. But validity requires ${one}.`;
  return proofTable(
    {
      kind: 'argument',
      model,
      title: `Why consensus with ${crashes} needs ${needed}`,
      claim: `Consensus among n=${n} processes with up to f=${crashes} needs ${needed}.`,
      lead: [plan],
      rows: new ArgumentRows(whole, options).rows,
      contradiction: decisions && values ? contradiction : undefined,
      caption: limitText(model),
    },
    options,
  );
}

/** With three or more rounds, the link with all crashes has already given the reasons. */
function limitText(model: Model): string {
  const reason = 'Each further round lets one more receiver tell the others, so it must crash too.';
  return [...(model.rounds < 3 ? [processesNeeded(model), reason] : []), noCrashLeft(model)].join(
    ' ',
  );
}

import { symbolOf } from '../../draw/model/picture.js';
import type { Ring } from '../../draw/model/ring.js';
import { formatExecution } from '../../model/notation/notation.js';
import { writtenModel } from '../../model/variant.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import type { Facts } from '../answer.js';
import { relationTo } from './chain-links.js';
import { MAX_NAME_LENGTH } from './step-titles.js';
import { shownRows, witnessOfRun } from './table/levels-picture.js';

/* What a figure shows, whatever its layout, wording and format. */

/** Each execution with its sign and its label, as a line of a chain. */
export function excerptFacts(
  excerpt: Excerpt,
  { ends }: { readonly ends?: true | undefined },
): Facts {
  const { model, steps, forced, hasLabels } = excerpt;
  const executions = (ends ? [steps[0]!, steps.at(-1)!] : steps).map(({ execution, name }, i) => {
    const symbol = i > 0 && !ends && symbolOf(relationTo(excerpt, i));
    const label = hasLabels && name && name.length <= MAX_NAME_LENGTH ? ` # ${name}` : '';
    return (symbol ? `${symbol.sign}${symbol.witness} ` : '') + formatExecution(execution) + label;
  });
  return { model: writtenModel(model), executions, decision: forced?.value ?? null };
}

/** The rows of the levels down to a link, with each execution as a line of a chain. */
export function levelRowFacts(link: ProofLevel): readonly (readonly string[])[] {
  return shownRows(link).map(({ runs, shown }) => {
    const witnesses = runs.map(witnessOfRun);
    const signs = ['', ...witnesses.map((it) => (it === undefined ? '≈ ' : `~p${it} `))];
    return shown.map((execution, i) => signs[i] + formatExecution(execution));
  });
}

export function ringFacts({ nodes, windows }: Ring, isValid: boolean): Facts {
  return {
    verdict: isValid ? 'accepted' : 'rejected',
    doubles: nodes.map(({ name, value, hears }) => ({ name, value, hears })),
    windows: windows.map((it) => it.members),
  };
}

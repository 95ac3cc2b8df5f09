import { briefExecution } from '../../../src/model/notation/notation.js';
import { diagnosisOf } from '../../../src/proof/advice/diagnosis.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import type { ChainCheckOptions } from '../../../src/proof/check/options.js';

/**
 * The status of a chain file, followed by its ends, the lines of its gaps, or its diagnostics. A
 * text without a model line has n=3 and f=1.
 */
export async function outcomeOf(
  text: string,
  options: Partial<ChainCheckOptions> = {},
): Promise<string> {
  const checked = await checkChain(withModel(text), {
    requirements: {},
    gaps: 'check',
    ...options,
  });
  switch (checked.status) {
    case 'rejected': {
      const diagnostics = (await diagnosisOf(checked)).diagnostics;
      const texts = diagnostics.map((it) => `${it.code} on line ${it.at?.line}: ${it.message}`);
      return `rejected ${texts.join('; ')}`;
    }
    case 'undecided':
      return `undecided ${checked.diagnostic.code}: ${checked.diagnostic.message}`;
    case 'sketch': {
      const lines = new Set(checked.gaps.map((it) => it.at.line));
      return `sketch with gaps on lines ${[...lines].sort()}`;
    }
    default: {
      const ends = [checked.kernelVerdict.start, checked.kernelVerdict.end];
      const [start, end] = ends.map((it) => briefExecution(it, checked.first));
      return `${checked.status} from ${start} to ${end}`;
    }
  }
}

/** The number of instances of each statement, or the outcome if the file is rejected. */
export async function instancesIn(text: string): Promise<readonly number[] | string> {
  const { status, statements } = await checkChain(withModel(text), {
    requirements: {},
    gaps: 'decide',
  });
  return status === 'rejected' || !statements
    ? outcomeOf(text)
    : statements.values().map((it) => it.instances);
}

function withModel(text: string): string {
  return text.startsWith('n=') ? text : `n=3 f=1\n${text}`;
}

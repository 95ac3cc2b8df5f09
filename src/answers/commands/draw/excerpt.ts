import { renumbered } from '../../../input/diagnostic.js';
import type { Chain } from '../../../lower-bound/chain/chain.js';
import { length } from '../../../lower-bound/chain/derivation.js';
import { type Excerpt, excerpt } from '../../../lower-bound/chain/excerpt.js';
import { readExcerpt } from '../../../lower-bound/chain/format/read-excerpt.js';
import { renameProcesses } from '../../../present/pictures/naming.js';
import { assertChainDrawable, MOST_EXECUTIONS, tooManyExecutions } from '../../drawable.js';
import type { InputFile } from '../../input.js';
import { Refusal, usageError } from '../../refusal.js';

/**
 * The executions `from` to `to` of a generated chain.
 * @throws Refusal if one picture cannot show them
 */
export function generatedExcerpt(chain: Chain, from: bigint, to: bigint): Excerpt {
  const last = length(chain.derivation);
  if (to > last) throw beyondEnd(to, last);
  assertChainDrawable(chain.model, Number(to - from) + 1);
  return excerpt(chain, from, to);
}

/**
 * The executions `from` to `to` of a chain in a file, to its end where `to` is left out.
 * @throws Refusal if the file does not have them, or if one picture cannot show them
 */
export async function fileExcerpt(
  { name, input }: InputFile,
  from: bigint,
  to: bigint | undefined,
): Promise<Excerpt> {
  const read = await readExcerpt(input, from, to, MOST_EXECUTIONS);
  switch (read.kind) {
    case 'invalid':
      throw new Refusal(renumbered(input.reading.first, read.diagnostic), name);
    case 'too-long':
      throw tooManyExecutions();
    case 'beyond-end':
      throw beyondEnd(to ?? from, read.last);
    case 'excerpt':
      assertChainDrawable(read.excerpt.model, read.excerpt.steps.length);
      return {
        ...read.excerpt,
        steps: read.excerpt.steps.map((it) => ({
          ...it,
          name: givenName(it.name, input.reading.first),
        })),
      };
  }
}

/** A name as a picture keeps it, with processes counted from 0; its writer counts from `first`. */
export function givenName(name: string | undefined, first = 0): string | undefined {
  return renameProcesses(name?.trim() ?? '', { first: -first }) || undefined;
}

function beyondEnd(asked: bigint, last: bigint): Refusal {
  return usageError(
    `there is no execution ${asked}, nor a link to it: this chain ends with execution ${last}`,
  );
}

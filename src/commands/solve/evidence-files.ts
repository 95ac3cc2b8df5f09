import { formatWindows } from '../../lower-bound/byzantine/format.js';
import { length } from '../../lower-bound/chain/derivation.js';
import { excerpt } from '../../lower-bound/chain/excerpt.js';
import type { Impossibility } from '../../refute/solve/evidence.js';
import type { RoundBounds } from '../../refute/solve/solve.js';
import type { Answer, Content } from '../../report/answer.js';
import { chainPicture, lemmasOf, MAX_STRIP_LINKS } from '../../report/pictures/chain-picture.js';
import type { Drawable, PictureFormat } from '../../report/pictures/render.js';
import { visible } from '../../text/escape.js';
import { runToEnd } from '../../work.js';
import { ringOf } from '../byzantine.js';
import { chainText } from '../chain/chain-text.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import type { Reply } from '../framework/declaration.js';

/**
 * Where `solve` writes the evidence for its answer: a chain or proof for the lower bound, and an
 * algorithm for the upper bound.
 */
export interface EvidenceFiles {
  readonly chain?: string | undefined;
  /** The file for the figure. */
  readonly output?: string | undefined;
  readonly format?: PictureFormat | undefined;
  readonly json?: true | undefined;
  readonly algorithm?: string | undefined;
}

/** @throws CommandError before the search if a file could not be written after it */
export async function assertWritable({ files }: Context, given: EvidenceFiles): Promise<void> {
  const paths = [given.chain, given.output, given.algorithm].flatMap((path) => path ?? []);
  if (paths.includes('-') || new Set(paths).size < paths.length)
    throw usageError('--chain, --algorithm and -o each need a file of their own');
  if (given.format !== undefined && given.output === undefined)
    throw usageError('--format requires -o', 'name the file for the figure');
  for (const path of paths) await files.assertWritable(path);
}

/** Attaches the requested files to an answer, and mentions those for which there is no content. */
export async function withEvidence(
  context: Context,
  answer: Answer,
  { impossible, possible }: RoundBounds,
  { chain, output: figure, format, algorithm, json }: EvidenceFiles,
): Promise<Reply> {
  const files = [
    [chain, 'chain', impossible && (() => ({ document: textOf(impossible) }))],
    [figure, 'chain', impossible && (() => ({ picture: () => pictureOf(impossible) }))],
    [algorithm, 'algorithm', possible && (() => ({ document: possible.module }))],
  ] as const;
  let attachment: Reply | undefined;
  for (const [output, what, content] of files) {
    if (output === undefined) continue;
    if (content)
      attachment = {
        outcome: 'holds',
        ...content(),
        form: { output, format: output === figure ? format : 'text' },
        ...(attachment && { attachment }),
      };
    else await context.note(`note: no ${what} was found, so ${visible(output)} was not written\n`);
  }
  return { ...answer, form: { json, format: 'text' }, ...(attachment && { attachment }) };
}

function textOf(impossible: Impossibility): Content {
  if (impossible.by === 'windows') return formatWindows(impossible.proof);
  if (impossible.by === 'proof') return impossible.text;
  return chainText(impossible.chain, { format: 'chain' });
}

function pictureOf(impossible: Impossibility): Drawable {
  if (impossible.by === 'windows') return ringOf({ proof: impossible.proof, fault: undefined });
  const { chain } = impossible;
  const links = length(chain.derivation);
  if (links > MAX_STRIP_LINKS) return lemmasOf(chain.derivation);
  return runToEnd(chainPicture(excerpt(chain, 0n, links), 'strip'));
}

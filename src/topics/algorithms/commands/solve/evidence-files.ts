import { ringOf } from '../../../../commands/byzantine.js';
import { chainText } from '../../../../commands/chain/chain-text.js';
import { usageError } from '../../../../commands/framework/command-error.js';
import type { Reply } from '../../../../commands/framework/declare/declaration.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { type FigureNameOptions, figureNames } from '../../../../commands/options/figure-names.js';
import { highlightedProcess } from '../../../../commands/options/highlight.js';
import type { ExecutionStyle, PictureSize } from '../../../../commands/options/picture.js';
import { formatOf } from '../../../../commands/options/specs/output.js';
import { proofAsJson } from '../../../../commands/proof/proof-json.js';
import type { Drawable } from '../../../../draw/output/drawable.js';
import type { PictureFormat } from '../../../../draw/output/formats.js';
import { namesFor } from '../../../../model/problem/describe.js';
import { namedWindows } from '../../../../proof/byzantine/construction.js';
import { formatWindows } from '../../../../proof/byzantine/format.js';
import { MAX_STRIP_LINKS } from '../../../../proof/levels/row-cuts.js';
import type { Answer, Content } from '../../../../report/answer.js';
import { composeExcerpt } from '../../../../report/figure-content/compose-excerpt.js';
import { lemmasOf } from '../../../../report/figure-content/lemma-outline.js';
import { length } from '../../../../similarity/chain/derivation.js';
import { excerpt } from '../../../../similarity/chain/excerpt.js';
import { inNames } from '../../../../similarity/chain/name.js';
import { visible } from '../../../../support/text/escape.js';
import { DEFAULT_NAMES } from '../../../../support/text/names.js';
import { runToEnd } from '../../../../support/work.js';
import type { Impossibility } from '../../analyses/solve/evidence.js';
import type { RoundBounds } from '../../analyses/solve/solve.js';
import { algorithmModule } from './algorithm-source.js';

/**
 * Where `solve` writes the evidence for its answer: a chain or proof for the lower bound, and an
 * algorithm for the upper bound.
 */
export interface EvidenceFiles extends PictureSize, ExecutionStyle, FigureNameOptions {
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
  if (paths.includes('-'))
    throw usageError('--chain, --algorithm and -o each need a file of their own');
  if (given.format !== undefined && given.output === undefined)
    throw usageError('--format requires -o', 'name the file for the figure');
  if (/\.py$/i.test(given.algorithm ?? ''))
    throw usageError('--algorithm writes JavaScript, not Python', 'use a name such as upper.mjs');
  for (const path of paths) await files.assertWritable(path);
}

/** Attaches the requested files to an answer, and mentions those for which there is no content. */
export async function withEvidence(
  context: Context,
  answer: Answer,
  { impossible, possible }: RoundBounds,
  options: EvidenceFiles,
): Promise<Reply> {
  const { chain, output: figure, algorithm, json } = options;
  const text = chain && impossible && (await textOf(context, impossible, chain, options.first));
  const files = [
    [chain, 'chain', text && { document: text }],
    [figure, 'chain', figure && impossible && figureOf(impossible, options)],
    [algorithm, 'algorithm', algorithm && possible && { document: algorithmModule(possible) }],
  ] as const;
  let attachment: Reply | undefined;
  for (const [output, what, content] of files) {
    if (output === undefined) continue;
    if (content)
      attachment = {
        outcome: 'holds',
        form: { output, format: 'text' },
        ...content,
        ...(attachment && { attachment }),
      };
    else await context.note(`note: no ${what} was found, so ${visible(output)} was not written\n`);
  }
  return { ...answer, form: { json, format: 'text' }, ...(attachment && { attachment }) };
}

async function textOf(
  { note }: Context,
  impossible: Impossibility,
  output: string,
  first: number | undefined,
): Promise<Content> {
  const format = formatOf(['chain', 'json', 'ndjson'], { output });
  if (impossible.by === 'chain') return chainText(impossible.chain, { format, first });
  if (impossible.by === 'proof' && format === 'json')
    return proofAsJson(impossible.text, impossible.model);
  const what = impossible.by === 'proof' ? 'a proof with lemmas' : 'the proof for n ≤ 3f';
  if (format !== 'chain')
    await note(`note: ${what} has no ${format.toUpperCase()} format, so it is written as text\n`);
  return impossible.by === 'proof'
    ? impossible.text
    : formatWindows(namedWindows(impossible.proof, first));
}

function figureOf(
  impossible: Impossibility,
  { json: _, ...options }: EvidenceFiles,
): Pick<Reply, 'drawable' | 'form'> {
  return { drawable: () => pictureOf(impossible, options), form: options };
}

function pictureOf(impossible: Impossibility, options: EvidenceFiles): Drawable {
  if (impossible.by === 'windows')
    return ringOf({ proof: impossible.proof, fault: undefined }, undefined, figureNames(options));
  const { chain } = impossible;
  const names = namesFor(chain.model, figureNames(options) ?? DEFAULT_NAMES);
  const links = length(chain.derivation);
  if (links > MAX_STRIP_LINKS) return lemmasOf(chain.derivation, names);
  const highlight = highlightedProcess(options, chain.model.n);
  return runToEnd(
    composeExcerpt(excerpt(inNames(chain, names), 0n, links), 'strip', {
      ...options,
      highlight,
      names,
    }),
  );
}

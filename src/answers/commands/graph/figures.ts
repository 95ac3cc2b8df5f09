import type { Model } from '../../../kernel/model/model.js';
import { isBinaryCrashModel } from '../../../lower-bound/chain/variant.js';
import {
  canBeRenamed,
  estimate,
  MOST_RENAMED,
  type Survey,
  sizesOf,
  survey,
} from '../../../lower-bound/similarity-graph/survey.js';
import type { Answer } from '../../../present/answer.js';
import { graphJson, sizesJson } from '../../../present/similarity-graph/json.js';
import { graphText, sizesText } from '../../../present/similarity-graph/text.js';
import type { Style } from '../../../present/style.js';
import { grouped } from '../../../words/grouped.js';
import { LimitReached } from '../../../work.js';
import type { Context } from '../../context.js';
import { modelArguments } from '../../options/model.js';
import { performWithin } from '../../perform.js';
import { usageError } from '../../refusal.js';
import { type GraphOptions, limitOf } from './options.js';

/** The figures of a similarity graph; beyond the limit only those that need no search. */
export async function figures(
  context: Context,
  model: Model,
  options: GraphOptions,
): Promise<Answer> {
  const { eccentricity = false } = options;
  const limit = limitOf(options);
  const isRenamed = isRenamedIn(model, options);
  await announceSize(context, model, isRenamed);
  const search = survey(model, { isRenamed, eccentricity, limit });
  const found = await performWithin(context, { doing: 'searching' }, search);
  if (!(found instanceof LimitReached))
    return {
      outcome: 'holds',
      text: ({ style }) => textOf(found, style),
      documents: { json: () => graphJson(found) },
    };
  const sizes = sizesOf(model);
  return {
    outcome: 'incomplete',
    text: () => sizesText(sizes),
    documents: { json: () => sizesJson(model, sizes) },
  };
}

/** Whether executions that are renamings of each other are searched once. */
function isRenamedIn(model: Model, { symmetry }: GraphOptions): boolean {
  const isPossible = canBeRenamed(model);
  if (symmetry !== true || isPossible) return symmetry ?? isPossible;
  throw usageError(
    isBinaryCrashModel(model)
      ? `--symmetry: more than ${MOST_RENAMED} processes have too many renamings`
      : '--symmetry is for crashes and the inputs 0 and 1',
  );
}

/** Says how much memory a long search takes. */
async function announceSize(context: Context, model: Model, isRenamed: boolean): Promise<void> {
  const { states, bytes } = estimate(model, isRenamed);
  if (states < 200_000 || !(states <= Number.MAX_SAFE_INTEGER)) return;
  const size = bytes < 1e9 ? `${Math.ceil(bytes / 1e6)} MB` : `${(bytes / 1e9).toPrecision(2)} GB`;
  await context.note(`about ${grouped(Math.ceil(states))} states, about ${size} of memory\n`);
}

/** The figures; where consensus can be solved, also how to get the algorithm. */
function textOf(found: Survey, style: Style): string {
  const text = graphText(found, style);
  if (found.shortest !== undefined) return text;
  const command = `sameview graph ${modelArguments(found.model)} --export algorithm`;
  return `${text}"${command}" writes that algorithm.\n`;
}

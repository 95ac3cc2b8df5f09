import { excerptFacts } from '../../../report/figure-content/facts.js';
import { detourFrames, detourTable } from '../../../report/figure-content/table/detour-table.js';
import { firstDetourMessage } from '../../../similarity/generate/detour.js';
import type { Context } from '../../framework/host/context.js';
import { perform } from '../../framework/host/perform.js';
import { blankIndicesIn } from '../places.js';
import type { DrawRequest } from '../request.js';
import type { Composition } from '../stages.js';
import { styleFor } from '../style.js';
import type { ListSubject } from '../subjects/subject.js';

/**
 * Composes the first detour of the textbook chain.
 * @throws CommandError if a blank is not one of its frames, or the highlight is no process
 */
export async function composeDetour(
  context: Context,
  subject: ListSubject,
  request: DrawRequest,
): Promise<Composition> {
  const { excerpt, model, first } = subject;
  const frames = detourFrames(excerpt);

  const blankIndices = request.blanks && blankIndicesIn(frames, request.blanks, first);
  const options = { ...styleFor(subject, request), blankIndices };
  const work = detourTable(frames, firstDetourMessage(model), options);
  const task = { doing: 'drawn', unit: 'executions', total: frames.steps.length };
  return {
    drawable: await perform(context, task, work),
    facts: () => excerptFacts(frames, {}),
  };
}

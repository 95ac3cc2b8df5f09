import { explorerPage } from '../../../explorer/html.js';
import { generatedChainSubject } from '../../../explorer/subject/generated-chain.js';
import type { Context } from '../../context.js';
import { assertBuilt } from '../../options/chain.js';
import { logOptionIn } from '../../options/log.js';
import type { OrLying } from '../../options/model.js';
import { modelOf, withoutLying } from '../../options/model.js';
import { usageError } from '../../refusal.js';
import { windowsSubject } from '../lying.js';
import type { SubjectOptions } from './options.js';

/** The page of a generated chain, or of an algorithm. @throws Refusal */
export async function generatedPage(
  context: Context,
  given: OrLying<SubjectOptions>,
): Promise<string> {
  const options = withoutLying(given);
  if (options === undefined)
    return explorerPage(await windowsSubject(given), await context.pageAssets());
  const { processes, faulty, strategy = 'textbook', algorithm, crash } = options;
  if (processes === undefined || faulty === undefined)
    throw usageError(
      'nothing to explore: give -n and -f, or a file',
      'as in "sameview explore -n 5 -f 3 -o proof.html"',
    );
  const ofRun = logOptionIn(options) ?? (crash === undefined ? undefined : '--crash');
  if (ofRun !== undefined) throw usageError(`${ofRun} is for a file with a run`);
  const size = { ...options, processes, faulty };
  if (algorithm !== undefined)
    return (await import('./algorithm-page.js')).algorithmPage(context, algorithm, size);
  const model = modelOf(size);
  assertBuilt(strategy, model);
  return explorerPage(
    generatedChainSubject(model, strategy, undefined),
    await context.pageAssets(),
  );
}

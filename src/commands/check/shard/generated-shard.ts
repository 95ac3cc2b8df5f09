import { formatResult } from '../../../proof/check/shard/format-result.js';
import { matchesChain } from '../../../proof/check/shard/inconsistent-shard.js';
import type { ReadShard } from '../../../proof/check/shard/read.js';
import {
  type Origin,
  type ShardOutcome,
  type Similar,
  stretchOf,
  titleOf,
  WHOLE,
} from '../../../proof/check/shard/shard.js';
import { explainRejection } from '../../../proof/faults/explain-rejection.js';
import { renderDiagnostic } from '../../../report/diagnostic.js';
import { PLAIN } from '../../../report/style.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { generatedChain } from '../../chain/generated-chain.js';
import { CommandError, usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import type { ResultFile } from '../../framework/host/files.js';
import { version } from '../../framework/host/version.js';
import { openFile } from '../../framework/input/input.js';
import type { CheckerResult } from '../checker-answer.js';
import { generatedResult, MANY_LINKS } from '../generated-chain.js';
import { GeneratedLinks } from '../generated-links.js';
import type { GeneratorGoal } from '../goal.js';
import type { CheckerSettings, Saving } from '../request.js';
import { readResultFile } from './result-file.js';

/*
 * A shard covers one stretch, or range of links, of a generated chain. A `Similar` holds the
 * progress: so many valid links lead from one execution to another. It is saved with its `Origin`,
 * which says what was checked, so that a check can resume.
 */

/** Checks a shard of a generated chain, skipping the links that an earlier run has checked. */
export async function checkGeneratedShard(
  context: Context,
  goal: GeneratorGoal,
  settings: CheckerSettings,
  saving: Saving | undefined,
): Promise<CheckerResult> {
  const chain = await generatedChain(context, goal);
  context.assertApplicable('generated');
  const { strategy = 'textbook', shard = WHOLE } = goal;
  if (strategy === 'shortest') {
    // To confirm a shard, `merge` would have to repeat the search.
    throw usageError(
      '--shard and --result cannot be used with --strategy shortest',
      'remove them, because only the search takes long, and it cannot be split',
    );
  }

  const stretch = { strategy, ...stretchOf(shard, length(chain.derivation)) };
  if (stretch.to - stretch.from > MANY_LINKS) {
    const { noteLongWait } = await import('../long-chain.js');
    await noteLongWait(context, stretch.to - stretch.from, goal);
  }

  const origin = { tool: version(), model: chain.model, shard, generated: stretch };
  const file = saving && (await context.files.resultFile(saving.path));
  const earlier =
    file && saving.resume ? await earlierProgress(context, file, origin, chain) : undefined;
  if (earlier?.kind === 'complete') {
    return generatedResult(chain, earlier, goal, settings);
  }

  const links = new GeneratedLinks(chain, stretch, earlier, async () =>
    context.checkPool?.(settings.jobs),
  );
  const save = async (outcome: ShardOutcome): Promise<void> => {
    await file?.write(formatResult({ ...origin, outcome }));
  };
  // Once saving has started, an interrupt must also save the latest progress.
  const release = file && context.holdInterrupts();
  const outcome = await links
    .checkAll(context, saving && { save, seconds: saving.checkpoint })
    .finally(release);

  if (outcome.kind === 'rejected') {
    const { message } = explainRejection(outcome, chain.model);
    await save({ kind: 'rejected', fault: { code: outcome.fault.code, message } });
  }
  return generatedResult(chain, outcome, goal, settings);
}

/**
 * Loads the progress of an earlier check of this shard. If the result is unusable, explains why and
 * returns undefined.
 * @throws CommandError if the file belongs to another shard, which must not be overwritten
 */
async function earlierProgress(
  context: Context,
  file: ResultFile,
  origin: Origin,
  chain: Chain,
): Promise<Similar | undefined> {
  const { path } = file;
  const bytes = await file.read();
  if (bytes === undefined) {
    return undefined;
  }

  const read = await readResultFile(await openFile(context, path, [bytes]));
  if (read.kind === 'invalid') {
    return startOver(context, renderDiagnostic(read.diagnostic, path, PLAIN));
  }
  assertSameShard(read, origin, path);

  const { outcome } = read.result;
  if (outcome.kind === 'rejected') {
    return startOver(context, `${path}: the shard was rejected.`);
  }
  if (origin.generated === undefined || !matchesChain(chain, origin.generated, outcome)) {
    return startOver(context, `${path}: this version generates a different chain.`);
  }

  const done =
    outcome.kind === 'complete' ? 'already checked' : `${outcome.links} links already checked`;
  await context.note(`${path}: ${done}.\n`);
  return outcome;
}

async function startOver(context: Context, reason: string): Promise<undefined> {
  await context.note(`${reason}\nChecking the shard from the start.\n`);
}

function assertSameShard(read: ReadShard, origin: Origin, path: string): void {
  const found = titleOf(read.result);
  const expected = titleOf(origin);
  if (found !== expected) {
    const message = `this is the result for ${found}, not for ${expected}`;
    const hint = 'use a separate result file for each shard';
    throw new CommandError({ code: 'shard.other', at: read.at('shard'), message, hint }, path);
  }
}

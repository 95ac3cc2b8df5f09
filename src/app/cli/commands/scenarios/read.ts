import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import { reasonOf, unreadable } from '../../../../commands/framework/host/files.js';
import { readProofComments } from '../../../../scenario/proof-comments.js';
import { proofScenario } from '../../../../scenario/proof-scenario.js';
import type { ScenarioResult } from '../../../../scenario/scenario.js';
import type { Chunks } from '../../../../support/input/input.js';

/**
 * Reads the scenario that a proof's comments state. Returns undefined if they state none.
 * @throws CommandError if the file cannot be read
 */
export async function readProofScenario(path: string): Promise<ScenarioResult | undefined> {
  const read = (): Chunks => createReadStream(path);
  const comments = await readProofComments(read()).catch((error: unknown) => {
    throw unreadable(path, reasonOf(error));
  });
  return comments && proofScenario({ ...comments, name: basename(path), read });
}

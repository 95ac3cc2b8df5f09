import { basename } from 'node:path';
import { PROOF_FILE, readProofComments } from '../../../scenario/proof-comments.js';
import { openWithoutFormat } from '../../../support/input/input.js';
import { findDeclaration } from '../../../support/input/recognition/declaration.js';
import { shellWord } from '../../../support/text/shell.js';
import type { Context } from '../../framework/host/context.js';
import { type Files, ignoreSystemError } from '../../framework/host/files.js';
import type { WalkedFile } from '../../framework/input/walk.js';

/** Returns the advice to replay a folder's scenarios, if it has any. */
export async function scenarioAdvice(
  { files, shell }: Pick<Context, 'files' | 'shell'>,
  folder: string,
  contents: readonly Pick<WalkedFile, 'path'>[],
): Promise<string | undefined> {
  for (const { path } of contents) {
    // A file that cannot be read is reported if it is checked, and does not matter otherwise.
    if (await isScenario(files, path).catch(ignoreSystemError)) {
      return (
        'this folder has scenarios; to compare them with their expected results, run: ' +
        `sameview scenarios ${shellWord(folder, shell)}`
      );
    }
  }
  return undefined;
}

/** Whether a file is a scenario. Of a proof, which may be very long, only the start is read. */
async function isScenario(files: Files, path: string): Promise<boolean> {
  if (basename(path) === 'scenario.json') {
    return true;
  }
  if (path.endsWith('.json')) {
    return (await findDeclaration(files.read(path, true)))?.name === 'scenario';
  }
  if (!PROOF_FILE.test(path)) {
    return false;
  }
  const input = await openWithoutFormat(files.read(path));
  await input.close();
  return (await readProofComments([input.head])) !== undefined;
}

import { PROOF_FILE } from '../../../scenario/format/file-names.js';
import { readProofComments } from '../../../scenario/format/proof-comments.js';
import { openWithoutFormat } from '../../../support/input/input.js';
import { shellWord } from '../../../support/text/shell.js';
import type { Context } from '../../framework/host/context.js';
import { type Files, ignoreSystemError } from '../../framework/host/files.js';
import type { FileAccount } from '../../framework/input/folder-account.js';

/** Returns the advice to replay a folder's scenarios, if it has any. */
export async function scenarioAdvice(
  { files, shell }: Pick<Context, 'files' | 'shell'>,
  folder: string,
  contents: readonly FileAccount[],
): Promise<string | undefined> {
  for (const file of contents) {
    // A file that cannot be read is reported if it is checked, and does not matter otherwise.
    if (await isScenario(files, file).catch(ignoreSystemError)) {
      return (
        'this folder has scenarios; to compare them with their expected results, run: ' +
        `sameview scenarios ${shellWord(folder, shell)}`
      );
    }
  }
  return undefined;
}

/** Whether a file is a scenario. Of a proof, which may be very long, only the start is read. */
async function isScenario(files: Files, { path, kind }: FileAccount): Promise<boolean> {
  if (!PROOF_FILE.test(path)) {
    return kind === 'scenario';
  }
  const input = await openWithoutFormat(files.read(path));
  await input.close();
  return (await readProofComments([input.head])).expectation !== undefined;
}

import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import { ignoreSystemError } from '../../../../commands/framework/host/files.js';
import { treatmentOf } from '../../../../commands/framework/input/file-kind.js';
import { findUnknownVerdict, readDirectives } from '../../../../scenario/proof-comments.js';
import {
  impliedComments,
  impliedScenario,
  proofScenario,
} from '../../../../scenario/proof-scenario.js';
import { allCodes } from '../../../topics.js';
import type { CoveredFile } from './coverage.js';
import { isProofFile } from './files.js';

/**
 * Gives a proof on whose verdict no scenario depends the scenario that `# expect: accepted` would
 * give it. Any other file is returned as it is.
 */
export async function withImpliedScenario(file: CoveredFile): Promise<CoveredFile> {
  const { path, kind } = file;
  const read = () => createReadStream(path);
  // An author who has tried to state an expectation may have meant another one.
  if (!isUncheckedProof(file) || (await findUnknownVerdict(read()).catch(ignoreSystemError))) {
    return file;
  }

  // A file that cannot be read stays unchecked, which fails too.
  const directives = await readDirectives(read()).catch(ignoreSystemError);
  if (directives === undefined) {
    return file;
  }

  const checked = { ...file, commands: ['check'] };
  if (!isProofFile(file)) {
    const method = kind === 'proof-in-text' ? 'record or rename' : 'record';
    return { ...checked, parsed: impliedScenario(basename(path), directives, method) };
  }

  const comments = impliedComments(directives);
  return {
    ...checked,
    comments,
    parsed: await proofScenario(basename(path), comments, read, await allCodes()),
  };
}

function isUncheckedProof(file: CoveredFile): boolean {
  const { needsScenario, holdsProof } = treatmentOf(file);
  const isProof = needsScenario === true && holdsProof === true && !file.isBackup;
  return isProof && !file.parsed && file.commands.length === 0 && !file.hasStrayExpectation;
}

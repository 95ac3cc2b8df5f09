import { extname } from 'node:path';
import { PROOF_FILE } from '../../../scenario/proof-comments.js';
import { findDeclaration } from '../../../support/input/declaration.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { declaresProof } from '../../../support/input/format.js';
import { visible } from '../../../support/text/escape.js';
import { CommandError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { type Files, isSystemError, unreadable } from '../../framework/host/files.js';
import { performEach } from '../../framework/host/perform.js';
import { isHidden, type WalkedFile, walkFolder } from '../../framework/input/walk.js';
import type { Listing } from './listing.js';
import type { InputPolicy } from './policy.js';
import { scenarioAdvice } from './scenario-advice.js';
import { PLAIN_TEXT_EXTENSIONS, type UncheckedFile } from './unchecked-files.js';

/** Lists the proofs in and below a folder, and why each other file is not checked. */
export async function listFolder(
  context: Context,
  folder: string,
  policy: InputPolicy,
): Promise<Listing> {
  const { files, unreadableFolders } = await walkFolder(context.files, folder, isHidden);
  const task = { doing: 'looked at', unit: 'files' };
  const roles = await performEach(context, task, files, async (walked) => ({
    file: walked.path,
    reason: await whyNoProof(context.files, walked, policy),
  }));
  const paths = roles.flatMap(({ file, reason }) => (reason ? [] : [file]));
  const others = roles.flatMap(({ file, reason }) => (reason ? [{ file, reason }] : []));

  const errors = unreadableFolders.map(({ path, reason }) => ({
    source: path,
    error: unreadable(path, reason),
  }));
  const advice = policy.suggestsScenarios
    ? await scenarioAdvice(context, folder, files)
    : undefined;
  if (paths.length === 0 && errors.length === 0) {
    errors.push({ source: folder, error: noProofError(folder, policy, advice) });
  } else if (advice) {
    return { paths, others, errors, advice: [visible(advice)] };
  }
  return { paths, others, errors };
}

/** Windows adds `.txt` to a name without showing it. */
const PROOF_NAME = /\.(?:chain|proof|simplices|windows)(?:\.txt)?$/i;

/** Returns undefined for a proof. A dangling link may be one, and is then reported as missing. */
async function whyNoProof(
  files: Files,
  { path, isDangling }: WalkedFile,
  { findsProofsBy }: InputPolicy,
): Promise<UncheckedFile['reason'] | undefined> {
  if (findsProofsBy === 'extension') {
    return PROOF_FILE.test(path) ? undefined : 'extension';
  }
  if (PROOF_NAME.test(path)) {
    return undefined;
  }
  if (isDangling) {
    return 'unreadable';
  }

  // In plain text, whatever is above the header is a title. Elsewhere, it is a document.
  const isPlainText = PLAIN_TEXT_EXTENSIONS.includes(extname(path).toLowerCase());
  const mayHaveTitle = isPlainText || extname(path) === '';
  try {
    const declaration = await findDeclaration(files.read(path, true));
    if (!declaresProof(declaration)) {
      return 'no-header';
    }
    return declaration?.isQuoted && !mayHaveTitle ? 'quotation' : undefined;
  } catch (error) {
    if (!isSystemError(error)) {
      throw error;
    }
    // A text that cannot be read may be a proof, so it is left to the checker, which reports it.
    return mayHaveTitle ? undefined : 'unreadable';
  }
}

function noProofError(
  folder: string,
  { findsProofsBy }: InputPolicy,
  advice: string | undefined,
): CommandError {
  const isByExtension = findsProofsBy === 'extension';
  const message = isByExtension
    ? `there is no .chain or .proof file in or below ${folder}`
    : 'there is no proof in or below this folder';
  const hint = isByExtension
    ? 'to check a file with another extension, name that file'
    : 'hidden folders and node_modules are skipped, unless you name them';
  return new CommandError(diagnosticOf('file.unreadable', undefined, message, advice ?? hint));
}

import { extname } from 'node:path';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { declaresProof } from '../../support/input/format.js';
import { openInput } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import { visible } from '../../support/text/escape.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { type Files, unreadable } from '../framework/host/files.js';
import { isHidden, type WalkedFile, walkFolder } from '../framework/input/walk.js';

interface FolderProofs {
  readonly proofs: readonly string[];
  /** The folders that cannot be read, or the named one if it has no proof. */
  readonly errors: readonly { readonly folder: string; readonly error: CommandError }[];
}

/** Lists the proofs in and below a folder, and notes the documents that only quote one. */
export async function proofsBelow(context: Context, folder: string): Promise<FolderProofs> {
  const { files, unreadableFolders } = await walkFolder(context.files, folder, isHidden);

  const proofs: string[] = [];
  for (const file of files) {
    const role = await roleOf(context.files, file);
    if (role === 'proof') {
      proofs.push(file.path);
    } else if (role === 'quotation') {
      await context.note(`note: ${visible(file.path)} quotes a proof; name it to verify it\n`);
    }
  }

  const errors = unreadableFolders.map(({ path, reason }) => ({
    folder: path,
    error: unreadable(path, reason),
  }));
  if (proofs.length === 0 && errors.length === 0) {
    return { proofs, errors: [{ folder, error: new CommandError(NO_PROOF) }] };
  }
  return { proofs, errors };
}

const NO_PROOF = diagnosticOf(
  'file.unreadable',
  undefined,
  'there is no proof in or below this folder',
  'hidden folders and node_modules are skipped, unless you name them',
);

/** Windows adds `.txt` to a name without showing it. */
const PROOF_NAME = /\.(?:chain|proof|simplices|windows)(?:\.txt)?$/i;

/** A file with one of these extensions is a proof even if it has a title above its header. */
const PLAIN_EXTENSIONS = ['', '.txt', '.json', '.ndjson', '.jsonl'];

async function roleOf(
  files: Files,
  { path, isDangling }: WalkedFile,
): Promise<'proof' | 'quotation' | 'other'> {
  if (PROOF_NAME.test(path)) {
    return 'proof';
  }
  if (isDangling) {
    return 'other';
  }

  const isPlain = PLAIN_EXTENSIONS.includes(extname(path).toLowerCase());
  try {
    if (!(await hasHeader(files, path, { isStrict: false }))) {
      return 'other';
    }
    return isPlain || (await hasHeader(files, path, { isStrict: true })) ? 'proof' : 'quotation';
  } catch {
    // A text that cannot be read may be a proof, so it is left to the checker, which reports it.
    return isPlain ? 'proof' : 'other';
  }
}

/** Whether a file has a proof's header. Strictly, only comments may come before it. */
async function hasHeader(
  files: Files,
  path: string,
  { isStrict }: { readonly isStrict: boolean },
): Promise<boolean> {
  const input = await openInput(files.read(path), new Reading(isStrict));
  await input.close();
  return declaresProof(input.format);
}

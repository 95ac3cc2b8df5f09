import { basename, dirname, extname, join } from 'node:path';
import { isUtf32, utf16Of } from '../../../support/input/encoding/encoding.js';
import { declaresProof } from '../../../support/input/format.js';
import type { Chunks } from '../../../support/input/input.js';
import {
  type Declaration,
  findDeclaration,
  indexOfJsonProof,
} from '../../../support/input/recognition/declaration.js';
import type { Context } from '../host/context.js';
import { type Files, isSystemError } from '../host/files.js';
import { performEach } from '../host/perform.js';
import type { WalkedFile } from './walk.js';

/** A file in a folder, and what it is. */
export interface FolderFile extends WalkedFile {
  readonly kind: FileKind;
  /** If it is an editor's or a merge tool's backup of a proof, the path of that proof. */
  readonly backupOf?: string;
}

type FileKind =
  /** A file that has the name of a proof, or declares the format of one. */
  | 'proof'
  /** A document, such as a README, that contains a proof. */
  | 'quotation'
  | 'broken-link'
  | 'unreadable'
  /** Text in an encoding that no command reads. */
  | 'utf-32'
  | 'text'
  | 'binary';

/** How much of a file is searched for a proof. A gate must search all of it. */
export type SearchDepth = 'whole file' | 'start';

/**
 * Says what each file in a folder is. `check`, `verify` and `scenarios` all ask this function, so
 * they cannot disagree on what a proof is.
 */
export async function accountFor(
  context: Context,
  files: readonly WalkedFile[],
  depth: SearchDepth = 'whole file',
): Promise<readonly FolderFile[]> {
  const task = { doing: 'looked at', unit: 'files' };
  const identified = await performEach(context, task, files, async (file) => ({
    ...file,
    kind: await kindOf(context.files, file, depth),
  }));

  const originals = originalsOfBackups(identified);
  return identified.map((file) => {
    const backupOf = originals.get(file.path);
    return backupOf === undefined ? file : { ...file, backupOf };
  });
}

/** Whether a file is a proof, or cannot be read but has a name that a proof could have. */
export function mayBeProof({ path, kind }: FolderFile): boolean {
  if (kind === 'broken-link') {
    return PROOF_NAME.test(path);
  }
  return kind === 'proof' || (kind === 'unreadable' && mayHaveTitle(path));
}

/** Whether a file contains a proof, if only as a quotation. */
export function holdsProof({ kind }: FolderFile): boolean {
  return kind === 'proof' || kind === 'quotation';
}

/** Windows adds `.txt` to a name without showing it. */
const PROOF_NAME = /\.(?:chain|proof|simplices|windows)(?:\.txt)?$/i;

const PLAIN_TEXT_EXTENSIONS: readonly string[] = ['.txt', '.json', '.ndjson', '.jsonl'];

async function kindOf(files: Files, file: WalkedFile, depth: SearchDepth): Promise<FileKind> {
  if (file.isDangling) {
    return 'broken-link';
  }
  if (PROOF_NAME.test(file.path)) {
    return 'proof';
  }

  try {
    return await kindByContents(files, file.path, depth);
  } catch (error) {
    if (!isSystemError(error)) {
      throw error;
    }
    return 'unreadable';
  }
}

async function kindByContents(files: Files, path: string, depth: SearchDepth): Promise<FileKind> {
  const survey = new TextSurvey();
  const search = depth === 'start' ? searchStart : searchWholeFile;
  const declaration = await search(files.read(path, true), survey);

  if (declaresProof(declaration)) {
    return declaration?.isQuoted && !mayHaveTitle(path) ? 'quotation' : 'proof';
  }
  if (survey.isUtf32) {
    return 'utf-32';
  }
  if (survey.isBinary && !hasPlainTextExtension(path)) {
    return 'binary';
  }
  return survey.hasJsonProof && declaration === undefined ? 'quotation' : 'text';
}

function searchWholeFile(chunks: Chunks, survey: TextSurvey): Promise<Declaration | undefined> {
  async function* surveyed(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      survey.add(chunk);
      yield chunk;
    }
  }
  return findDeclaration(surveyed());
}

/** As many bytes as Git inspects to tell text from binary data. */
const START_BYTES = 8000;

async function searchStart(chunks: Chunks, survey: TextSurvey): Promise<Declaration | undefined> {
  for await (const chunk of chunks) {
    const start = chunk.subarray(0, START_BYTES);
    const text = survey.add(start);
    // The search for a declaration costs more than reading the file, and most files have none.
    return /sameview/i.test(text) ? await findDeclaration([start]) : undefined;
  }
  return undefined;
}

/** Enough characters to hold a JSON field that a chunk has cut in two. */
const OVERLAP = 100;

/** What else a file's bytes reveal while they are searched for a declaration. */
class TextSurvey {
  isUtf32 = false;
  /** Like Git, this takes a file to be binary if it has a NUL near its start. */
  isBinary = false;
  hasJsonProof = false;
  #encoding: string | undefined;
  #tail = '';

  /** Inspects the next chunk, and returns its text. */
  add(chunk: Uint8Array): string {
    const isFirst = this.#encoding === undefined;
    this.#encoding ??= utf16Of(chunk) ?? 'utf-8';
    const text = this.#tail + new TextDecoder(this.#encoding).decode(chunk);
    this.#tail = text.slice(-OVERLAP);

    if (isFirst) {
      this.isUtf32 = isUtf32(chunk);
      this.isBinary = text.includes('\0');
    }
    this.hasJsonProof ||= indexOfJsonProof(text) >= 0;
    return text;
  }
}

function hasPlainTextExtension(path: string): boolean {
  return PLAIN_TEXT_EXTENSIONS.includes(extname(path).toLowerCase());
}

/** Whether text above a proof's header is only its title, and not a document that quotes it. */
function mayHaveTitle(path: string): boolean {
  return hasPlainTextExtension(path) || extname(path) === '';
}

/** Maps each backup to its original. A file whose original is gone counts as a file of its own. */
function originalsOfBackups(files: readonly FolderFile[]): ReadonlyMap<string, string> {
  const proofs = new Set(files.filter(mayBeProof).map(({ path }) => path));
  const originals = new Map<string, string>();

  // A backup has a longer name than its original, which may turn out to be a backup itself.
  for (const { path } of files.toSorted((a, b) => a.path.length - b.path.length)) {
    const original = originalByName(path);
    if (original !== undefined && proofs.has(original)) {
      proofs.delete(path);
      originals.set(path, original);
    }
  }
  return originals;
}

const BACKUP_NAME = /^(?:(.+)(?:~|\.bak|\.orig)|#(.+)#)$/;

function originalByName(path: string): string | undefined {
  const [, suffixed, enclosed] = BACKUP_NAME.exec(basename(path)) ?? [];
  const name = suffixed ?? enclosed;
  return name && join(dirname(path), name);
}

import { createReadStream, existsSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, join, sep } from 'node:path';
import { reasonOf, unreadable } from '../../../../commands/framework/host/files.js';
import { PROOF_FILE } from '../../../../scenario/proof-comments.js';
import { readableText } from '../../../../support/input/bytes.js';
import { openInput } from '../../../../support/input/input.js';
import { closest } from '../../../../support/text/closest.js';

/** The usual name of a scenario's file. */
export const MANIFEST = 'scenario.json';

/** A file that is a scenario, or may have been meant as one. */
export interface ScenarioFile {
  readonly path: string;
  /**
   * A `manifest` has the usual name, or was named by the user. Any other file is `declared` by its
   * format, has a `misspelled` name, or only has `similar` contents. A `proof` may state its
   * expected result, and a `renamed` file has another extension, as `scenario.json.txt` does.
   */
  readonly kind: 'manifest' | 'declared' | 'misspelled' | 'similar' | 'proof' | 'renamed';
}

/** The files in or below a folder, or else the file itself. @throws CommandError */
export async function scenarioFilesAt(given: string): Promise<readonly ScenarioFile[]> {
  let path = given;
  try {
    if (!statSync(given).isDirectory()) return [{ path, kind: 'manifest' }];
    const entries = await readdir(given, { recursive: true });
    const files: ScenarioFile[] = [];
    for (const entry of entries.filter(isCandidate).sort()) {
      path = join(given, entry);
      const kind = await kindOf(path);
      if (kind) files.push({ path, kind });
    }
    return files;
  } catch (error) {
    throw unreadable(path, reasonOf(error));
  }
}

const RENAMED = /^scenario\.(?!json$)(json|txt$|ya?ml$)|\.(chain|proof)\.txt$/i;

function isCandidate(entry: string): boolean {
  const hasName = [/\.json$/i, PROOF_FILE, RENAMED].some((name) => name.test(basename(entry)));
  return hasName && !entry.split(sep).includes('node_modules');
}

async function kindOf(path: string): Promise<ScenarioFile['kind'] | undefined> {
  const name = basename(path);
  if (name === MANIFEST) return 'manifest';
  if (!existsSync(path) || !statSync(path).isFile()) return undefined;
  if (PROOF_FILE.test(name)) return 'proof';
  if (!/\.json$/i.test(name)) return 'renamed';
  const input = await openInput(createReadStream(path));
  await input.close();
  if (input.format?.name === 'scenario') return 'declared';
  if (closest(name.slice(0, -'.json'.length), ['scenario']) !== undefined) return 'misspelled';
  const text = readableText(input.head);
  const hasFields = [/"run"\s*:\s*"/, /"expect\w*"\s*:/].every((field) => field.test(text));
  return hasFields ? 'similar' : undefined;
}

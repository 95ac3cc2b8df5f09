import { extname } from 'node:path';
import { exists, type Files } from '../host/files.js';

/** A name for an output in a hint: `domino.svg`, or `domino-2.svg` if that exists, and so on. */
export async function unusedName(files: Files, name: string): Promise<string> {
  const extension = extname(name);
  const stem = name.slice(0, name.length - extension.length);
  let unused = name;
  for (let i = 2; await exists(files, unused); i++) unused = `${stem}-${i}${extension}`;
  return unused;
}

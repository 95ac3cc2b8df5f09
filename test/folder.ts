import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach } from 'vitest';

/** The folder of the project, with a slash at its end. */
export const ROOT = fileURLToPath(new URL('../', import.meta.url));
export const PROGRAM = `${ROOT}bin/sameview.js`;

/** Returns a function that writes a file into a folder, data as JSON, and returns its path. */
export function writerIn(folder: string) {
  return (name: string, content: string | object): string => {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
    return path;
  };
}

/** A temporary folder that the tests of a file, or of a `describe`, share. */
export function sharedFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-test-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** A temporary folder that is empty when a test begins. */
export function emptyFolder(): string {
  const folder = sharedFolder();
  afterEach(() => {
    rmSync(folder, { recursive: true });
    mkdirSync(folder);
  });
  return folder;
}

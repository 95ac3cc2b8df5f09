import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach } from 'vitest';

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

import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The scenarios whose input files have been named in released documentation or hints. */
const DOCUMENTED: readonly string[] = [
  'grading/grade-a-class',
  'recovery/recover-domino',
  'replication/replicate-slides',
  'replication/replicate-without-promise-not-raised',
  'replication/trace-forgotten-promise',
  'replication/trace-lower-ballot',
  'replication/trace-new-leader',
];

/** Copies those files to their paths of version 1.9, so that the documented commands still work. */
export function copyToFormerPaths(): void {
  for (const folder of DOCUMENTED)
    cpSync(join('scenarios', folder), join('scenarios', basename(folder)), {
      recursive: true,
      filter: (path) => basename(path) !== 'scenario.json',
    });
}

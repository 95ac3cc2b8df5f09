import { readFileSync } from 'node:fs';
import type { Session } from '../../src/playground/session.js';

/** The README's Python file, and the first command line that tests it. */
export function readmeExample(): Session {
  const readme = readFileSync('README.md', 'utf8').replaceAll('\r\n', '\n');
  const [, name, code, line] =
    /^```python (\S+)\n(.*?)^```$.*?sameview (refute \1 [^|\n]*)/ms.exec(readme) ?? [];
  if (!name || !code || !line) throw new Error('README.md has no Python example for "refute"');
  return { line: line.trim(), files: { [name]: code } };
}

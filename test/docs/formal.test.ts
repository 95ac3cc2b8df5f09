import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const PAGE = fileURLToPath(new URL('../../formal/README.md', import.meta.url));
const LINK = /\[([\w']+)\]\(([^)#]+)#L\d+\)/g;
const DEFINES =
  '^ *(?:Theorem|Definition|Fixpoint|Record|export (?:class|interface|function|const))';

/** The link to the line where `name` is defined. */
function linkTo(name: string, file: string): string {
  const lines = readFileSync(new URL(file, `file://${PAGE}`), 'utf8').split('\n');
  const line = lines.findIndex((it) => new RegExp(`${DEFINES} ${name}\\b`).test(it));
  if (line < 0) throw new Error(`${file} does not define ${name}`);
  return `[${name}](${file}#L${line + 1})`;
}

test('links to Coq proofs and code point to the right lines (UPDATE_DOCS=1 fixes them)', () => {
  const text = readFileSync(PAGE, 'utf8');
  const fresh = text.replace(LINK, (_, name: string, file: string) => linkTo(name, file));
  expect(text.match(LINK)?.length).toBeGreaterThan(20);
  if (process.env['UPDATE_DOCS']) writeFileSync(PAGE, fresh);
  else expect(text).toBe(fresh);
});

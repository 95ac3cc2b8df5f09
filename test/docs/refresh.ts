import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { INPUT_FAULTS, isRule } from '../../src/topics/replication/trace/rule.js';
import { applyDiff } from '../../tools/site/diff-block.js';
import { PROGRAM, ROOT } from '../folder.js';
import { printed } from './shell.js';

const BLOCK = /^```(text|[jt]s|json|python|diff|console) ?(\S*)\n([\s\S]*)^```$/m;
const BLOCKS = /^(```(?:text|[jt]s|json|python|diff|console) ?\S*\n[\s\S]*?^```$)/m;

/** The time that a scenario took, which differs on every run. */
const DURATION = / \(\d+\.\d s\)$/gm;

/**
 * A page of the documentation as it would be if written today: every ```console block with what its
 * commands print. A block such as ```text NAME or ```python NAME creates a file for the commands
 * after it, and ```diff NAME edits that file. The commands also find the bundled scenarios, the
 * examples and the library.
 */
export async function refresh(page: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-docs-'));
  try {
    writeProgram(join(folder, 'sameview'), `"${process.execPath}" "${PROGRAM}" "$@"`);
    writeProgram(join(folder, 'npx'), `sh -c '${RUN_EXAMPLE}' "$@"`);
    for (const bundled of ['scenarios', 'examples'])
      symlinkSync(join(ROOT, bundled), join(folder, bundled));
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(ROOT, join(folder, 'node_modules', 'sameview'));
    for (const name of ['.bin', 'fast-check'])
      symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name));
    let fresh = '';
    for (const part of page.split(BLOCKS)) fresh += await refreshed(part, folder);
    return fresh;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** What "npx jiti FILE" does, which itself takes longer than the examples. */
const RUN_EXAMPLE =
  'node_modules/.bin/esbuild "$1" --bundle --packages=external --format=esm --log-level=error ' +
  '--outfile=example.mjs && node example.mjs';

/** A program that stands for this command. */
function writeProgram(path: string, command: string): void {
  writeFileSync(path, `#!/bin/sh\nexec ${command}\n`, { mode: 0o755 });
}

/** Refreshes a part of a page, which is either a block or the text between two blocks. */
async function refreshed(part: string, folder: string): Promise<string> {
  const [, kind, name = '', body = ''] = BLOCK.exec(part) ?? [];
  if (kind === 'console') return `\`\`\`console\n${await rerun(body, folder)}\`\`\``;
  if (name === '') return part;
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  if (kind !== 'diff') writeFileSync(path, body);
  else if (existsSync(path)) writeFileSync(path, applyDiff(readFileSync(path, 'utf8'), body));
  return part;
}

/** The commands of a block, each followed by what it prints today, standard error included. */
async function rerun(body: string, folder: string): Promise<string> {
  let fresh = '';
  for (const [command] of body.matchAll(/^\$ .*(?:(?<=\\)\n.*)*\n/gm)) {
    const line = command.slice(2, -1).replace(/\\\n */g, '');
    fresh += command + folded((await printed(line, folder)).replace(DURATION, ''));
  }
  return fresh;
}

/** A text as a terminal of 100 columns shows it, but broken between words, without blanks there. */
function folded(text: string): string {
  return text.replace(/ +$/gm, '').replace(/^.{101,}$/gmu, (line) => {
    const [first = ''] = /^.{0,99}\S(?= )|^.{100}/u.exec(line) ?? [];
    return `${first}\n${folded(`    ${line.slice(first.length).trimStart()}`)}`;
  });
}

/** Whether a code belongs to the log checkers alone, which have no example sections. */
export function isOfTraces(code: string): boolean {
  return isRule(code) || (code.startsWith('trace.') && INPUT_FAULTS.some((it) => it === code));
}

/** A page with these rows in the table that has their first row as its head. */
export function withTable(page: string, rows: readonly (readonly string[])[]): string {
  const [heads = [], ...body] = rows;
  const head = new RegExp(
    `^\\| *${heads.join(' *\\| *')} *\\|\\n\\|[-| ]+\\|\\n(?:\\|.*\\n)*`,
    'm',
  );
  const widths = heads.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |\n`;
  const rule = widths.map((width) => '-'.repeat(width));
  return page.replace(head, () => [heads, rule, ...body].map(line).join(''));
}

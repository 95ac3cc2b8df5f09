import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { tool } from '../../tool.js';
import { sameview } from './sameview.js';

const PAGE = fileURLToPath(new URL('../../../dist/sameview.1', import.meta.url));

test('the manual page is well formed, and has every option that the help has', async (context) => {
  const mandoc = tool('mandoc', context);
  execFileSync(mandoc, ['-T', 'lint', '-W', 'warning', PAGE]);
  const shown = execFileSync(mandoc, ['-T', 'utf8', PAGE], { encoding: 'utf8' });
  const page = shown.replace(/.\u0008/g, '');
  for (const { name } of COMMANDS) {
    const { stdout } = await sameview(`help ${name}`);
    const options = Array.from(stdout.matchAll(/^ {2}(?:-\w, )?(--[a-z-]+)/gm), ([, it]) => it!);
    const [, section = ''] = page.split(new RegExp(`^ {3}sameview ${name}\\b`, 'm'));
    for (const option of options.filter((it) => it !== '--help')) expect(section).toContain(option);
  }
});

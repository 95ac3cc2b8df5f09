import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { escapeXml } from '../../src/support/text/escape.js';

/*
 * Takes the picture of the language server in Neovim 0.11 or later, which runs in tmux:
 * npx jiti tools/pictures/editor.ts.
 */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const [COLUMNS, ROWS, WIDTH, HEIGHT] = [120, 21, 8, 18];
const [LIGHT, DARK] = ['#d8dee9', '#20242c'];

const CHAIN = `sameview/chain 1
n=4 f=1 rounds=1

0000                  # nobody fails
~p1 0000 p0@1-p3      # p3 misses p0's message
~p2 0000 p0@1:p1      # p2 misses it, too
`;

const SETTINGS = `
vim.o.termguicolors = true
vim.o.signcolumn = 'yes'
vim.o.laststatus = 0
vim.o.ruler = false
vim.o.fillchars = 'eob: '
for group, colours in pairs({
  SignColumn = {}, NormalFloat = {}, FloatBorder = { fg = '#7b8496' },
  DiagnosticError = { fg = '#ff7a85' }, DiagnosticUnderlineError = { underline = true },
  Comment = { fg = '#7b8496' }, Operator = { fg = '#e5c07b' }, Number = { fg = '#98c379' },
}) do vim.api.nvim_set_hl(0, group, colours) end
vim.o.winborder = 'rounded'
vim.diagnostic.config({ virtual_text = true })
vim.cmd [[edit homework.chain]]
vim.fn.matchadd('Operator', [[\\~\\(p\\d\\)\\?]])
vim.fn.matchadd('Number', [[\\<\\d\\d\\+\\>]])
vim.fn.matchadd('Comment', '#.*')
vim.lsp.start({ cmd = { 'sameview', 'lsp' } })
`;

const folder = mkdtempSync(join(tmpdir(), 'sameview-picture-'));
try {
  symlinkSync(join(ROOT, 'bin/sameview.js'), join(folder, 'sameview'));
  writeFileSync(join(folder, 'homework.chain'), CHAIN);
  writeFileSync(join(folder, 'settings.lua'), SETTINGS);
  writeFileSync(join(ROOT, 'docs/pictures/editor.svg'), svgOf(await screen()));
} finally {
  tmux('kill-server');
  rmSync(folder, { recursive: true });
}

/** What the terminal shows when the user asks about the witness of the wrong link. */
async function screen(): Promise<readonly string[]> {
  const neovim = 'TERM=xterm-256color nvim --clean -c "luafile settings.lua"';
  tmux('new-session', '-d', '-x', `${COLUMNS}`, '-y', `${ROWS}`, neovim);
  await shown('can distinguish');
  tmux('send-keys', '6G0l', ':silent lua vim.lsp.buf.hover()', 'Enter');
  await shown('╰');
  return tmux('capture-pane', '-e', '-p').trimEnd().split('\n').slice(0, -1);
}

async function shown(words: string): Promise<void> {
  const deadline = Date.now() + 30_000;
  while (!tmux('capture-pane', '-p').includes(words)) {
    if (Date.now() > deadline) throw new Error(`Neovim never showed "${words}"`);
    await setTimeout(200);
  }
}

function tmux(...words: readonly string[]): string {
  const env = { ...process.env, PATH: `${folder}${delimiter}${process.env['PATH']}` };
  return execFileSync('tmux', ['-L', 'sameview', ...words], { cwd: folder, env, encoding: 'utf8' });
}

function svgOf(lines: readonly string[]): string {
  const [width, height] = [(COLUMNS + 2) * WIDTH, (lines.length + 1) * HEIGHT];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" ` +
      `font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="13" fill="${LIGHT}">`,
    '<title>Neovim marks an invalid link, and shows which processes can distinguish its executions</title>',
    `<rect width="${width}" height="${height}" rx="8" fill="${DARK}"/>`,
    ...texts(lines),
    '</svg>\n',
  ].join('\n');
}

/** The words of the screen in their colours. A colour holds until another one is named. */
function texts(lines: readonly string[]): readonly string[] {
  let style = '';
  return lines.flatMap((line, row) => {
    let column = 0;
    return line.split(/(\u001b\[[\d;]*m)/).flatMap((part) => {
      if (part.startsWith('\u001b')) {
        style = styleAfter(part, style);
        return [];
      }
      const at = column;
      column += part.length;
      const [x, y] = [(at + 1) * WIDTH, (row + 1) * HEIGHT];
      const place = `x="${x}" y="${y}" textLength="${part.length * WIDTH}"`;
      const words = escapeXml(part).replaceAll(' ', '\u00a0');
      return part.trim() === '' ? [] : [`<text ${place}${style}>${words}</text>`];
    });
  });
}

/** Only colours and lines below words are used here. */
function styleAfter(code: string, before: string): string {
  const [, red, green, blue] = /38;2;(\d+);(\d+);(\d+)/.exec(code) ?? [];
  if (red !== undefined) return ` fill="rgb(${red},${green},${blue})"`;
  if (code.includes('[4m')) return `${before} text-decoration="underline"`;
  return /\[(0|39)?m/.test(code) ? '' : before;
}

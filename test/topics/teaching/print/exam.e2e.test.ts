import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, type TestContext, test } from 'vitest';
import { pipeline } from '../../../app/cli/pipeline.js';
import { emptyFolder, ROOT, writerIn } from '../../../folder.js';
import { latexWithExamClass, tool } from '../../../tool.js';

const folder = emptyFolder();
const write = writerIn(folder);

const MANUAL = readFileSync(`${ROOT}docs/worksheets.md`, 'utf8').replaceAll(' \\\n  ', ' ');
const [, HOST = ''] = /^```latex\n(.*?)^```/ms.exec(MANUAL) ?? [];
const [, COMMAND = ''] = /^sameview (worksheet .* --format exam .*)$/m.exec(MANUAL) ?? [];

async function run(line: string) {
  const { exit, stderr } = await pipeline([line.split(' ')], folder);
  expect(exit, stderr).toBe(0);
}

/** Compiles a document until the class has counted its points, and returns the text of the PDF. */
function printed(context: TestContext, host: string, { runs = 2 } = {}): string {
  const pdflatex = latexWithExamClass(context);
  write('host.tex', host);
  const options = ['-interaction=nonstopmode', '-halt-on-error', '-no-shell-escape', 'host.tex'];
  for (let run = 0; run < runs; run++) {
    const log = execFileSync(pdflatex, options, { cwd: folder, encoding: 'utf8' });
    expect(log).not.toContain('Overfull');
  }
  const words = ['-layout', 'host.pdf', '-'];
  const text = execFileSync(tool('pdftotext', context), words, { cwd: folder, encoding: 'utf8' });
  return text.replace(/\s+/g, ' ');
}

const withOptions = (host: string, options: string) => host.replace('addpoints', `$&,${options}`);

test('the exam in the manual counts its points, and has a key only on request', async (context) => {
  await run(COMMAND);
  // The table of points needs three runs, and the key serves as the second.
  printed(context, HOST, { runs: 1 });
  const key = printed(context, withOptions(HOST, 'answers'), { runs: 1 });
  expect(key.match(/Marking:/g)).toHaveLength(5);

  const sheet = printed(context, HOST, { runs: 1 });
  expect(sheet).toContain('Points: 5 4 6 10 5 30');
  expect(sheet).toMatch(/FLP theorem\? Definitions.*\(a\) \(3 points\).*\(b\) \(5 points\)/);
  expect(sheet).not.toMatch(/Solution|Marking|Any one witness/);
});

test('one exam takes two files, with their own definitions and half points', async (context) => {
  await run('worksheet --exercises mistake --points 2.5 --format exam -o questions.tex');
  await run('worksheet -n 3 --exercises witness --points 0.5 --format exam -o more.tex');
  const host = HOST.replace('\\input{questions}', '$&\\input{more}')
    .replace(/\\question.*\n/g, '')
    .replace('\\gradetable[h][questions]', 'Total: \\numpoints.');
  expect(printed(context, host)).toMatch(/Total: 3\. Definitions.*n = 4.*Definitions.*n = 3/);
});

test.for([
  ['en', 'letterpaper,12pt'],
  ['de', 'a4paper,10pt,answers'],
])('every type of exercise fits the page in the language %s, with %s', async (row, context) => {
  const [language, options = ''] = row;
  const types = 'chain,views,recovery,paxos,valence,detour,proof:n=3';
  const names = '--process-names a_1,b%,c&d,#e --value-names {no,yes}';
  const chosen = `--exercises ${types} --seed 1 --edition 4 --language ${language} ${names}`;
  await run(`worksheet ${chosen} --format exam -o questions.tex`);
  const host = withOptions(HOST.replace(/\\gradetable.*/, ''), options);
  expect(printed(context, host, { runs: 1 })).toContain('20. (5 points) What is the domino');
});

const ALONE = String.raw`\documentclass[addpoints]{exam}\usepackage{tikz}
\begin{document}\begin{questions}\input{questions}\end{questions}\end{document}`;

const WARNING = 'sameview Warning: A figure has text below 7 pt';
const lastLog = () => readFileSync(`${folder}/host.log`, 'utf8');

test('the definitions keep their paragraphs before the first question', async (context) => {
  await run('worksheet --exercises witness --format exam -o questions.tex');
  printed(context, ALONE, { runs: 1 });
  const words = ['-layout', 'host.pdf', '-'];
  const text = execFileSync(tool('pdftotext', context), words, { cwd: folder, encoding: 'utf8' });
  expect(text).toMatch(/^ *Two executions are similar/m);
  expect(lastLog()).not.toContain(WARNING);
});

test('dropped points are printed once for each question or part', async (context) => {
  await run('worksheet --exercises witness,detour --points 8 --format exam -o questions.tex');
  const host = ALONE.replace('\\begin', '\\pointsdroppedatright\\marginpointname{ marks}$&');
  const marks = printed(context, host, { runs: 1 }).match(/\d+(?= marks)/g) ?? [];
  expect(marks).toEqual(['8', '4', '4']);
});

test('TeX warns if a narrow column makes the text of a figure too small', async (context) => {
  await run('worksheet --exercises witness --format exam -o questions.tex');
  write('host.tex', withOptions(ALONE, 'twocolumn'));
  const options = ['-interaction=nonstopmode', '-no-shell-escape', 'host.tex'];
  execFileSync(latexWithExamClass(context), options, { cwd: folder });
  expect(lastLog()).toContain(WARNING);
});

test('the questions ignore active punctuation, and leave it active', async (context) => {
  await run('worksheet --exercises detour,proposals --format exam -o questions.tex');
  const active = [...'<>-:!='].map((it) => `\\catcode${it.charCodeAt(0)} 13\\relax`).join('');
  const host = ALONE.replace('\\input{questions}', `{${active}$& Code \\the\\catcode45.\\par}`);
  expect(printed(context, host, { runs: 1 })).toContain('Code 13.');
});

import { createRequire } from 'node:module';
import { extname } from 'node:path';
import { Argument } from '@commander-js/extra-typings';
import { readableText } from '../input/bytes.js';
import type { Answer } from '../report/answer.js';
import { shellWord, type UserShell } from '../text/shell.js';
import { usageError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { type Files, unwritable } from './framework/files.js';
import { needsShell } from './framework/host.js';
import type { Declare } from './framework/question.js';
import { outputOption } from './options/output.js';

/** The starters are the files in examples/floodset. Each begins with the command that tests it. */
const STARTERS = {
  python: 'floodset.py',
  typescript: 'floodset.ts',
  java: 'FloodSet.java',
  c: 'floodset.c',
} as const;

type Language = keyof typeof STARTERS;

const HELP = `
The first line of the file is the command that tests it. For another language, port the Java or C
starter: both use a line protocol on standard input and output.

Overwriting a file requires --force. In Windows PowerShell, use -o, because > writes UTF-16.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Start an algorithm in Python', 'new python -o mine.py'],
  ['Start an algorithm in Java', 'new java -o Mine.java'],
  ['Print the C starter', 'new c'],
];

export const declare: Declare = (command, context, answering) => {
  withExamples(command, EXAMPLES)
    .description('Writes a starter file with a working FloodSet, to edit into your own algorithm.')
    .addArgument(
      new Argument('<language>', 'the programming language').choices(
        Object.keys(STARTERS) as readonly Language[],
      ),
    )
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(answering((language, options) => starter(context, language, options)));
};

async function starter(
  { files, shell }: Context,
  language: Language,
  { output, force }: { readonly output: string; readonly force?: true },
): Promise<Answer> {
  const name = STARTERS[language];
  const text = await example(name, files).catch(() => {
    throw needsShell('sameview new');
  });
  if (output === '-') return { outcome: 'holds', document: text };
  if (extname(output) !== extname(name))
    throw usageError(`a ${language} file needs the extension ${extname(name)}`, `try -o ${name}`);
  const existing = await files.status(output).catch(() => undefined);
  if (existing?.kind === 'file' && existing.size > 0 && !force)
    throw unwritable(output, 'the file already exists', 'choose another name, or add --force');
  const document = text.replace(/.*/, (line) => renamed(line, name, output, shell));
  return { outcome: 'holds', document };
}

/** Rejects in a browser, which does not have the examples. */
async function example(name: string, files: Files): Promise<string> {
  const path = createRequire(import.meta.url).resolve(`#starters/${name}`);
  return readableText(await files.readWhole(path));
}

/** The first line, for a file at `path`. In the value of `--exec`, the path is quoted twice. */
function renamed(line: string, name: string, path: string, shell: UserShell | undefined): string {
  // Java would read a backslash as the start of a Unicode escape, even in a comment.
  const file = path.replaceAll('\\', '/');
  const [quoted, command] = /"(.*)"/.exec(line) ?? [];
  if (quoted === undefined) return line.replace(name, () => shellWord(file, shell));
  const inner = shellWord(file, process.platform === 'win32' ? 'cmd' : 'posix');
  const renamedCommand = command!.replace(name, () => inner);
  return line.replace(quoted, () => shellWord(renamedCommand, shell));
}

import { extname } from 'node:path';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { visible } from '../../text/escape.js';
import type { Context } from '../framework/context.js';

/** The formats that the ending of a file's name stands for; a command writes one of them. */
const ENDINGS: Readonly<Record<string, string | readonly string[]>> = {
  '.svg': 'svg',
  '.tex': ['tikz', 'latex'],
  '.tikz': 'tikz',
  '.mmd': 'mermaid',
  '.mermaid': 'mermaid',
  '.json': 'json',
  '.ndjson': 'ndjson',
  '.jsonl': 'ndjson',
  '.chain': 'chain',
  '.proof': 'proof',
  '.v': 'coq',
  '.dot': 'dot',
  '.gv': 'dot',
  '.run': 'run',
  '.csv': 'csv',
  '.png': 'png',
  '.pdf': 'pdf',
  '.md': 'markdown',
  '.html': 'html',
  '.xml': 'moodle',
};

export function outputOption() {
  return new Option('-o, --output <file>', 'write to this file; - is standard output').default('-');
}

export function jsonOption() {
  return new Option('--json', 'write the result as JSON');
}

/** The formats that a command writes, the default first. */
type Formats<F extends string> = readonly [F, ...F[]];

export function formatOption<const F extends string>(formats: Formats<F>) {
  return new Option(
    '--format <format>',
    `how to write it (default: the ending of the output file, or ${formats[0]})`,
  ).choices<Formats<F>>(formats);
}

/**
 * The format that was chosen, or that of the output's ending. Any other ending stands for the
 * default; `noteEnding` tells so.
 */
export function formatOf<const F extends string>(
  formats: Formats<F>,
  { format, output }: { readonly format?: F | undefined; readonly output: string },
): F {
  return format ?? formatByEnding(formats, output) ?? formats[0];
}

/** The same for a command that declares its formats; one without them writes text. */
export function formatIn(
  command: CommandUnknownOpts,
  {
    format,
    output = '-',
  }: { readonly format?: string | undefined; readonly output?: string | undefined },
): string {
  const [first = 'text', ...others] = formatsOf(command) ?? [];
  return formatOf([first, ...others], { format, output });
}

function formatsOf(command: CommandUnknownOpts): readonly string[] | undefined {
  return command.options.find(({ long }) => long === '--format')?.argChoices;
}

function formatByEnding<F extends string>(formats: readonly F[], output: string): F | undefined {
  const meant = [ENDINGS[extname(output).toLowerCase()]].flat();
  return formats.find((it) => meant.includes(it));
}

/** Endings that say nothing of the format, or name one that other options choose. */
const PLAIN = ['', '.txt', '.simplices', '.windows'];

interface OutputOptions {
  readonly format?: string;
  readonly output?: string;
  readonly reporter?: string;
}

/** Tells a person that a command cannot write what the ending of its output stands for. */
export async function noteEnding({ note }: Context, command: CommandUnknownOpts): Promise<void> {
  const formats = formatsOf(command);
  const { format, output = '', reporter = 'human' } = command.opts() as OutputOptions;
  const ending = extname(output);
  if (!formats || format !== undefined || reporter !== 'human' || PLAIN.includes(ending)) return;
  if (formatByEnding(formats, output) !== undefined) return;
  await note(
    `${visible(output)}: written as ${formats[0]}, since ${ending} stands for none of the ` +
      `formats (--format: ${formats.join(', ')})\n`,
  );
}

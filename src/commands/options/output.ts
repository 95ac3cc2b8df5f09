import { extname } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { visible } from '../../support/text/escape.js';
import { list } from '../../support/text/list.js';
import { usageError } from '../framework/command-error.js';
import type { OutputForm } from '../framework/declare/declaration.js';
import type { Context } from '../framework/host/context.js';
import { checkBinaryFile } from '../framework/output/binary-file.js';
import { EXTENSIONS, formatByExtension, formatOf, selects } from './specs/output.js';

/** Like `formatOf`, using the formats that a command declares, or text if it declares none. */
export function formatIn(
  command: CommandUnknownOpts,
  { format, output = '-' }: OutputForm,
): string {
  const [first = 'text', ...others] = formatsOf(command) ?? [];
  return formatOf([first, ...others], { format, output });
}

function formatsOf(command: CommandUnknownOpts): readonly string[] | undefined {
  return command.options.find(({ long }) => long === '--format')?.argChoices;
}

/** Extensions that imply no format, or a format that other options select. */
const NEUTRAL_EXTENSIONS = ['', '.txt', '.simplices', '.windows'];

/** Well-known formats that no command writes. */
const UNSUPPORTED_EXTENSIONS =
  /^\.(jpe?g|gif|webp|avif|bmp|tiff?|e?ps|docx?|odt|rtf|epub|pptx?|odp|xlsx?|ods|zip|gz|mp4)$/;

/** The command to suggest for an extension that the current command cannot write. */
const WRITERS: Readonly<Record<string, string>> = {
  '.svg': 'draw',
  '.png': 'draw',
  '.pdf': 'draw',
  '.tex': 'draw',
  '.html': 'explore',
  '.chain': 'generate',
  '.proof': 'generate',
};

/** These commands have no `--format`, and always write a web page. */
const PAGE_COMMANDS = ['explore', 'lesson'];

/**
 * Checks the output file's extension. If no option names the format, an unknown extension gets the
 * default format, with a note.
 * @throws CommandError for a well-known extension that the command or the format cannot write
 */
export async function checkExtension(
  { note }: Context,
  command: CommandUnknownOpts,
): Promise<void> {
  const options = command.opts() as OutputForm & { readonly export?: string };
  const { output = '', reporter = 'human' } = options;
  const extension = extname(output).toLowerCase();
  const named = options.format ?? options.export;
  if (named !== undefined) return checkBinaryFile(output, named, extensionOf(named));
  if (NEUTRAL_EXTENSIONS.includes(extension)) return;
  // Each starter has its own extension, which `new` checks.
  if (command.name() === 'new') return;
  const declared = formatsOf(command);
  const formats = declared ?? [PAGE_COMMANDS.includes(command.name()) ? 'html' : 'text'];
  if (formatByExtension(formats, output) !== undefined) return;
  const isUnsupported = UNSUPPORTED_EXTENSIONS.test(extension);
  if (!isUnsupported && (options.json || reporter !== 'human')) return;
  // Plain text is valid Markdown.
  if (isUnsupported || (extension in EXTENSIONS && extension !== '.md'))
    throw usageError(
      `unsupported extension ${extension} for "${command.name()}"`,
      extensionHint(command, formats, extension),
    );
  if (declared !== undefined)
    await note(
      `${visible(output)}: note: writing ${formats[0]} format, because ${visible(extension)} ` +
        `selects no format (use --format ${list(formats, 'or')})\n`,
    );
}

/** The formats that write LaTeX, but that no extension selects. */
const OTHER_LATEX_FORMATS = ['exam', 'beamer'];

function extensionOf(format: string): string | undefined {
  if (format === 'text') return '.txt';
  if (OTHER_LATEX_FORMATS.includes(format)) return '.tex';
  return Object.keys(EXTENSIONS).find((extension) => selects(extension, format));
}

/** Names the option, the extensions or the command to use instead. */
function extensionHint(
  { options }: CommandUnknownOpts,
  formats: readonly string[],
  extension: string,
): string {
  const format = String(EXTENSIONS[extension]);
  const exports = options.find(({ long }) => long === '--export')?.argChoices;
  if (exports?.includes(format)) return `add --export ${format}`;
  if (format === 'chain' && options.some(({ flags }) => flags === '--chain <file>'))
    return 'use --chain to save the chain, because -o draws it';
  if (format === 'json' && options.some(({ long }) => long === '--json')) return 'add --json';
  const supported = [...new Set(formats.flatMap((it) => extensionOf(it) ?? []))];
  const writer = WRITERS[extension];
  const other = writer === undefined ? '' : `, or use "sameview ${writer}" to write ${extension}`;
  return `use ${list(supported, 'or')}${other}`;
}

import { isExecution } from '../../model/notation/parse.js';
import { slideNotationHint } from '../../proof/advice/slide-notation.js';
import { plainNotation } from '../../proof/read/markup/markup.js';
import { termsOf } from '../../proof/read/terms.js';
import { bytesOf } from '../../support/input/bytes.js';
import { openInput } from '../../support/input/input.js';
import { shellWord } from '../../support/text/shell.js';
import type { Context } from '../framework/host/context.js';
import { exists } from '../framework/host/files.js';
import { type InputFile, openFile, readFrom, STDIN } from '../framework/input/input.js';
import { isFragment } from './fragment.js';

/** What diagnostics call a chain on the command line. */
const ARGUMENT = 'the chain';

/**
 * Opens a file, or else the chain that the argument itself is, such as `α^0 ≈ α^1`.
 * @param operands the command's other inputs. Among several chains, each is called by its text
 */
export async function openFileOrChain(
  context: Context,
  argument: string,
  {
    reusesBuffer,
    operands,
  }: { readonly reusesBuffer: boolean; readonly operands: readonly string[] },
): Promise<InputFile> {
  // Compiling the patterns of `isChain` takes longer than checking a small file, so it comes last.
  if (argument === '-' || (await exists(context.files, argument)) || !isClaim(argument)) {
    const file = await openFile(context, argument, readFrom(context, argument, reusesBuffer));
    return context.stdinIsArgument ? { ...file, isFragment: isFragment(file.input) } : file;
  }

  const name = operands.filter(isChain).length > 1 ? argument : ARGUMENT;
  context.addSource(name, argument);

  const reading = context.reading(name);
  reading.expectsHeader = false;
  const input = await openInput(bytesOf(argument), reading);
  reading.expectsHeader = input.format?.isDeclared === true;
  const quoted = shellWord(argument, context.shell);
  return { path: '-', name, quoted, input, isFragment: isFragment(input) };
}

/** Whether an input is the text of an argument, and neither a file nor standard input. */
export function isQuoted({ path, name }: InputFile): boolean {
  return path === '-' && name !== STDIN;
}

/** Whether an input is a chain in quotes that could not be a file, so that no line can be added. */
export function isQuotedFragment(file: InputFile): boolean {
  return file.isFragment === true && isQuoted(file);
}

const EXTENSION_OR_SLASH = /\.\w+$|\//;

/** The slides' other relations are read as chains too, so that their errors get a hint. */
function isClaim(text: string): boolean {
  return isChain(text) || (!EXTENSION_OR_SLASH.test(text) && slideNotationHint(text) !== undefined);
}

/**
 * Whether a text has a sign between two executions, on one line or across a line break. If the
 * sign has spaces around it, the executions may be mistyped, so that the error points at the
 * mistake instead of reporting a missing file.
 */
export function isChain(text: string): boolean {
  const lines = text.split(/\r?\n/);
  return hasSpacedSign(lines) || [lines.join(' '), ...lines].some(hasStep);
}

function hasSpacedSign(lines: readonly string[]): boolean {
  // A comment starts with #, and a forged message with *. Either may contain any text.
  const notation = lines.map((line) => line.split(/[#*]/, 1)[0]).join(' ');
  return /\S\s+[~≈]\S*\s+\S/.test(plainNotation(notation));
}

/** Whether one execution follows another, perhaps across an ellipsis. */
function hasStep(line: string): boolean {
  const terms = Array.from(termsOf(plainNotation(line)), ({ text }) => text);
  const areExecutions = terms.filter((term) => term !== '…').map((term) => isExecution(term));
  return areExecutions.some((isOne, index) => isOne && areExecutions[index + 1]);
}

import { isExecution } from '../../model/notation/parse.js';
import { slideNotationHint } from '../../proof/advice/slide-notation.js';
import { plainNotation } from '../../proof/read/markup.js';
import { termsOf } from '../../proof/read/terms.js';
import { bytesOf } from '../../support/input/bytes.js';
import { openInput } from '../../support/input/input.js';
import { shellWord } from '../../support/text/shell.js';
import type { Context } from '../framework/host/context.js';
import { exists } from '../framework/host/files.js';
import { type InputFile, openFile, readFrom } from '../framework/input/input.js';

/** What diagnostics call a chain on the command line. */
const ARGUMENT = 'the chain';

/** Opens a file, or else the chain that the argument itself is, such as `α^0 ≈ α^1`. */
export async function openFileOrChain(
  context: Context,
  path: string,
  { reusesBuffer }: { readonly reusesBuffer: boolean },
): Promise<InputFile> {
  // Compiling the patterns of `isChain` takes longer than checking a small file, so it comes last.
  if (path === '-' || (await exists(context.files, path)) || !isClaim(path))
    return openFile(context, path, readFrom(context, path, reusesBuffer));
  const name = context.argv.filter(isChain).length > 1 ? path : ARGUMENT;
  context.addSource(name, path);
  const reading = Object.assign(context.reading(name), { expectsHeader: false });
  const input = await openInput(bytesOf(path), reading);
  return { path: '-', name, quoted: shellWord(path, context.shell), input };
}

/** The slides' other relations are read as chains too, so that their errors get a hint. */
function isClaim(text: string): boolean {
  return isChain(text) || (!/\.\w+$|\//.test(text) && slideNotationHint(text) !== undefined);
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

function hasStep(line: string): boolean {
  const terms = [...termsOf(plainNotation(line))];
  const executions = terms.map((it) => it.text).filter((it) => it !== '…');
  return executions.some((it, i) => i > 0 && isExecution(it) && isExecution(executions[i - 1]!));
}

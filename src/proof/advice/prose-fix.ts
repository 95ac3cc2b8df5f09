import type { Model } from '../../kernel/model/model.js';
import { bytesOf } from '../../support/input/bytes.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { editedLines, fixOf } from '../../support/input/fix.js';
import { isHeaderLine } from '../../support/input/preamble.js';
import { TextReader } from '../../support/input/text-reader.js';
import type { CheckedSource, RejectedChain } from '../check/checked-chain.js';
import { linesIn } from '../check/draft-lines.js';
import { type ChainFault, codeOf, positionOf } from '../faults/faults.js';
import { codeIn, inserting } from '../fix/draft.js';
import { EditGate } from '../fix/gate.js';
import { isProse, remarkOffset } from '../fix/prose-lines.js';
import { isModelLine } from '../read/model-line.js';
import type { Unreadable } from '../read/step.js';
import { type ChainBody, ChainGrammar } from '../read/text.js';
import { suppliedModel } from '../requirements/requirements.js';

/** If the reader has stopped at prose, returns the fix that turns all prose into comments. */
export async function proseFix(
  { source }: RejectedChain,
  fault: ChainFault,
): Promise<Required<Pick<Diagnostic, 'hint' | 'fix'>> | undefined> {
  const lines = codeOf(fault) === 'format.syntax' ? linesIn(source) : undefined;
  if (!source || !lines) {
    return undefined;
  }

  const marker = lines.some((line) => codeIn(line).includes('\\')) ? '%' : '#';
  const titleEdits = titleLines(lines).map((line) => inserting(line, 0, `${marker} `));
  const untitled = editedLines(lines, titleEdits);
  const { model, errors } = unreadableLines(untitled, source);
  if (model === undefined) {
    return undefined;
  }

  const candidates = errors
    .flatMap((error) => proseStart(error, untitled, model) ?? [])
    .map(({ line, offset }) => inserting(line, offset, `${marker} `));
  const remaining = unreadableLines(editedLines(untitled, candidates), source);
  // A text that is nothing but prose is no chain, and comments would only make it empty.
  if (remaining.model === undefined) {
    return undefined;
  }

  // If a step cannot be read without its parentheses either, they may be a part of it.
  const bodyEdits = candidates.filter(({ line }) =>
    remaining.errors.every(({ diagnostic }) => diagnostic.at?.line !== line),
  );

  const edits = [...titleEdits, ...bodyEdits];
  if (!edits.some(({ line }) => line === positionOf(fault)?.line)) {
    return undefined;
  }
  // The gate compares two texts in their model, which cannot be read while a title is above it.
  if (!(await new EditGate({ source, lines: untitled, model, fault }).admits(bodyEdits))) {
    return undefined;
  }

  const remedy = edits.length > 1 ? 'all prose into comments' : 'it into a comment';
  return {
    hint: `this looks like prose, which a chain cannot have; turn ${remedy} with ${marker}`,
    fix: fixOf(lines, edits, source.reading.lineEnd),
  };
}

/** The numbers of the lines of prose before the model line. The reader skips any above a header. */
function titleLines(lines: readonly string[]): readonly number[] {
  const modelIndex = lines.findIndex((line) => isModelLine(codeIn(line)));
  const above = lines.slice(0, Math.max(modelIndex, 0)).map((line) => codeIn(line));
  if (above.some((line) => /^\s*[~≈]/.test(line))) {
    return [];
  }

  const headerIndex = above.findIndex((line) => isHeaderLine(line, false));
  return above.flatMap((line, i) => (i > headerIndex && isProse(line) ? i + 1 : []));
}

/** Parses each line below the model line, and does not stop at an error. */
function unreadableLines(
  lines: readonly string[],
  source: CheckedSource,
): { readonly model: Model | undefined; readonly errors: readonly Unreadable[] } {
  const errors: Unreadable[] = [];
  const reading = source.reading.withoutNotes();
  const grammar = new ChainGrammar<true, ChainBody<true>>(
    suppliedModel(source.options),
    reading,
    ({ definitions }) => ({
      definitions,
      count: 1,
      mayStandAlone: true,
      add(line) {
        if ('kind' in line) {
          errors.push(line);
        }
        return undefined;
      },
      end: () => true,
    }),
  );

  const reader = new TextReader(grammar, undefined, reading);
  if (!reader.write(bytesOf(`${lines.join('\n')}\n`))) {
    reader.end();
  }
  return { model: grammar.body?.definitions.model, errors };
}

/** Finds the prose on a line with an error, unless the reader can correct that line. */
function proseStart(
  { diagnostic: { at }, remedy }: Unreadable,
  lines: readonly string[],
  { n }: Model,
): { readonly line: number; readonly offset: number } | undefined {
  if (at === undefined || remedy !== undefined) {
    return undefined;
  }

  const code = codeIn(lines[at.line - 1]);
  const offset = isProse(code, n) ? code.search(/\S/) : remarkOffset(code, n);
  return offset === undefined ? undefined : { line: at.line, offset };
}

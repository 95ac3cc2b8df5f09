import { isExecution } from '../../model/notation/parse.js';
import { bytesOf } from '../../support/input/bytes.js';
import { FENCE_NOTE } from '../../support/input/code-fence.js';
import { FORMATS } from '../../support/input/format.js';
import { LineEndings, type TextLine } from '../../support/input/lines.js';
import { Reading } from '../../support/input/reading.js';
import { QUOTE_NOTE, type TextGrammar, TextReader } from '../../support/input/text-reader.js';
import { plainLine } from './markup/markup.js';
import { WrappedLines } from './markup/wrapped-lines.js';
import { modelGrammar } from './model-line.js';
import { termsOf } from './terms.js';

/** The model line and the first execution of a chain without a header. */
export interface ChainStart {
  /** Whether they follow a code fence or a quote marker, as they do in a document. */
  readonly isQuoted: boolean;
}

/**
 * Reads a text as far as its first execution. Returns undefined unless it starts with a model line
 * and an execution. Neither has to be valid, and nothing after them has to be readable.
 */
export function readChainStart(text: string): ChainStart | undefined {
  if (!mayStartWithModel(text)) {
    return undefined;
  }

  const reading = new Reading();
  const reader = new TextReader(startGrammar(reading), undefined, reading);
  const bytes = new LineEndings().write(bytesOf(`${ASSUMED_HEADER}\n${text}\n`));
  const result = reader.write(bytes) ?? reader.end();
  if (result !== 'execution') {
    return undefined;
  }
  return { isQuoted: reading.notes.some(({ message }) => QUOTATION_NOTES.includes(message)) };
}

/** Matches a line with a letter, unless a comment or a code fence comes before that letter. */
const LINE_WITH_WORD = /^[^a-z#%`~\r\n]*[a-z].*/im;

/** Rules out most files in a folder, for which even creating a reader would take too long. */
function mayStartWithModel(text: string): boolean {
  const [line = ''] = LINE_WITH_WORD.exec(text) ?? [];
  return /\bn\s*=/i.test(line);
}

/** Without a header, the reader would search the whole text for one before it reads any line. */
const ASSUMED_HEADER = `sameview/chain ${FORMATS.chain.latest}`;

const QUOTATION_NOTES: readonly string[] = [FENCE_NOTE, QUOTE_NOTE];

type FirstTerm = 'execution' | 'other';

/** The text format of chains, with a body that ends at its first term. */
function startGrammar(reading: Reading): TextGrammar<FirstTerm> {
  const line = (typed: TextLine): FirstTerm | undefined => {
    // A line may have nothing but markup, or only a clause for the statements below it.
    const [term] = termsOf(plainLine(typed, reading)?.text ?? '');
    if (term === undefined || term.sign === 'for') {
      return undefined;
    }
    return isExecution(term.text) ? 'execution' : 'other';
  };

  return {
    format: 'chain',
    hasPercentComments: true,
    modelLine: (version) => modelGrammar(version, {}),
    joiner: () => new WrappedLines(reading, line),
    line,
    end: () => 'other',
  };
}

import type { Model } from '../../../kernel/model/model.js';
import { modelDiagnostic } from '../../../model/notation/explain-execution.js';
import { GrowingBuffer } from '../../../support/input/bytes.js';
import { openWithoutConflict } from '../../../support/input/conflict.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  MAX_OTHERS,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import { FORMATS } from '../../../support/input/format.js';
import type { ModelGrammar, ModelLine } from '../../../support/input/header.js';
import type { TextSource } from '../../../support/input/input.js';
import type { TextLine } from '../../../support/input/lines.js';
import { type Reader, read, WholeReader } from '../../../support/input/reader.js';
import type { Reading } from '../../../support/input/reading.js';
import {
  type Normalizer,
  type TextGrammar,
  TextReader,
} from '../../../support/input/text-reader.js';
import { firstOfLine, modelGrammar, modelOfLine } from '../../read/model-line.js';
import { errorInLine, parse } from './parse.js';
import { type ParsedProof, type ParseResult, type ProofSource, resolved } from './result.js';
import { type Line, tokenize } from './tokens.js';

/** Maximum size of a proof, in bytes. */
const MAX_BYTES = 1 << 20;

/** A text that is not a proof yet, with what is needed to try fixes on it. */
export interface UnreadProof extends Invalid {
  readonly source?: ProofSource;
  readonly model?: Model | undefined;
}

/** Reads a proof, as text or JSON. It also keeps a text that has an error. */
export async function readProofDraft(chunks: TextSource): Promise<ParsedProof | UnreadProof> {
  return read<ParsedProof | UnreadProof>(
    await openWithoutConflict(chunks),
    async ({ isJson, reading }) =>
      isJson
        ? new WholeReader(MAX_BYTES, (await import('#proof-json')).readJson)
        : textReader(reading),
  );
}

/** After an error, a longer text is not read to its end. */
const MAX_DRAFT_BYTES = 50_000;

/** Keeps the text, so that fixes can be tried on it. */
function textReader(reading: Reading): Reader<ParsedProof | UnreadProof> {
  const grammar = new ProofGrammar(reading);
  const reader = new TextReader(grammar, MAX_BYTES, reading);
  const text = new GrowingBuffer();
  let error: ParseResult | undefined;
  return {
    limit: MAX_BYTES,
    write(chunk) {
      text.add(chunk);
      error ??= reader.write(chunk);
      return text.length > MAX_DRAFT_BYTES ? error : undefined;
    },
    end: () => ({
      ...(error ?? reader.end()),
      model: grammar.statedModel,
      source: { text: text.bytes, reading },
    }),
  };
}

/** The values that a proof with lemmas is always about, by their keys in a chain's model line. */
const FIXED: Readonly<Record<string, string | undefined>> = {
  failures: 'crash',
  values: '2',
  validity: 'weak',
  uniform: '0',
  deadline: undefined,
};

/** The text format for proofs: an optional model line, then the lemmas and the theorem. */
class ProofGrammar implements TextGrammar<ParseResult> {
  readonly format = 'proof';
  readonly isProse = isProseAroundLemmas;
  readonly #lines: Line[] = [];
  /** The errors of the lines that could not be split into tokens. */
  readonly #tokenErrors: Diagnostic[] = [];
  #usesTabs: boolean | undefined;
  statedModel: Model | undefined;

  constructor(readonly reading: Reading) {}

  modelLine(): ModelGrammar {
    return { ...modelGrammar(FORMATS.chain.latest!, {}), mayBeMissing: true };
  }

  model(line: ModelLine): Diagnostic | undefined {
    const stated = (key: string): string | undefined => line.word(key)?.replace(/^false$/i, '0');
    const other = Object.keys(FIXED).find((key) => (stated(key) ?? FIXED[key]) !== FIXED[key]);
    if (other) {
      const message = `a proof with lemmas does not support ${other}=${line.word(other)}`;
      return diagnosticOf('format.schema', line.at(other), message, 'remove it, or write a chain');
    }
    const first = firstOfLine(line, this.reading.first);
    if (typeof first !== 'number') return first;
    this.reading.first = first;
    const { n, f, rounds } = modelOfLine(line);
    this.statedModel = { n, f, rounds };
    return modelDiagnostic(this.statedModel, line.at);
  }

  line(line: TextLine, normalize: Normalizer): ParseResult | undefined {
    if (line.indent > 0) this.#usesTabs ??= line.text[0] === '\t';
    let tokens = tokenize(line, this.#usesTabs);
    const plain = 'kind' in tokens ? normalize(line) : undefined;
    if (plain) tokens = tokenize(plain, this.#usesTabs);
    if ('kind' in tokens) this.#tokenErrors.push(tokens.diagnostic);
    else this.#lines.push(tokens);
    const hasEnoughErrors = this.#tokenErrors.length > MAX_OTHERS;
    return hasEnoughErrors ? this.end({ line: line.number, column: 1 }) : undefined;
  }

  end(end: Position): ParseResult {
    const parsed = parse(this.#lines, end);
    const [tokenError] = this.#tokenErrors;
    if (tokenError && !('kind' in parsed && byLine(parsed.diagnostic, tokenError) < 0))
      return this.#withOthers(tokenError);
    if ('kind' in parsed) return this.#withOthers(parsed.diagnostic);
    const { proof, places } = parsed;
    return resolved(proof, this.statedModel, (path) => places.at(proof, path));
  }

  /** Each later line is parsed alone, so that its error cannot follow from an earlier one. */
  #withOthers(first: Diagnostic): Invalid {
    const others = this.#lines
      .flatMap((line, i) => (continues(line, this.#lines[i - 1]) ? [] : (errorInLine(line) ?? [])))
      .concat(this.#tokenErrors)
      .filter((other) => byLine(first, other) < 0)
      .sort(byLine)
      .slice(0, MAX_OTHERS);
    return toInvalid(others.length > 0 ? { ...first, others } : first);
  }
}

function byLine(a: Diagnostic, b: Diagnostic): number {
  return a.at!.line - b.at!.line;
}

/** Whether a line is the rest of the line above, which then has an error of its own. */
function continues(line: Line, above: Line | undefined): boolean {
  return above?.number === line.number - 1 && ['and', ','].includes(above.tokens.at(-1)!.text);
}

/** Whether a line neither starts a lemma or the theorem, nor belongs to one. */
export function isProseAroundLemmas({ text, indent }: TextLine): boolean {
  return indent === 0 && !/^(?:lemma|theorem)\b/.test(text);
}

import type { Model } from '../../../kernel/model/model.js';
import { modelDiagnostic } from '../../../model/notation/explain-execution.js';
import { GrowingBuffer } from '../../../support/input/bytes.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  type Position,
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
import { parse } from './parse.js';
import { type ProofResult, resolved } from './result.js';
import { type Line, tokenize } from './tokens.js';

/** Maximum size of a proof, in bytes. */
const MAX_BYTES = 1 << 20;

/** Reads a proof, as text or JSON. */
export function readProof(chunks: TextSource): Promise<ProofResult> {
  return read<ProofResult>(chunks, async ({ isJson, reading }) =>
    isJson
      ? new WholeReader(MAX_BYTES, (await import('#proof-json')).readJson)
      : textReader(reading),
  );
}

/** Keeps the text, so that fixes can be tried on it. */
function textReader(reading: Reading): Reader<ProofResult> {
  const reader = new TextReader(new ProofGrammar(reading), MAX_BYTES, reading);
  const text = new GrowingBuffer();
  return {
    limit: MAX_BYTES,
    write(chunk) {
      text.add(chunk);
      return reader.write(chunk);
    },
    end() {
      const read = reader.end();
      return read.kind === 'proof' ? { ...read, source: { text: text.bytes, reading } } : read;
    },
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
class ProofGrammar implements TextGrammar<ProofResult> {
  readonly format = 'proof';
  readonly #lines: Line[] = [];
  #model: Model | undefined;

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
    this.#model = { n, f, rounds };
    return modelDiagnostic(this.#model, line.at);
  }

  line(line: TextLine, normalize: Normalizer): Invalid | undefined {
    let tokens = tokenize(line);
    const plain = 'kind' in tokens ? normalize(line) : undefined;
    if (plain) tokens = tokenize(plain);
    if ('kind' in tokens) return tokens;
    this.#lines.push(tokens);
    return undefined;
  }

  end(end: Position): ProofResult {
    const parsed = parse(this.#lines, end);
    if ('kind' in parsed) return parsed;
    const { proof, places } = parsed;
    return resolved(proof, this.#model, (path) => places.at(proof, path));
  }
}

import type { Diagnostic, Invalid, Position } from '../../../input/diagnostic.js';
import type { ModelGrammar, ModelLine } from '../../../input/header.js';
import type { TextSource } from '../../../input/input.js';
import type { TextLine } from '../../../input/lines.js';
import { read, WholeReader } from '../../../input/reader.js';
import { type Normalizer, type TextGrammar, TextReader } from '../../../input/text-reader.js';
import type { Model } from '../../../kernel/model/model.js';
import { modelDiagnostic } from '../../../model/notation/explain-execution.js';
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
      : new TextReader(new ProofGrammar(), MAX_BYTES, reading),
  );
}

const MODEL: ModelGrammar = {
  needed: ['n', 'f', 'rounds'],
  optional: [],
  words: [],
  example: 'n=3 f=1 rounds=1',
  mayBeMissing: true,
};

/** The text format for proofs: an optional model line, then the lemmas and the theorem. */
class ProofGrammar implements TextGrammar<ProofResult> {
  readonly format = 'proof';
  readonly #lines: Line[] = [];
  #model: Model | undefined;

  modelLine(): ModelGrammar {
    return MODEL;
  }

  model(line: ModelLine): Diagnostic | undefined {
    const [n, f, rounds] = [line.number('n')!, line.number('f')!, line.number('rounds')!];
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

import type { Path } from '../../kernel/model/model.js';
import {
  type SetAgreementModel,
  setAgreementModelFault,
} from '../../kernel/set-agreement/model.js';
import type { Simplex } from '../../kernel/set-agreement/verdict.js';
import { formatExecution } from '../../model/notation/notation.js';
import { openWithoutConflict } from '../../support/input/conflict.js';
import {
  type Diagnostic,
  type Invalid,
  invalid,
  type Position,
} from '../../support/input/diagnostic.js';
import { firstLine } from '../../support/input/format.js';
import type { ModelGrammar, ModelLine } from '../../support/input/header.js';
import type { Chunks } from '../../support/input/input.js';
import type { TextLine } from '../../support/input/lines.js';
import { read } from '../../support/input/reader.js';
import type { Reading } from '../../support/input/reading.js';
import { type Normalizer, type TextGrammar, TextReader } from '../../support/input/text-reader.js';
import { readExecution } from '../read/execution.js';
import { modelOfLine } from '../read/model-line.js';
import type { ReadResult } from '../read/step.js';
import { explainSetAgreementModelFault } from './explain.js';
import { setAgreementModelText } from './provable.js';

/**
 * Reads a lower-bound proof for k-set agreement from a stream of bytes. The proof is a list of
 * simplices, each of which is an execution with k + 1 of its correct processes.
 */
export async function readSimplices(chunks: Chunks, sink: SimplexSink): Promise<ReadResult> {
  return read<ReadResult>(
    await openWithoutConflict(chunks),
    ({ reading }) => new TextReader(new SimplicesGrammar(sink, reading), undefined, reading),
  );
}

/** The lines before the first simplex. */
export function simplicesHeader(model: SetAgreementModel): string {
  return `${firstLine('simplices')}\n${setAgreementModelText(model)}\n\n`;
}

export function simplexLine({ execution, processes }: Simplex): string {
  return `${processes.map((p) => `p${p}`).join()} ${formatExecution(execution)}\n`;
}

/** Receives simplices while they are read. */
export interface SimplexSink {
  /** Receives the model, already validated, before any simplex. */
  model(model: SetAgreementModel): void;
  /** Receives the next simplex. To stop the reader, return the path to a fault in the simplex. */
  simplex(simplex: Simplex, at: Position): Path | undefined;
}

const MODEL: ModelGrammar = {
  needed: ['n', 'f', 'rounds', 'agreement'],
  optional: ['failures'],
  words: ['failures'],
  example: 'n=5 f=2 rounds=1 agreement=2',
};

/**
 * The text format for simplices. The model line (`n=5 f=2 rounds=1 agreement=2`) is followed by one
 * simplex per line: its processes, then its execution, as in `p0,p1,p2 00012 p3@1-p0`.
 */
class SimplicesGrammar implements TextGrammar<ReadResult> {
  readonly format = 'simplices';
  #model: SetAgreementModel | undefined;
  #last: Position | undefined;
  #count = 0;

  constructor(
    readonly sink: SimplexSink,
    readonly reading: Reading,
  ) {}

  modelLine(): ModelGrammar {
    return MODEL;
  }

  model(line: ModelLine): Diagnostic | undefined {
    const { n, f, rounds, ...kind } = modelOfLine(line);
    const model = { n, f, rounds, agreement: line.number('agreement')!, ...kind };
    const fault = setAgreementModelFault(model);
    if (fault)
      return {
        code: fault.code,
        at: line.at(String(fault.path[0])),
        ...explainSetAgreementModelFault(fault, model),
      };
    this.#model = model;
    this.sink.model(model);
    return undefined;
  }

  line(line: TextLine, normalize: Normalizer): ReadResult | undefined {
    const result = this.#read(line);
    // A line that fails to parse never reaches the sink, so it is safe to retry.
    const isSyntaxError = result?.kind === 'invalid' && result.diagnostic.code === 'format.syntax';
    const plain = isSyntaxError ? normalize(line) : undefined;
    return plain ? this.#read(plain) : result;
  }

  #read({ text, indent, number: line }: TextLine): ReadResult | undefined {
    const at = { line, column: indent + 1 };
    const [prefix = '', names = ''] = /^(p\d+(?:,p\d+)*)[ \t]+/.exec(text.slice(indent)) ?? [];
    if (prefix === '')
      return invalid(
        'format.syntax',
        at,
        'expected a process list such as "p0,p1,p2", followed by an execution',
        HINT,
      );
    const padded = text.slice(indent + prefix.length).padStart(text.length);
    const { reading } = this;
    const notation = readExecution(padded, { model: this.#model!, reading, hint: HINT, line });
    if (notation.kind === 'invalid') return this.#withSimplex(notation);
    if (notation.kind === 'no-execution')
      return invalid('format.syntax', at, notation.message, notation.hint);
    const processes = names.split(',').map((name) => Number(name.slice(1)));
    const path = this.sink.simplex({ execution: notation.execution, processes }, at);
    this.#last = at;
    this.#count++;
    if (path === undefined) return undefined;
    const column =
      path[0] === 'processes' ? at.column + offsetOf(names, path[1]) : notation.columnOf(path);
    return { kind: 'stopped', at: { line, column } };
  }

  end(end: Position): ReadResult {
    return { kind: 'complete', at: this.#last ?? end };
  }

  /** Says which simplex has an invalid execution, as the kernel's faults do. */
  #withSimplex(error: Invalid): Invalid {
    const { diagnostic } = error;
    if (!diagnostic.code.startsWith('execution.')) return error;
    const message = `simplex ${this.#count + 1} has an invalid execution: ${diagnostic.message}`;
    return { ...error, diagnostic: { ...diagnostic, message } };
  }
}

const HINT =
  'write a simplex as "p0,p1,p2 00012 p3@1-p0": its processes, then the inputs and ' +
  'crashes of its execution';

/** The offset of a process in the list of names, or of the list if no index is given. */
function offsetOf(names: string, index: string | number | undefined): number {
  return index === undefined
    ? 0
    : names.split(',').slice(0, Number(index)).join(',').length + (index === 0 ? 0 : 1);
}

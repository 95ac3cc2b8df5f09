import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { normalizeModel } from '../../model/variant.js';
import { versionOf } from '../read/json/schema.js';
import {
  CRASHES,
  INPUTS,
  literal,
  NAME,
  PROCESS,
  REACHES,
  ROUND,
  WITNESS,
} from '../read/literals.js';
import { ByteWriter, type Written } from './byte-writer.js';
import { CoqWriter } from './coq.js';
import { TextWriter } from './text-writer.js';

export type ChainFormat = 'chain' | 'json' | 'ndjson' | 'coq';

/** Writes a chain step by step: its beginning, its executions, its end. */
export interface ChainWriter {
  begin(model: Model): void;
  execution(execution: Execution, witness: number | undefined, name: string | undefined): void;
  end(): void;
  /** The number of bytes that `take` would return. */
  readonly length: number;
  /**
   * Returns the UTF-8 bytes written since the last call. They stay valid until the first write
   * after the next call.
   */
  take(): Uint8Array;
}

export function chainWriter(format: ChainFormat): ChainWriter {
  if (format === 'coq') return new CoqWriter();
  return format === 'chain' ? new TextWriter() : new JsonWriter(format);
}

/** The text that surrounds the executions, which are themselves the same in JSON and NDJSON. */
const FRAMES = {
  json: { open: ',"executions":[', first: literal('\n'), next: literal(',\n'), close: '\n]}\n' },
  ndjson: { open: '}', first: literal('\n'), next: literal('\n'), close: '\n' },
} as const;
const CLOSE_BOTH = literal(']}');

/** Writes one execution after another. Copies a part if it is the same object as the last time. */
class JsonWriter extends ByteWriter implements ChainWriter {
  readonly #frame: (typeof FRAMES)['json' | 'ndjson'];
  #isFirst = true;
  #crashes: (Written<Crash> | undefined)[] = [];
  #inputs: Written<Execution['inputs']> | undefined;

  constructor(format: 'json' | 'ndjson') {
    super();
    this.#frame = FRAMES[format];
  }

  begin(model: Model): void {
    const plain = normalizeModel(model);
    this.text(
      `{"format":"sameview/chain","version":${versionOf(plain)},` +
        `"model":${JSON.stringify(plain)}${this.#frame.open}`,
    );
  }

  execution(
    { inputs, crashes, omissions }: Execution,
    witness: number | undefined,
    name: string | undefined,
  ): void {
    this.literal(this.#isFirst ? this.#frame.first : this.#frame.next);
    this.#isFirst = false;
    this.#writeInputs(inputs);
    for (let i = 0; i < crashes.length; i++) {
      if (i === 0) this.literal(CRASHES);
      else this.char(',');
      this.#writeCrash(crashes[i]!);
    }
    if (crashes.length > 0) this.char(']');
    if (omissions !== undefined && omissions.length > 0)
      this.text(`,"omissions":${JSON.stringify(omissions)}`);
    if (witness !== undefined) {
      this.literal(WITNESS);
      this.number(witness);
    }
    if (name !== undefined) {
      this.literal(NAME);
      this.text(JSON.stringify(name));
    }
    this.char('}');
  }

  end(): void {
    this.text(this.#frame.close);
  }

  override take(): Uint8Array {
    this.#crashes = [];
    this.#inputs = undefined;
    return super.take();
  }

  #writeInputs(inputs: Execution['inputs']): void {
    const known = this.#inputs;
    if (known?.part === inputs) this.repeat(known.from, known.to);
    else this.#encodeInputs(inputs);
  }

  #encodeInputs(inputs: Execution['inputs']): void {
    const from = this.length;
    this.literal(INPUTS);
    this.text(inputs.join(''));
    this.char('"');
    this.#inputs = { part: inputs, from, to: this.length };
  }

  #writeCrash(crash: Crash): void {
    const known = this.#crashes[crash.process];
    if (known?.part === crash) this.repeat(known.from, known.to);
    else this.#encodeCrash(crash);
  }

  #encodeCrash(crash: Crash): void {
    const from = this.length;
    this.literal(PROCESS);
    this.number(crash.process);
    this.literal(ROUND);
    this.number(crash.round);
    this.literal(REACHES);
    for (let i = 0; i < crash.reaches.length; i++) {
      if (i > 0) this.char(',');
      this.number(crash.reaches[i]!);
    }
    this.literal(CLOSE_BOTH);
    this.#crashes[crash.process] = { part: crash, from, to: this.length };
  }
}

import type { WindowFault } from '../../kernel/byzantine/checker.js';
import { modelDiagnostic } from '../../model/notation/explain-execution.js';
import { openWithoutConflict } from '../../support/input/conflict.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
} from '../../support/input/diagnostic.js';
import { firstLine } from '../../support/input/format.js';
import type { ModelGrammar, ModelLine } from '../../support/input/header.js';
import type { TextSource } from '../../support/input/input.js';
import type { TextLine } from '../../support/input/lines.js';
import { read } from '../../support/input/reader.js';
import { type Normalizer, type TextGrammar, TextReader } from '../../support/input/text-reader.js';
import { quote } from '../../support/text/json.js';
import { lookalikeIn } from '../../support/text/lookalike.js';
import type { NamedWindows } from './construction.js';
import { firstWindowFault } from './direction.js';
import { describeByzantine } from './explain.js';

/*
 * The text format for proofs that Byzantine consensus needs n > 3f. A line declares either a double
 * (a copy of a process, such as `p1=0` for p1 with input 0) or a window (the doubles that are
 * correct in one execution). See `kernel/byzantine/checker.ts`.
 */

/** A parsed and checked proof. `fault` is the diagnostic if the kernel rejects it. */
export interface CheckedWindows {
  readonly kind: 'windows';
  readonly proof: NamedWindows;
  readonly fault: Diagnostic | undefined;
}

/** The hexagon for 1,000 processes is 14 MB, and checking one window takes n² steps. */
const [MAX_BYTES, MAX_WINDOWS] = [32 << 20, 1000];

/**
 * Reads a file in the format `sameview/windows`, and checks the proof in it.
 * @param validity applies if the file states none
 */
export async function checkWindows(
  chunks: TextSource,
  validity?: 'sender',
): Promise<CheckedWindows | Invalid> {
  return read(
    await openWithoutConflict(chunks),
    ({ reading }) => new TextReader(new WindowsGrammar(validity, reading), MAX_BYTES, reading),
  );
}

/** Serialises a proof in the `sameview/windows` format. */
export function formatWindows(proof: NamedWindows): string {
  const { n, f, validity, doubles, windows, names, first } = proof;
  const model = [`n=${n} f=${f}`, validity && `validity=${validity}`, first && `first=${first}`];
  const named = (all: readonly number[]): string => all.map((it) => names[it]).join(' ');
  return [
    `${firstLine('windows')}\n${model.filter(Boolean).join(' ')}\n`,
    ...doubles.map(({ hears }, i) => `${names[i]} hears ${named(hears)}`),
    '',
    ...windows.map((it) => `${named(it)}  # ${describeByzantine(proof, it)}`),
    '',
  ].join('\n');
}

/** A letter distinguishes doubles of the same process with the same input. */
const NAME = /^p(0|[1-9]\d{0,8})=(\d)[a-z]?$/;
const WORDS = /[^ \t,]+/g;

const HINT = 'write a double as "p1=0 hears p0=1 p2=0" and a window as "p1=0 p2=0"';

/** Doubles and windows may appear in any order, so names are resolved at the end. */
class WindowsGrammar implements TextGrammar<CheckedWindows> {
  readonly format = 'windows';
  #model: Pick<NamedWindows, 'n' | 'f' | 'validity' | 'first'> = { n: 0, f: 0 };
  readonly #indexes = new Map<string, number>();
  readonly #doubles: TextLine[] = [];
  readonly #windows: TextLine[] = [];

  constructor(
    readonly defaultValidity: 'sender' | undefined,
    readonly reading: { first: number },
  ) {}

  modelLine(): ModelGrammar {
    return {
      needed: ['n', 'f'],
      optional: ['validity', 'first'],
      words: ['validity'],
      example: 'n=3 f=1',
    };
  }

  model(line: ModelLine): Diagnostic | undefined {
    const validity = line.word('validity') ?? this.defaultValidity;
    if (validity !== undefined && validity !== 'sender') {
      const hint = 'write validity=sender for a broadcast, or remove it for consensus';
      return diagnosticOf('format.schema', line.at('validity'), 'validity must be sender', hint);
    }
    const first = line.number('first') ?? this.reading.first;
    if (first > 1) return diagnosticOf('format.schema', line.at('first'), 'first must be 0 or 1');
    this.#model = {
      n: line.number('n')!,
      f: line.number('f')!,
      ...(validity && { validity }),
      ...(first !== 0 && { first }),
    };
    return modelDiagnostic({ ...this.#model, rounds: 0 }, line.at);
  }

  line(written: TextLine, normalize: Normalizer): Invalid | undefined {
    const line = normalize(written) ?? written;
    const words = wordsOf(line);
    const [name = '', verb] = words;
    const wrong = words.findIndex((it, i) => !NAME.test(it) && !(i === 1 && it === 'hears'));
    if (wrong >= 0) {
      const found = words[wrong]!;
      const message = lookalikeIn(found)?.message ?? `expected a double, found ${quote(found)}`;
      return invalid('format.syntax', positionOf(line, wrong), message, HINT);
    }
    if (verb === 'hears') return this.#declare(name, line);
    if (this.#windows.push(line) <= MAX_WINDOWS) return undefined;
    return invalid(
      'format.too-long',
      positionOf(line),
      `a proof can have at most ${MAX_WINDOWS} windows`,
    );
  }

  end(end: Position): CheckedWindows {
    const { first = 0 } = this.#model;
    const doubles = this.#doubles.map((line) => {
      const [name = '', , ...heard] = wordsOf(line);
      const [, process, input] = NAME.exec(name)!;
      return {
        process: Number(process) - first,
        input: Number(input),
        hears: heard.map(this.#indexOf),
      };
    });
    const windows = this.#windows.map((line) => wordsOf(line).map(this.#indexOf));
    const proof = { ...this.#model, doubles, windows, names: [...this.#indexes.keys()] };
    const found = firstWindowFault(proof);
    const fault =
      found &&
      diagnosticOf(found.fault.code, this.#positionOf(found.fault) ?? end, ...found.explanation);
    return { kind: 'windows', proof, fault };
  }

  #declare(name: string, line: TextLine): Invalid | undefined {
    if (this.#indexes.has(name)) {
      const hint = 'add a letter to distinguish doubles with the same input: p1=0 and p1=0b';
      return invalid('format.duplicate-key', positionOf(line), `${name} is declared twice`, hint);
    }
    this.#indexes.set(name, this.#doubles.push(line) - 1);
    return undefined;
  }

  /** An undeclared name gets an out-of-range index, which the kernel rejects. */
  readonly #indexOf = (name: string): number => {
    if (!this.#indexes.has(name)) this.#indexes.set(name, this.#indexes.size);
    return this.#indexes.get(name)!;
  };

  #positionOf(fault: WindowFault): Position | undefined {
    const [lines, first] = fault.code.startsWith('double.')
      ? [this.#doubles, 2]
      : [this.#windows, 0];
    const line = lines[fault.index];
    return line && positionOf(line, 'item' in fault ? first + fault.item : 0);
  }
}

function wordsOf({ text }: TextLine): readonly string[] {
  return text.match(WORDS) ?? [];
}

function positionOf({ text, number }: TextLine, word = 0): Position {
  const index = [...text.matchAll(WORDS)][word]?.index ?? 0;
  return { line: number, column: index + 1 };
}

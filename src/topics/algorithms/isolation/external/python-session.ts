import type { SourcePlace } from '../../algorithm/describe.js';
import { safeSnippet, ThrownByAlgorithm } from '../../algorithm/describe.js';
import {
  type AlgorithmFault,
  AlgorithmFaultError,
  type ShapeFault,
  type UnloadableFault,
} from '../../algorithm/fault.js';
import { NotPlainData } from '../../algorithm/message.js';
import type { ExternalOptions } from './options.js';
import type { PythonHost, PythonInterpreter } from './python-host.js';

/** A request to the driver: a method of `steps.py`, such as `messages.open`, and its arguments. */
type PythonRequest = readonly [string, ...unknown[]];

interface PythonReply {
  readonly value?: unknown;
  readonly failure?: PythonFailure;
  readonly printed: string;
}

/** See `failure.py`. */
interface PythonFailure {
  readonly kind:
    | 'threw'
    | 'message'
    | 'unloadable'
    | 'shape'
    | 'side-effect'
    | 'not-comparable'
    | 'time'
    | 'memory';
  readonly reason: string;
  readonly hint: string;
  /** More fields of the fault. */
  readonly facts: Pick<UnloadableFault, 'isSyntaxError'> &
    Pick<ShapeFault, 'choices'> &
    Pick<AlgorithmFault, 'details'>;
  readonly place: SourcePlace | null;
  /** Outermost first. */
  readonly frames: readonly {
    readonly file: string;
    readonly line: number;
    readonly name: string;
    readonly code: string | null;
  }[];
}

/** A larger cache is cleared. A Map holds at most 2^24 entries. */
const MAX_CACHED = 1 << 21;

/** Maximum number of printed lines to show during a search. */
const MAX_LINES = 20;
const OUTPUT_HIDDEN_NOTE =
  '(Further output is hidden. "sameview run" shows all output of one execution.)\n';

/**
 * A Python interpreter that runs the driver, with a cache of its replies. The driver is the package
 * in `sameview_driver/`, which calls the user's class on request.
 */
export class PythonSession {
  readonly #interpreter: PythonInterpreter;
  readonly #replies = new Map<string, PythonReply>();
  #printedLines = 0;
  /** Whether the algorithm's output is hidden. */
  isQuiet = false;
  /** False once a state could not be copied. */
  copiesStates = true;
  /** Set once the interpreter cannot be used any more. */
  #fatal: AlgorithmFaultError | undefined;

  /** @throws AlgorithmFaultError if there is no interpreter */
  constructor(
    readonly host: PythonHost,
    readonly options: ExternalOptions,
    hashSeed = 0,
  ) {
    this.#interpreter = host.start(hashSeed, (text) => this.#print(text));
  }

  /**
   * @param onCall is told which call of a batch has begun. Each call has its own time limit
   * @throws ThrownByAlgorithm, NotPlainData or AlgorithmFaultError
   */
  request<T>(request: PythonRequest, onCall?: (number: number) => void): T {
    return this.#resultOf(this.#exchange(request, onCall), true);
  }

  /**
   * Like `request`, but only the first request with this key reaches Python. Outside a search, its
   * output is repeated, so that `print` shows every call of the execution.
   */
  requestCached<T>(key: string, request: () => PythonRequest): T {
    const known = this.#replies.get(key);
    if (known) return this.#resultOf(known, !this.options.isSearch);
    if (this.#replies.size === MAX_CACHED) this.#replies.clear();
    const reply = this.#exchange(request());
    this.#replies.set(key, reply);
    return this.#resultOf(reply, true);
  }

  /** The result of an earlier `requestCached`, or undefined if there was none or it failed. */
  known<T>(key: string): T | undefined {
    return this.#replies.get(key)?.value as T | undefined;
  }

  /** Stores a result from a batch, as if `requestCached` had received it. */
  cacheResult(key: string, value: unknown): void {
    if (this.#replies.size === MAX_CACHED) this.#replies.clear();
    this.#replies.set(key, { value, printed: '' });
  }

  clearCache(): void {
    this.#replies.clear();
  }

  stop(): void {
    this.#interpreter.stop();
  }

  #exchange(request: PythonRequest, onCall?: (number: number) => void): PythonReply {
    if (this.#fatal) throw this.#fatal;
    const reply = this.#interpreter.exchange(JSON.stringify(request), onCall);
    if (typeof reply !== 'string') throw this.#fail(reply);
    return JSON.parse(reply) as PythonReply;
  }

  #resultOf<T>({ value, failure, printed }: PythonReply, isPrinted: boolean): T {
    if (isPrinted && printed !== '') this.#print(printed);
    if (failure === undefined) return value as T;
    const { kind, hint, frames, facts } = failure;
    const place = failure.place ?? undefined;
    const [reason, details] = [safeSnippet(() => failure.reason), traceback(frames)];
    switch (kind) {
      case 'threw': {
        const stack = frames.map(({ name, file, line }) => `${name} (${file}:${line})`).reverse();
        throw new ThrownByAlgorithm(reason, stack, details, place);
      }
      case 'message':
        throw new NotPlainData(reason, hint);
      case 'not-comparable':
        this.copiesStates = false;
        // Plain runs copy no states, so the interpreter is still of use.
        throw new AlgorithmFaultError({
          code: 'algorithm.not-comparable',
          reason,
          hint,
          needsPlainRuns: true,
        });
      case 'time':
      case 'memory':
        throw this.#fail({
          code: `algorithm.${kind}`,
          execution: undefined,
          call: undefined,
          details,
          place,
        });
      default:
        throw this.#fail({ code: `algorithm.${kind}`, reason, hint, details, place, ...facts });
    }
  }

  /** A search interleaves calls from many executions, so its output would only bury the verdict. */
  #print(text: string): void {
    const linesLeft = this.options.isSearch
      ? MAX_LINES - this.#printedLines
      : Number.POSITIVE_INFINITY;
    if (linesLeft < 0 || this.isQuiet) return;
    const lines = text.split(/(?<=\n)/);
    this.#printedLines += lines.length;
    this.host.print(
      lines.slice(0, linesLeft).join('') + (lines.length > linesLeft ? OUTPUT_HIDDEN_NOTE : ''),
    );
  }

  #fail(fault: AlgorithmFault): AlgorithmFaultError {
    this.stop();
    this.clearCache();
    this.#fatal = new AlgorithmFaultError(fault);
    return this.#fatal;
  }
}

/** The frames as Python prints them. */
function traceback(frames: PythonFailure['frames']): readonly string[] {
  const lines = frames.flatMap(({ file, line, name, code }) => [
    `  File "${file}", line ${line}, in ${name}`,
    ...(code ? [`    ${safeSnippet(() => code, 200)}`] : []),
  ]);
  return lines.length === 0 ? [] : ['Traceback (most recent call last):', ...lines];
}

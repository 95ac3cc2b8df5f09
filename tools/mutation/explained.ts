import type { Mutant } from './mutants.js';

interface Explained {
  readonly why: string;
  /** By file and line of code: how the line reads with the change. Only its beginning counts. */
  readonly changes: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}

/** Whether it is known why no test can notice this. */
export function isExplained({ file, code, changed }: Mutant): boolean {
  return EXPLAINED.some(({ changes }) =>
    changes[file]?.[beginning(code)]?.includes(beginning(changed)),
  );
}

export function beginning(code: string): string {
  return code.trim().slice(0, 80).trimEnd();
}

/** The changes of the kernel that no test can notice. */
export const EXPLAINED: readonly Explained[] = [
  {
    why: 'A loop takes one step too many. There is no process beyond the last word of a set.',
    changes: {
      'src/kernel/chain/difference.ts': {
        'for (let w = 0; w < this.#differ.length; w++) {': [
          'for (let w = 0; w <= this.#differ.length; w++) {',
        ],
        'for (let w = 0; w < this.#next.length; w++)': [
          'for (let w = 0; w <= this.#next.length; w++)',
        ],
        'for (let w = 0; w < this.#next.length; w++) this.#differ[w] = this.#next[w]!;': [
          'for (let w = 0; w <= this.#next.length; w++) this.#differ[w] = this.#next[w]!;',
        ],
        'for (let i = 0; i < this.#changes; i++)': ['for (let i = 0; i <= this.#changes; i++)'],
      },
      'src/kernel/chain/process-comparison.ts': {
        'for (let p = 0; p < n; p++)': ['for (let p = 0; p <= n; p++)'],
        'for (let p = 0; p < n; p++) {': ['for (let p = 0; p <= n; p++) {'],
        'for (let sender = 0; sender < a.model.n; sender++) {': [
          'for (let sender = 0; sender <= a.model.n; sender++) {',
        ],
      },
      'src/kernel/model/packed-execution.ts': {
        'for (let i = w; i < this.#digits.length; i += this.#words)': [
          'for (let i = w; i <= this.#digits.length; i += this.#words)',
        ],
        'for (let w = 0; w < seen.length; w++) seen[w] = 0;': [
          'for (let w = 0; w <= seen.length; w++) seen[w] = 0;',
        ],
        'for (let w = 0; w < seen.length; w++) {': ['for (let w = 0; w <= seen.length; w++) {'],
      },
      'src/kernel/set-agreement/views.ts': {
        'for (let q = 0; q < before.length; q++) if (pattern.hears(p, q, round)) seen.pus': [
          'for (let q = 0; q <= before.length; q++) if (pattern.hears(p, q, round)) seen.pu',
        ],
      },
      'src/kernel/proof/failure-pattern.ts': {
        'for (let w = 0; w < reached.length; w++) {': [
          'for (let w = 0; w <= reached.length; w++) {',
        ],
      },
    },
  },
  {
    why: 'A shortcut is not taken, or is taken too late: the answer is the same.',
    changes: {
      'src/kernel/chain/checker.ts': {
        'if (!isFaulty) this.#difference.propagate(before, after, witness);': [
          'if (true) this.#difference.propagate(before, after, witness);',
        ],
        'if (this.#difference.witness(this.#before, this.#after) !== undefined) return un': [
          'if (false) return undefined;',
        ],
        'if (!isFaulty && !this.#difference.has(witness)) return undefined;': [
          'if (false) return undefined;',
        ],
      },
      'src/kernel/chain/difference.ts': {
        'if (this.#differ[w] !== 0) first = 1;': ['if (true) first = 1;'],
        'if (from === NEVER) continue;': ['if (false) continue;'],
        'if (from < first) first = from;': ['if (from <= first) first = from;'],
        'return named === undefined ? this.witness(a, b) !== undefined : !this.has(named)': [
          'return true ? this.witness(a, b) !== undefined : !this.has(named);',
          'return named === undefined ? true : !this.has(named);',
        ],
      },
      'src/kernel/model/packed-execution.ts': {
        'if (this.#lost.size === 0) return sent;': ['if (false) return sent;'],
        'return mine === theirs && this.#sameCrash(other, p) ? loss : Math.min(mine, thei': [
          'return false ? loss : Math.min(mine, theirs, loss);',
        ],
        '#sameCrash(other: PackedExecution, p: number): boolean {': [
          '#sameCrash(other: PackedExecution, p: number): boolean {}',
        ],
        'for (let i = p * this.#words; i < (p + 1) * this.#words; i++)': [
          'for (let i = p * this.#words; i <= (p + 1) * this.#words; i++)',
        ],
        'if (this.#reached[i] !== other.#reached[i]) return false;': ['if (true) return false;'],
        'return true;': ['return false;'],
        'return limit === undefined ? undefined : this.#roundTaken(crashes, limit);': [
          'return false ? undefined : this.#roundTaken(crashes, limit);',
        ],
        'if (omissions.length === 0 && this.#copiedOmissions.length === 0) return undefin': [
          'if (false) return undefined;',
        ],
      },
      'src/kernel/set-agreement/views.ts': {
        'if (own === undefined || !pattern.computes(p, round)) return undefined;': [
          'if (false || !pattern.computes(p, round)) return undefined;',
        ],
      },
      'src/kernel/proof/checker.ts': {
        'const key = numbers.length === 0 ? place : `${place},${numbers}`;': [
          'const key = false ? place : `${place},${numbers}`;',
        ],
        'const example = key === undefined ? undefined : this.#examples.get(key);': [
          'const example = false ? undefined : this.#examples.get(key);',
        ],
      },
      'src/kernel/proof/failure-pattern.ts': {
        'let isOver = true;': ['let isOver = false;'],
        'if (isOver) break;': ['if (false) break;'],
      },
    },
  },
  {
    why: 'The initial or default contents of the list have no effect.',
    changes: {
      'src/kernel/chain/problem.ts': {
        'const { inputs, crashes, omissions = [] } = execution;': [
          'const { inputs, crashes, omissions = ["Stryker was here"] } = execution;',
        ],
      },
      'src/kernel/model/packed-execution.ts': {
        'readonly inputs: Value[] = [];': ['readonly inputs: Value[] = ["Stryker was here"];'],
        '#loadedInputs: readonly number[] = [];': [
          '#loadedInputs: readonly number[] = ["Stryker was here"];',
        ],
        'this.#crash = new Array(n).fill(undefined);': [
          'this.#crash = new Array().fill(undefined);',
        ],
      },
      'src/kernel/proof/checker.ts': {
        'if (key !== undefined) this.#examples.set(key, { ...checked, uses: [...checked.u': [
          'if (true) this.#examples.set(key, { ...checked, uses: [...checked.uses] });',
        ],
        'readonly #named: number[] = [];': ['readonly #named: number[] = ["Stryker was here"];'],
        '#numbers: number[] = [];': ['#numbers: number[] = ["Stryker was here"];'],
        'this.#isNamed = new Array<boolean>(n).fill(false);': [
          'this.#isNamed = new Array().fill(false);',
          'this.#isNamed = new Array<boolean>(n).fill(true);',
        ],
      },
    },
  },
  {
    why: 'A number only has to differ from others, or to be large enough.',
    changes: {
      'src/kernel/model/packed-execution.ts': {
        'this.#digits = new Int32Array((32 - Math.clz32(values - 1)) * this.#words);': [
          'this.#digits = new Int32Array((32 + Math.clz32(values - 1)) * this.#words);',
          'this.#digits = new Int32Array((32 - Math.clz32(values + 1)) * this.#words);',
        ],
        "const key = 2 * this.#messagesOf(process, round) + (kind === 'send' ? 1 : 0);": [
          "const key = 2 * this.#messagesOf(process, round) - (kind === 'send' ? 1 : 0);",
          "const key = 2 * this.#messagesOf(process, round) + (kind !== 'send' ? 1 : 0);",
        ],
        'return this.model.n * round + sender;': ['return this.model.n * round - sender;'],
      },
      'src/kernel/proof/checker.ts': {
        'const place = (index * 2048 + round) * 1024 + alive;': [
          'const place = (index * 2048 + round) * 1024 - alive;',
          'const place = (index * 2048 - round) * 1024 + alive;',
        ],
      },
    },
  },
  {
    why: 'It limits the work on proofs, and takes millions of steps to notice.',
    changes: {
      'src/kernel/proof/checker.ts': {
        'const [MAX_STEPS, MAX_STEPS_IN_CASE] = [40_000_000, 4_000_000];': [
          'const [MAX_STEPS, MAX_STEPS_IN_CASE] = [];',
        ],
        'const isOver = this.#steps > this.most || this.#steps - this.#stepsBefore > MAX_': [
          'const isOver = this.#steps > this.most || false;',
          'const isOver = this.#steps > this.most || this.#steps - this.#stepsBefore >= MAX',
          'const isOver = this.#steps > this.most || this.#steps + this.#stepsBefore > MAX_',
        ],
      },
    },
  },
  {
    why: 'It only affects values that cannot occur here.',
    changes: {
      'src/kernel/set-agreement/model.ts': {
        'return { n, f, rounds, ...(failures === undefined ? {} : { failures }), values:': [
          'return { n, f, rounds, ...(false ? {} : { failures }), values: agreement + 1 };',
        ],
      },
      'src/kernel/proof/checker.ts': {
        "if (statement.kind === 'for' && (statement.first === 'highest') !== undo) others": [
          "if (true && (statement.first === 'highest') !== undo) others.reverse();",
        ],
        "if (typeof part !== 'object' || part === null) return;": [
          "if (typeof part !== 'object' || false) return;",
        ],
      },
      'src/kernel/proof/failure-pattern.ts': {
        'return this.#reached[p]!.slice();': ['return this.#reached[p]!;'],
      },
    },
  },
];

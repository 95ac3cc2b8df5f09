import { FAILURES } from '../../model/failures/failure-kinds.js';
import { CHECK_OPTIONS } from '../check/option-table.js';
import { DRAW_OPTIONS } from '../draw/option-table.js';
import type { OptionSpec, OptionTable } from '../framework/declare/option-spec.js';
import { VERIFY_OPTIONS } from '../verify/option-table.js';
import { FIRST, failuresAmong, SIZE_OPTIONS, strategies, VALUES } from './specs/model.js';
import { formatsAmong } from './specs/output.js';
import { PROBLEM_OPTIONS } from './specs/problem.js';

export const MODEL_OPTIONS = {
  ...SIZE_OPTIONS,
  failures: failuresAmong([...FAILURES, 'clean-crash']),
  values: VALUES,
  ...PROBLEM_OPTIONS,
} as const;

/** The options of each of the library's six main functions. */
export const TABLES = {
  view: { ...MODEL_OPTIONS, first: FIRST },
  similar: { ...MODEL_OPTIONS, first: FIRST },
  generate: {
    ...MODEL_OPTIONS,
    failures: failuresAmong(FAILURES),
    first: FIRST,
    strategy: strategies('shortest'),
  },
  check: CHECK_OPTIONS,
  verify: VERIFY_OPTIONS,
  draw: {
    ...DRAW_OPTIONS,
    format: {
      ...formatsAmong(['text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid']),
      default: 'text',
    },
  },
} as const satisfies Record<string, OptionTable>;

export type FunctionName = keyof typeof TABLES;

/** The options that a function reads itself, because they are not parsed from a word. */
export const UNPARSED: Readonly<Record<FunctionName, readonly string[]>> = {
  view: [],
  similar: ['process'],
  generate: ['between'],
  check: ['strict', 'json', 'verbose', 'force'],
  verify: ['strict'],
  draw: ['strict', 'force'],
};

const FUNCTIONS = Object.keys(TABLES) as readonly FunctionName[];

/** Whether any of the six functions has this option. */
export function isOption(key: string): boolean {
  return FUNCTIONS.some((it) => nameInTable(it, key) || UNPARSED[it].includes(key));
}

/** An option may also be named after its long flag, as `processes` is for `n`. */
export function nameInTable(name: FunctionName, key: string): string | undefined {
  const table: OptionTable = TABLES[name];
  if (Object.hasOwn(table, key)) return key;
  const flag = `--${key.replace(/[A-Z]/g, (it) => `-${it.toLowerCase()}`)}`;
  return Object.keys(table).find((it) => longFlag(table[it]!) === flag);
}

/** `--min-links`. */
export function longFlag({ flags }: OptionSpec): string {
  return /--[\w-]+/.exec(flags)![0];
}

/** These reject an unknown option, while the others ignore it. */
export function isStrict(name: FunctionName): boolean {
  return name === 'check' || name === 'verify' || name === 'draw';
}

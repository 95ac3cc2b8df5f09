import { isUtf8 } from 'node:buffer';
import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { modelFault } from '../../../src/kernel/model/model.js';
import { chainSchema, executionSchema, headerSchema } from '../../../src/proof/read/json/schema.js';
import type { ReadResult } from '../../../src/proof/read/step.js';
import { CODES } from '../../../src/support/input/codes.js';
import { randomWalks, smallModel } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import {
  anyCase,
  chainBytes,
  damaged,
  type Reading,
  read,
  readStrictly,
  written,
} from './reading.js';

const ajv = new Ajv2020({ strict: true });
const [isChain, isHeader, isExecution] = [chainSchema, headerSchema, executionSchema].map(
  (schema) => ajv.compile(schema),
);

const files = fc.oneof(
  { weight: 1, arbitrary: fc.uint8Array({ maxLength: 60 }).map((bytes) => Buffer.from(bytes)) },
  { weight: 4, arbitrary: damaged(chainBytes) },
  { weight: 4, arbitrary: damaged(anyCase) },
);

law([files], { numRuns: draws(4000) })(
  'reading arbitrary bytes reports only positions and JSON pointers that exist in the file',
  async (bytes) => {
    for (const result of [(await read([bytes])).result, await readStrictly([bytes])]) {
      const at = result.kind === 'invalid' ? result.diagnostic.at : result.at;
      expect(at && isInside(at, bytes)).toBe(true);
      if (result.kind === 'invalid') expect(Object.keys(CODES)).toContain(result.diagnostic.code);
      if (at?.pointer === undefined) continue;
      const values = possibleValues(bytes, at.line, at.pointer);
      if (values.length > 0)
        expect(values.some((value) => leadsSomewhere(value, at.pointer!))).toBe(true);
    }
  },
);

/**
 * What the pointer may start from, as far as it is JSON: the document, the line, or the header,
 * which may stand on many lines.
 */
function possibleValues(bytes: Buffer, line: number, pointer: string): readonly unknown[] {
  const text = bytes.toString().replace(/^\ufeff/, '');
  const inLines = [
    text.split(LINE_END)[line - 1],
    /^\s*\{[^{}]*\{[^{}]*\}[^{}]*\}/.exec(text)?.[0],
  ];
  return [text, ...(pointer.startsWith('/executions') ? [] : inLines)]
    .map(parse)
    .filter((it) => it !== undefined);
}

describe('compared with a non-streaming reference parser', () => {
  const chains = randomWalks(smallModel);

  law([damaged(chains.map((it) => written('json', it)))], { numRuns: draws(3000) })(
    'a damaged JSON document is accepted if and only if it is still a valid chain document',
    async (bytes) => {
      agree(await read([bytes]), documentIn(bytes));
    },
  );

  law([damaged(chains.map((it) => written('ndjson', it)))], { numRuns: draws(3000) })(
    'damaged NDJSON is accepted if and only if it is still a header followed by executions',
    async (bytes) => {
      agree(await read([bytes]), linesIn(bytes));
    },
  );
});

/** What a plain parser finds. The header may stand on several lines. */
interface Whole {
  readonly model: Parameters<typeof modelFault>[0];
  readonly executions: readonly { inputs: string; crashes?: unknown[]; witness?: number }[];
}

/**
 * What a plain parser cannot see, a key that comes twice, is left out of the comparison; so is what
 * is cut differently into lines.
 */
function agree({ result, model, steps }: Reading, whole: Whole | undefined): void {
  if (isOwnBusiness(result)) return;
  expect(result.kind === 'complete' ? 'read' : 'refused').toBe(
    whole === undefined ? 'refused' : 'read',
  );
  if (whole === undefined) return;
  expect(model).toEqual(whole.model);
  const values = steps.map(({ execution, witness }) => ({ ...execution, witness }));
  expect(values).toEqual(
    whole.executions.map(({ inputs, crashes = [], witness }) => ({
      inputs: [...inputs].map(Number),
      crashes,
      witness,
    })),
  );
}

function isOwnBusiness(result: ReadResult): boolean {
  return result.kind === 'invalid' && result.diagnostic.code === 'format.duplicate-key';
}

function documentIn(bytes: Buffer): Whole | undefined {
  const value = parse(textOf(bytes));
  if (!isChain!(value)) return undefined;
  const { model, executions = [] } = value as unknown as Whole;
  return modelFault(model) ? undefined : { model, executions };
}

function linesIn(bytes: Buffer): Whole | undefined {
  const lines = (textOf(bytes) ?? '').split(LINE_END).filter((it) => !/^[ \t]*$/.test(it));
  const headers = lines.map((_, i) => parse(lines.slice(0, i + 1).join('\n')));
  const last = headers.findIndex((it) => it !== undefined);
  const [header, executions] = [headers[last], lines.slice(last + 1).map(parse)];
  if (!isHeader!(header) || !executions.every((it) => isExecution!(it))) return undefined;
  const { model } = header as unknown as Whole;
  return modelFault(model)
    ? undefined
    : { model, executions: executions as unknown as Whole['executions'] };
}

/** UTF-8 text without a byte-order mark. */
function textOf(bytes: Buffer): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(unfenced(bytes));
  } catch {
    return undefined;
  }
}

/** If JSON follows a line that begins with a backtick, all such lines are a fence of Markdown. */
function unfenced(bytes: Buffer): Buffer {
  const text = bytes.toString('latin1');
  const isFenced = /^[ \t\r\n]*`.*[\r\n][ \t\r\n]*\{/.test(text);
  return isFenced ? Buffer.from(text.replace(/^[ \t]*`.*/gm, ''), 'latin1') : bytes;
}

function parse(text: string | undefined): unknown {
  try {
    return text === undefined ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

const LINE_END = /\r\n?|\n/;

/** What is not UTF-8 may be read as Windows-1252, in which every byte is a character. */
function isInside(at: { line: number; column: number }, bytes: Buffer): boolean {
  const encodings = isUtf8(bytes) ? (['utf8'] as const) : (['utf8', 'latin1'] as const);
  return encodings.some((encoding) => {
    const line = bytes.toString(encoding).split(LINE_END)[at.line - 1];
    return line !== undefined && at.column >= 1 && at.column <= line.length + 1;
  });
}

function leadsSomewhere(value: unknown, pointer: string): boolean {
  const keys = pointer.split('/').slice(1);
  let at = value;
  for (const key of keys.map((it) => it.replaceAll('~1', '/').replaceAll('~0', '~'))) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, key)) return false;
    at = (at as Record<string, unknown>)[key];
  }
  return true;
}

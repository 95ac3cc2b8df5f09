import type { Execution, ExecutionFault } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import {
  explainExecutionFault,
  modelDiagnostic,
} from '../../../model/notation/explain-execution.js';
import { parseExecution } from '../../../model/notation/notation.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import type { TextSource } from '../../../support/input/input.js';
import { documentReader } from '../../../support/input/json/document.js';
import { withoutSchemaKey } from '../../../support/input/json/format-properties.js';
import type { Located } from '../../../support/input/json/located.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import { read, WholeReader } from '../../../support/input/reader.js';
import { digestOf } from './format-result.js';
import { shardSchema } from './schema.js';
import { type Generated, parseShard, type ShardOutcome, type ShardResult } from './shard.js';

/** A shard result that was read and is internally consistent. */
export interface ReadShard {
  readonly kind: 'read';
  readonly result: ShardResult;
  /** The position of a field in the file. */
  readonly at: (...path: readonly string[]) => Position;
}

export type ReadShardResult = ReadShard | Invalid;

/** The fields that the schema allows. */
interface Data {
  readonly tool: string;
  readonly model: Model;
  readonly shard: string;
  readonly generated?: { readonly strategy: string; readonly from: string; readonly to: string };
  readonly state: ShardOutcome['kind'];
  readonly links: string;
  readonly start: string;
  readonly end: string;
  readonly fault: { readonly code: string; readonly message: string };
  readonly digest: string;
}

const readDocument = documentReader('shard', shardSchema);

/**
 * Reads a shard's result, and rejects one that is truncated, edited or inconsistent. `_tool` is
 * ignored, because the format version alone decides whether the file can be read.
 */
export function readShardResult(chunks: TextSource, _tool?: string): Promise<ReadShardResult> {
  return read<ReadShardResult>(chunks, () => new WholeReader(MAX_LINE_BYTES, parseShardResult));
}

/** Like `readShardResult`, but for input that is already in memory. */
export function parseShardResult(bytes: Uint8Array): ReadShardResult {
  const json = readDocument(bytes);
  if (json.kind === 'invalid') return json;
  const fault = digestFault(json);
  return fault ? toInvalid(fault) : validated(json);
}

function digestFault(json: Located): Diagnostic | undefined {
  const { digest, ...data } = json.value as Data;
  if (digest === digestOf(withoutSchemaKey(data))) return undefined;
  const message =
    'the digest does not match the other fields, so the result was edited or ' + 'corrupted';
  return { code: 'shard.digest', at: json.at(['digest']), message, hint: 'check the shard again' };
}

/** Checks the model, the shard number, the two executions and the link count, in that order. */
function validated(json: Located): ReadShardResult {
  const data = json.value as Data;
  const { tool, model } = data;
  const fault = modelDiagnostic(model, (key) => json.at(['model', key]));
  if (fault) return toInvalid(fault);
  const shard = parseShard(data.shard);
  if (shard === undefined) {
    const message = `there is no shard ${data.shard}: in i/k, i must be between 1 and k`;
    return invalid('shard.index', json.at(['shard']), message);
  }
  const outcome = outcomeOf(json);
  if ('code' in outcome) return toInvalid(outcome);
  const generated = generatedOf(data);
  const links = linksFault(outcome, generated, json);
  if (links) return toInvalid(links);
  const result = { tool, model, shard, generated, outcome };
  return { kind: 'read', result, at: (...path) => json.at(path) };
}

function generatedOf({ generated }: Data): Generated | undefined {
  return generated && { ...generated, from: BigInt(generated.from), to: BigInt(generated.to) };
}

function outcomeOf(json: Located): ShardOutcome | Diagnostic {
  const { state: kind, fault, links } = json.value as Data;
  if (kind === 'rejected') return { kind, fault };
  const start = executionOf('start', json);
  if ('code' in start) return start;
  const end = executionOf('end', json);
  return 'code' in end ? end : { kind, links: BigInt(links), start, end };
}

function executionOf(field: 'start' | 'end', json: Located): Execution | Diagnostic {
  const { model, [field]: text } = json.value as Data;
  const at = json.at([field]);
  const notation = parseExecution(text, at.column);
  const wrong = (column: number, fault: ExecutionFault): Diagnostic => ({
    code: fault.code,
    at: { ...at, column },
    ...explainExecutionFault(fault, model),
  });
  if (notation.kind === 'parsed') {
    const fault = new PackedExecution(model).load(notation.execution);
    return fault ? wrong(notation.columnOf(fault.path), fault) : notation.execution;
  }
  const { fault } = notation;
  if (fault.kind === 'execution') return wrong(fault.column, fault.fault);
  return diagnosticOf(
    'format.syntax',
    { ...at, column: fault.column },
    `expected ${fault.expected}`,
    'check the shard again to get a new result',
  );
}

/** Checks the link count of a generated shard, whose length is known. */
function linksFault(
  outcome: ShardOutcome,
  generated: Generated | undefined,
  json: Located,
): Diagnostic | undefined {
  if (outcome.kind === 'rejected' || generated === undefined) return undefined;
  const { kind, links } = outcome;
  const length = generated.to - generated.from;
  if (kind === 'complete' ? links === length : links <= length) return undefined;
  const message =
    length < 0n
      ? `the shard begins with execution ${generated.from}, but ends with ${generated.to}`
      : `expected ${length} links between executions ${generated.from} and ${generated.to}, ` +
        `found ${links}`;
  return { code: 'shard.links', at: json.at(['links']), message };
}

import { type Model, VALIDITIES } from '../../../kernel/model/model.js';
import { FAILURES } from '../../../model/failures/failure-kinds.js';
import { OMISSION_KINDS } from '../../../model/failures/omissions.js';
import { isBinaryCrashModel, normalizeModel } from '../../../model/variant.js';
import { formatProperties } from '../../../support/input/json/format-properties.js';

/**
 * The JSON Schemas (2020-12) for the chain formats. Numbers are left to model validation, which
 * gives better errors than a schema can.
 */
const DIALECT = 'https://json-schema.org/draft/2020-12/schema';

const sizes = {
  n: { type: 'integer' },
  f: { type: 'integer' },
  rounds: { type: 'integer' },
} as const;

const modelV1 = {
  type: 'object',
  description: 'n processes p0 … p(n−1), of which at most f crash, and rounds from 1 to rounds.',
  properties: sizes,
  required: ['n', 'f', 'rounds'],
  additionalProperties: false,
} as const;

export const modelSchema = {
  ...modelV1,
  description:
    'n processes p0 … p(n−1), of which at most f are faulty, and rounds from 1 to rounds. ' +
    'With message-loss, f counts lost messages per round.',
  properties: {
    ...sizes,
    failures: {
      type: 'string',
      description: `What may fail: ${FAILURES.join(', ')}. The default is crash.`,
    },
    values: {
      type: 'integer',
      description: 'The number of possible input values. The default is 2.',
    },
  },
} as const;

/** The fields of a problem, which assignments have too. */
export const problemProperties = {
  validity: { enum: VALIDITIES, description: 'The validity condition.' },
  uniform: { type: 'boolean', description: 'Whether agreement also binds faulty processes.' },
  deadline: {
    type: 'array',
    items: { type: 'integer' },
    description:
      'The round by which correct processes decide if 0, 1, … processes are faulty. With more ' +
      'failures, they decide by the last round.',
  },
} as const;

const modelV3 = {
  ...modelSchema,
  properties: {
    ...modelSchema.properties,
    problem: {
      type: 'object',
      description: 'The problem, if it is not consensus with weak validity.',
      properties: problemProperties,
      required: ['validity'],
      additionalProperties: false,
    },
  },
} as const;

const crash = {
  type: 'object',
  description:
    'The process sends to all others before this round, only to those it reaches in this round, ' +
    'and to none afterwards.',
  properties: {
    process: { type: 'integer' },
    round: { type: 'integer' },
    reaches: { type: 'array', items: { type: 'integer' } },
  },
  required: ['process', 'round', 'reaches'],
  additionalProperties: false,
} as const;

const omission = {
  type: 'object',
  description:
    'In this round the process omits to send to the peers, or to receive from them, ' +
    'but keeps running. With kind network, its messages to the peers are lost, and it stays ' +
    'correct. Allowed only if the failure model permits it.',
  properties: {
    process: { type: 'integer' },
    round: { type: 'integer' },
    kind: { enum: OMISSION_KINDS },
    peers: { type: 'array', items: { type: 'integer' } },
  },
  required: ['process', 'round', 'kind', 'peers'],
  additionalProperties: false,
} as const;

const execution = {
  type: 'object',
  properties: {
    inputs: { type: 'string', description: 'One digit per process, p0 first.' },
    crashes: { type: 'array', items: crash },
    omissions: { type: 'array', items: omission },
    witness: {
      type: 'integer',
      description:
        'A process that has the same view in this execution and the previous one. If ' +
        'omitted, the checker finds one.',
    },
    name: { type: 'string', description: 'A label for readers. The checker ignores it.' },
  },
  required: ['inputs'],
  additionalProperties: false,
} as const;

/** The earliest version of the format that can describe a model, which is what the writer uses. */
export function versionOf(model: Model): number {
  if (normalizeModel(model).problem) return 3;
  return isBinaryCrashModel(model) ? 1 : 2;
}

export const executionSchema = { $schema: DIALECT, ...execution } as const;

/** The header of a stream, which is also a document without its executions. */
export const headerSchema = {
  $schema: DIALECT,
  type: 'object',
  properties: {
    ...formatProperties('chain'),
    version: { enum: [1, 2, 3] },
    model: modelV3,
    executions: { type: 'array', maxItems: 0 },
  },
  required: ['format', 'version', 'model'],
  additionalProperties: false,
} as const;

/** The header of each version, starting with 1. */
export const headerSchemas = [modelV1, modelSchema, modelV3].map((model) => ({
  ...headerSchema,
  properties: { ...headerSchema.properties, model },
}));

export const chainSchema = {
  $schema: DIALECT,
  title: 'sameview/chain 1 to 3',
  description:
    'A chain of executions. As NDJSON, the first line is this object without executions, ' +
    'and each line after it is one execution. Version 1 has neither failures nor values ' +
    'in its model, and only version 3 has a problem.',
  type: 'object',
  properties: {
    ...headerSchema.properties,
    executions: { type: 'array', items: { $ref: '#/$defs/execution' } },
  },
  required: ['format', 'version', 'model'],
  additionalProperties: false,
  if: { properties: { version: { const: 1 } }, required: ['version'] },
  // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
  then: { properties: { model: modelV1 } },
  else: {
    if: { properties: { version: { const: 3 } } },
    else: { properties: { model: modelSchema } },
  },
  $defs: { execution },
} as const;

import { readableText } from '../../support/input/bytes.js';
import type { CodeTable } from '../../support/input/codes.js';
import { openWithoutConflict } from '../../support/input/conflict.js';
import { type Invalid, invalid, toInvalid } from '../../support/input/diagnostic.js';
import type { Chunks } from '../../support/input/input.js';
import { documentReader } from '../../support/input/json/document.js';
import { formatProperties } from '../../support/input/json/format-properties.js';
import { MAX_LINE_BYTES } from '../../support/input/lines.js';
import { read, WholeReader } from '../../support/input/reader.js';
import { jsonIn } from '../../support/text/json.js';
import { commandLineFault } from '../command-line.js';
import type { ExpectedResult } from './expectation.js';
import { fieldHints } from './field-hints.js';
import { inCurrentSpelling } from './old-spellings.js';

/** The JSON Schema of `scenario.json`, which describes a scenario. */
export const scenarioSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  title: 'sameview/scenario 1',
  description: 'A command line and its expected result.',
  type: 'object',
  properties: {
    ...formatProperties('scenario'),
    version: { const: 1 },
    title: {
      type: 'string',
      minLength: 1,
      description: 'What the scenario shows, in a sentence (default: its command line).',
    },
    run: {
      type: 'string',
      minLength: 1,
      description: 'Commands without the program name, as in "generate -n 3 -f 1 | check -".',
    },
    directory: {
      type: 'string',
      minLength: 1,
      description:
        'The working directory, relative to the folder of this file, which is the default. ' +
        'If it is given, output files are discarded.',
    },
    fixtures: {
      type: 'array',
      items: { type: 'string', minLength: 1 },
      description:
        'Files and folders, relative to the working directory, that are test data of this ' +
        'scenario. A proof among them is only replayed on its own if it has an "# expect" line.',
    },
    expect: {
      type: 'object',
      properties: {
        exit: {
          type: 'integer',
          description:
            'The exit code of the last command (default: 0, or that of the expected verdict).',
        },
        result: {
          type: 'object',
          description: 'Facts that the last command declares as its result. Each must be equal.',
        },
        json: {
          description:
            'The JSON expected on standard output. Objects may have additional fields, but ' +
            'arrays must have exactly these elements. A field that is null may be missing.',
        },
        stdout: {
          type: 'array',
          items: { type: 'string' },
          description: 'Strings that standard output must contain.',
        },
        stderr: {
          type: 'array',
          items: { type: 'string' },
          description: 'Strings that standard error must contain.',
        },
        files: {
          type: 'array',
          items: { type: 'string', minLength: 1 },
          description:
            'Output files, relative to the working directory, that must exist and contain what ' +
            'the commands write, apart from line ends. If any is listed, no file is written.',
        },
      },
      additionalProperties: false,
    },
  },
  required: ['run', 'expect'],
  additionalProperties: false,
} as const;

/** Commands to run, and what is expected of them. */
export interface Scenario {
  /** Has no effect, but stays in the file when that is rewritten. */
  readonly $schema?: string;
  readonly title: string;
  readonly run: string;
  readonly directory?: string;
  readonly fixtures?: readonly string[];
  readonly expect: ExpectedResult;
  /** Set if the scenario is a proof, which `--update` never rewrites, and not a JSON file. */
  readonly proof?: ProofCheck;
}

/** How the comments of a proof have it checked. */
export interface ProofCheck {
  /** The line with its `# expect` comment. A proof without one must be accepted. */
  readonly expectedOnLine: number | undefined;
  /** Whether neither the proof nor its options give a model. */
  readonly lacksModel: boolean;
  /** Whether its options say what it has to prove, as `--claim` and `--to` do. */
  readonly hasClaim: boolean;
}

export type ScenarioResult = { readonly kind: 'scenario'; readonly scenario: Scenario } | Invalid;

const readDocument = documentReader('scenario', scenarioSchema);

/** Reads the file that describes a scenario. */
export async function readScenario(chunks: Chunks, codes: CodeTable): Promise<ScenarioResult> {
  const input = await openWithoutConflict(chunks);
  const parse = (bytes: Uint8Array): ScenarioResult => parseScenario(bytes, codes);
  return read<ScenarioResult>(input, () => new WholeReader(MAX_LINE_BYTES, parse));
}

function parseScenario(bytes: Uint8Array, codes: CodeTable): ScenarioResult {
  const json = readDocument(bytes);
  if (json.kind === 'invalid') {
    const { diagnostic } = json;
    const hints =
      diagnostic.code === 'format.schema' ? fieldHints(jsonIn(readableText(bytes))) : [];
    return hints.length > 0 ? toInvalid({ ...diagnostic, hint: hints.join('; ') }) : json;
  }
  const written = json.value as Omit<Scenario, 'title'> & { readonly title?: string };
  const scenario = { title: written.run, ...written };
  const fault = commandLineFault(scenario.run);
  return fault === undefined
    ? { kind: 'scenario', scenario: inCurrentSpelling(scenario, codes) }
    : invalid('format.syntax', json.at(['run']), fault);
}

/** The text of a `scenario.json`. */
export function formatScenario(scenario: Scenario): string {
  const header = { $schema: undefined, format: 'sameview/scenario', version: 1 };
  return `${JSON.stringify({ ...header, ...scenario }, null, 2)}\n`;
}

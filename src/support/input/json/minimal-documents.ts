import type { FormatName } from '../format.js';

const MODEL = { n: 3, f: 1, rounds: 1 };

/** The fields after `format` and `version`, for each JSON format that people write by hand. */
const FIELDS: Partial<Record<FormatName, object>> = {
  chain: {
    model: MODEL,
    executions: [
      { inputs: '000' },
      { inputs: '000', crashes: [{ process: 0, round: 1, reaches: [1] }], witness: 1 },
    ],
  },
  proof: { model: MODEL, theorem: [] },
  run: {
    messages: [],
    events: [[{ kind: 'init', value: '0' }, { kind: 'checkpoint' }, { kind: 'crash' }]],
  },
  replication: { servers: 3, steps: [{ campaign: 0 }, { deliver: 'all' }] },
  'replication-trace': { servers: ['a', 'b', 'c'] },
  assignment: { title: 'Homework', parts: [{ name: 'proof', model: MODEL, claim: 'bound' }] },
  scenario: { run: 'check -n 3 -f 1', expect: { exit: 0 } },
};

/** A small valid document, for the hint about missing fields. */
export function minimalDocument(format: FormatName): object | undefined {
  const fields = FIELDS[format];
  return fields && { format: `sameview/${format}`, version: 1, ...fields };
}

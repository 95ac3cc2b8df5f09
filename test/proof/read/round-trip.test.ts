import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { normalizeModel } from '../../../src/model/variant.js';
import { chainSchema, executionSchema, headerSchema } from '../../../src/proof/read/json/schema.js';
import { anyVariant, randomWalks } from '../../arbitraries.js';
import { draws, law, slowLaw } from '../../law.js';
import type { Step } from '../../oracle/judge.js';
import { aName, FORMATS, inOrder, read, written } from './reading.js';

const chains = randomWalks(anyVariant);
const names = fc.array(aName, { maxLength: 9 });
const ajv = new Ajv2020({ strict: true });

describe.each(FORMATS)('the %s format', (format) => {
  law([chains, names], { numRuns: draws(200) })(
    'a written chain reads back unchanged, whatever its executions are named',
    async (chain, named) => {
      const { result, model, steps } = await read([written(format, chain, named)]);
      expect(result.kind).toBe('complete');
      expect(model).toEqual(normalizeModel(chain.model));
      const expected =
        format === 'chain'
          ? chain.steps.map((it) => ({ ...it, execution: inOrder(it.execution) }))
          : chain.steps;
      expect(steps).toEqual(expected);
    },
  );

  law([chains, fc.shuffledSubarray([...FORMATS], { minLength: 3 })], { numRuns: draws(100) })(
    'converting a chain through all formats and back gives the same bytes',
    async (chain, way) => {
      const tidy = {
        model: chain.model,
        steps: chain.steps.map((it) => ({ ...it, execution: inOrder(it.execution) })),
      };
      let bytes = written(format, tidy);
      for (const next of [...way, format]) {
        const { model, steps } = await read([bytes]);
        bytes = written(next, { model: model!, steps });
      }
      expect(bytes.toString()).toBe(written(format, tidy).toString());
    },
  );
});

law([chains, names], { numRuns: 100 })(
  'a written JSON document matches the schema and contains the chain’s model and executions',
  (chain, named) => {
    const document = JSON.parse(written('json', chain, named).toString());
    expect(ajv.validate(chainSchema, document)).toBe(true);
    expect(document.model).toEqual(normalizeModel(chain.model));
    expect(document.executions).toEqual(
      chain.steps.map((_, i) => fields(chain.steps[i]!, named[i])),
    );
  },
);

slowLaw([chains, names], { numRuns: 100 })(
  'NDJSON output is a header and one execution per line, each matching its schema',
  (chain, named) => {
    const lines = written('ndjson', chain, named).toString().split('\n');
    expect(lines.pop()).toBe('');
    const [header, ...executions] = lines.map((line) => JSON.parse(line));
    expect(ajv.validate(headerSchema, header)).toBe(true);
    for (const execution of executions) expect(ajv.validate(executionSchema, execution)).toBe(true);
    expect(executions).toEqual(chain.steps.map((_, i) => fields(chain.steps[i]!, named[i])));
  },
);

/** An execution as a JSON value, by the description of the format. */
function fields({ execution, witness }: Step, name: string | undefined) {
  const { inputs, crashes, omissions = [] } = execution;
  return JSON.parse(
    JSON.stringify({
      inputs: inputs.join(''),
      crashes: crashes.length > 0 ? crashes : undefined,
      omissions: omissions.length > 0 ? omissions : undefined,
      witness,
      name,
    }),
  );
}

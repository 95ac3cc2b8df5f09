import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { failureFields } from '../../../../../src/model/failures/adversary.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import {
  isTextbookSource,
  textbookSource,
} from '../../../../../src/topics/algorithms/algorithm/bundled/textbook-source.js';
import { KNOWN_ALGORITHMS } from '../../../../../src/topics/algorithms/analyses/solve/known-results.js';
import { randomExecutions } from '../../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { adapted } from '../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { ROOT } from '../../../../folder.js';
import { run } from '../../../../oracle/run.js';

const SIZES = [
  { n: 2, f: 0 },
  { n: 3, f: 2 },
  { n: 4, f: 1 },
  { n: 5, f: 1 },
  { n: 5, f: 3 },
];

const SETTINGS = SIZES.flatMap((size) =>
  (['proposed', 'sender', 'commit'] as const).flatMap((validity) =>
    (['crash', 'general-omission'] as const).map((it) => ({
      ...size,
      validity,
      ...failureFields(it),
    })),
  ),
);

test.each([...KNOWN_ALGORITHMS])('the readable %s decides like the bundled one', async (name) => {
  const module = await import(pathToFileURL(`${ROOT}examples/textbook/${name}.js`).href);
  for (const setting of SETTINGS) {
    const { n, f } = setting;
    const [readable, packed] = [
      adapted(module.default, setting),
      adapted(bundled.get(name)!, setting),
    ];
    if (typeof packed.supportsSize?.(n, f) === 'string') continue;
    const model = { ...setting, rounds: packed.rounds(n, f) };
    expect([readable.name, readable.rounds(n, f)]).toEqual([packed.name, model.rounds]);
    const executions = randomExecutions(model, 1);
    for (let i = 0; i < 20; i++) {
      const { value } = executions.next();
      expect(run(readable, value, model)).toEqual(run(packed, value, model));
    }
  }
});

test.each([undefined, 3])('only an unedited source is recognised (rounds: %s)', (rounds) => {
  for (const name of KNOWN_ALGORITHMS) {
    const source = textbookSource(name, rounds);
    const edited = [`${source}let count;`, source.replace('send', 'sent')];
    expect([source, ...edited].map(isTextbookSource)).toEqual([true, false, false]);
  }
});

import fc from 'fast-check';
import { expect } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { viewOf } from '../../../src/model/view.js';
import { processView, renderProcessView } from '../../../src/report/chain/process-view.js';
import { anExecution, smallVariant } from '../../arbitraries.js';
import { law, premise, slowLaw } from '../../law.js';
import { isUp, nestedView, sendersTo } from '../../oracle/views.js';

const any = smallVariant
  .filter(({ rounds }) => rounds < 4)
  .chain((model) => fc.tuple(fc.constant(model), anExecution(model)));

law([any])(
  'the messages and known inputs reported for a process match its full-information view',
  ([model, execution]) => {
    const allProcesses = [...execution.inputs.keys()];
    for (const process of allProcesses) {
      const { rounds } = processView(viewOf(model, execution, process), execution);
      const up = Array.from({ length: model.rounds }, (_, i) => i + 1).filter((round) =>
        isUp(execution, process, round),
      );
      expect(rounds.map(({ round }) => round)).toEqual(up);
      for (const { round, hears, misses, knows } of rounds) {
        expect(hears).toEqual(sendersTo(execution, process, round));
        expect([...hears, ...misses, process].sort()).toEqual(allProcesses);
        expect(knows.map((it) => `(p${it.process} ${it.input})`)).toEqual(
          inputsIn(nestedView(execution, process, round)),
        );
      }
    }
  },
);

const N = 50;
const aLargeExecution = fc
  .record({
    ones: fc.nat(N),
    process: fc.nat(N - 1),
    round: fc.integer({ min: 1, max: 45 }),
    reached: fc.nat(N),
  })
  .map(({ ones, process, round, reached }): Execution => {
    const processes = Array.from({ length: N }, (_, p) => p);
    const reaches = processes.filter((p) => p < reached && p !== process);
    return {
      inputs: processes.map((p) => Number(p < ones)),
      crashes: [{ process, round, reaches }],
    };
  });

slowLaw([aLargeExecution, fc.nat(N - 1), fc.nat(1)], { numRuns: 30 })(
  'expanding the abbreviations in a view gives every round, sender and input',
  (execution, process, first) => {
    const model = { n: N, f: 45, rounds: 45 };
    const view = processView(viewOf(model, execution, process), execution);
    const text = renderProcessView(view, model, first);
    premise(text.includes('rounds '));

    const name = (p: number): string => `p${p + first}`;
    const inFull = view.rounds.map(({ round, hears, misses, knows }) =>
      [
        `round ${round} hears`,
        ...hears.map(name),
        ...(misses.length > 0 ? ['misses', ...misses.map(name)] : []),
        'knows',
        ...knows.map((known) => `${name(known.process)}=${known.input}`),
      ].join(' '),
    );
    expect(expandedRounds(text)).toEqual(inFull);
  },
);

/** The line of each round in a rendered view, without abbreviations or padding. */
function expandedRounds(text: string): readonly string[] {
  const numbers = (from: string, to: string): number[] =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i);
  const expanded = text
    .replace(/ +/g, ' ')
    .replace(/p(\d+)\.\.p(\d+)(=\d)?/g, (_, from, to, input = '') =>
      numbers(from, to)
        .map((p) => `p${p}${input}`)
        .join(' '),
    );
  return [...expanded.matchAll(/^ rounds? (\d+)(?:\.\.(\d+))? (.*)$/gm)].flatMap(
    ([, from = '', to = from, rest]) => numbers(from, to).map((round) => `round ${round} ${rest}`),
  );
}

/** Every input that stands in a view, once each. */
function inputsIn(view: string): readonly string[] {
  return [...new Set(view.match(/\(p\d+ \d+\)/g))].sort();
}

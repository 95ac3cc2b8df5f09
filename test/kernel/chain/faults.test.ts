import { describe, expect, test } from 'vitest';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Claim, Fault } from '../../../src/kernel/chain/verdict.js';
import { x } from '../../notation.js';
import { check } from './judged.js';

const MODEL = { n: 3, f: 2, rounds: 2 };

describe('with n=3, f=2 and 2 rounds, the checker rejects this faulty chain:', () => {
  test.each<
    [
      title: string,
      code: Fault['code'],
      chain: string[],
      witness?: number | undefined,
      claim?: Claim,
    ]
  >([
    ['an empty chain', 'chain.empty', []],
    ['an empty chain that claims the bound', 'chain.empty', [], undefined, 'bound'],
    ['a witness on the first execution', 'link.first', ['000'], 1],
    ['a witness p3', 'link.witness-range', ['000', '000'], 3],
    ['a witness p−1', 'link.witness-range', ['000', '000'], -1],
    ['a witness that is no number', 'link.witness-range', ['000', '000'], 0.5],
    ['a witness that has crashed after the link', 'link.witness-faulty', ['000', '000 p0@2-'], 0],
    [
      'a witness that had crashed before',
      'link.witness-faulty',
      ['000 p0@2-', '000'],
      0,
      'similar',
    ],
    ['a witness that crashed on both sides', 'link.witness-faulty', ['000 p0@1', '000 p0@1'], 0],
    ['a witness whose view changes', 'link.view-differs', ['000', '000 p0@2-p2'], 2],
    ['a link that changes every view', 'link.no-witness', ['000', '000 p0@2-p2', '111']],
    [
      'a lower-bound proof that does not start at α^0',
      'claim.start',
      ['001', '001'],
      undefined,
      'bound',
    ],
    [
      'a lower-bound proof that starts with a crash',
      'claim.start',
      ['000 p0@2-'],
      undefined,
      'bound',
    ],
    [
      'a lower-bound proof that does not end at α^n',
      'claim.end',
      ['000', '000 p0@2-', '000'],
      undefined,
      'bound',
    ],
  ])('%s', (...[, code, chain, witness, claim]) => {
    // The fault is in the last execution, unless it is about the start.
    const index = code === 'claim.start' ? 0 : Math.max(0, chain.length - 1);
    const steps = chain.map((it, i) => ({
      execution: x(it),
      witness: i === index ? witness : undefined,
    }));
    const fault = witness === undefined ? { code, path: [] } : { code, path: ['witness'], witness };
    const [before, execution] = [steps[index - 1]?.execution, steps[index]?.execution];
    const verdict = check(MODEL, steps, claim);
    expect(verdict).toMatchObject({ kind: 'rejected', fault, index });
    expect(verdict).toMatchObject({ before, execution });
  });
});

test.each<[Fault['code'], string, string, number?]>([
  ['link.witness-faulty', '000', '000 p0@2-', 0],
  ['link.view-differs', '000', '000 p0@2-p2', 2],
  ['link.no-witness', '000', '111'],
])(
  'the error %s says of each process whether it is faulty and whether its view differs',
  (code, before, after, witness) => {
    const steps = [
      { execution: x(before), witness: undefined },
      { execution: x(after), witness },
    ];
    const compared = similarity(MODEL, x(before), x(after));
    const standings = compared.kind === 'compared' && compared.standings;
    expect(check(MODEL, steps)).toMatchObject({ fault: { code, standings } });
  },
);

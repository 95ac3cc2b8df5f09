import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import {
  type MessageStructure,
  PLAIN_DATA,
} from '../../../../../../../src/topics/algorithms/algorithm/messages/structure.js';
import { refute } from '../../../../../../../src/topics/algorithms/analyses/refute.js';
import {
  javaScript,
  LANGUAGE,
} from '../../../../../../../src/topics/algorithms/engine/runtime/language.js';
import { sampled, shuffled } from '../../../../../../law.js';
import { FUNCTIONS, isBroken, type Program } from './attacks.js';
import { mutantsOf } from './mutations.js';
import { MEMBERS, PROTOCOLS, type Protocol } from './protocols.js';

const ATTACKS = 3000;

function compiled(source: string): Program {
  const fields = FUNCTIONS.map((it) => `${it}: typeof ${it} === 'function' ? ${it} : undefined`);
  return new Function(`${source}; return { ${fields} };`)();
}

const isSet = (it: unknown) => Object.hasOwn(Object(it), MEMBERS);
const setOf = (parts: readonly unknown[]) => ({
  [MEMBERS]: [...new Set(parts.map((it) => JSON.stringify(it)))].sort().map((it) => JSON.parse(it)),
});

/** JavaScript's messages, with sets as Python has them. */
const WITH_SETS: MessageStructure = {
  open: (it) =>
    isSet(it)
      ? { kind: 'set', type: '', keys: [], parts: Object(it)[MEMBERS] }
      : PLAIN_DATA.open(it),
  builder: {
    ...PLAIN_DATA.builder!,
    rebuilt: (template, parts, dropped) =>
      isSet(template) ? setOf(parts) : PLAIN_DATA.builder!.rebuilt(template, parts, dropped),
  },
};

function verdictOn({ name, n, f }: Protocol, program: Program, limit?: number): string {
  const { rounds, init, send, receive, decide } = program;
  const original: Algorithm = { name, rounds, init, send, receive, decide };
  const language = { ...javaScript({ original }), messages: WITH_SETS };
  const result = refute({ ...original, [LANGUAGE]: language } as Algorithm, {
    ...{ n, f, failures: 'byzantine', assumeStateless: true, shrinkLimit: 0 },
    ...(name === 'signed' && { signatures: true, validity: 'sender' }),
    ...(limit && { method: { kind: 'exhaustive', limit } }),
  });
  if (result.kind !== 'proven') return result.kind;
  // The waiver above is an assumption of every proof here.
  const assumed = result.assumptions!.filter(({ kind }) => kind !== 'unchecked');
  return assumed.length === 0 ? 'unconditional' : 'conditional';
}

const CASES = PROTOCOLS.flatMap((protocol) =>
  Object.entries(protocol.representations).map(([representation, helpers]) => {
    return { protocol, name: protocol.name, representation, helpers };
  }),
);

test('there are at least 300 mutants', () => {
  expect(CASES.flatMap(({ protocol }) => mutantsOf(protocol.source)).length).toBeGreaterThan(300);
});

test.each(sampled(CASES))(
  'the correct $name ($representation) is proven',
  ({ protocol, helpers }) => {
    const program = compiled(helpers + protocol.source);
    expect(isBroken(protocol, program, ATTACKS)).toBe(false);
    expect(verdictOn(protocol, program, 3000)).toMatch(/conditional/);
  },
);

test.each(sampled(CASES))(
  'no mutant of $name ($representation) that a scripted attack breaks is proven unconditionally',
  ({ protocol, helpers }) => {
    const mutants = mutantsOf(protocol.source);
    const broken = mutants.filter((it) => isBroken(protocol, compiled(helpers + it), ATTACKS));
    // With the same offset that chose the case, most pairs would be in no commit's sample.
    const tested = sampled(shuffled(broken));
    const verdicts = tested.map((it) => verdictOn(protocol, compiled(helpers + it)));
    expect(broken.length).toBeGreaterThan(mutants.length / 4);
    expect(tested.filter((_, i) => verdicts[i] === 'unconditional')).toEqual([]);
  },
);

import { describe, expect, test } from 'vitest';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { dolevStrong } from '../../../../../../src/topics/algorithms/algorithm/bundled/byzantine/dolev-strong.js';
import type { Request } from '../../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { largest } from '../../../../../law.js';

// biome-ignore lint/suspicious/noExplicitAny: a Byzantine message may have any shape
type Json = any;

const BYZANTINE = { n: 4, f: 1, failures: 'byzantine', properties: ['termination'] } as const;
const SIGNED = { n: 4, f: 1, failures: 'byzantine', signatures: true, validity: 'sender' } as const;

/** A process never decides once it has received a message that `isFatal`. */
function fragile(
  send: (p: number, value: number, round: number) => unknown,
  isFatal: (message: Json, from: number, round: number) => boolean,
  rounds = 1,
): Algorithm<Json> {
  return {
    name: 'fragile',
    rounds: () => rounds,
    init: (p, _n, _f, value) => ({ p, value, isStuck: false }),
    send: ({ p, value }, round) => send(p, value, round),
    receive: (state, round, inbox) => ({
      ...state,
      isStuck: state.isStuck || inbox.some((it) => isFatal(it.message, it.from, round)),
    }),
    decide: ({ isStuck }) => (isStuck ? undefined : 0),
  };
}

/** "refuted", or the kinds of a proof's assumptions. */
function verdict(algorithm: Algorithm, request: Request = BYZANTINE): unknown {
  const result = refute(algorithm, request);
  return result.kind === 'proven' ? result.assumptions!.map(({ kind }) => kind) : result.kind;
}

describe('a forged list that is longer than any correct one', () => {
  const isLong = (message: Json) => message.length > 3;
  const vector = (_: number, value: number) => [value, value];

  test('refutes an algorithm whose lists vary in length', () => {
    expect(verdict(fragile((_, value) => new Array(value).fill(7), isLong))).toBe('refuted');
  });

  test('only adds a caveat to "proven" if correct processes always send one length', () => {
    expect(refute(fragile(vector, isLong), BYZANTINE)).toMatchObject({
      kind: 'proven',
      assumptions: [
        { kind: 'vector-length', detail: expect.stringMatching(/termination in .*\*1/) },
      ],
    });
    expect(verdict(fragile(vector, isLong), { ...BYZANTINE, forge: 'malformed' })).toBe('refuted');
  });

  test('counts as malformed if it makes the algorithm throw', () => {
    const throws = (message: Json) => isLong(message) && message.missing.field;
    expect(verdict(fragile(vector, throws))).toEqual([]);
  });

  test('is not built from a tuple whose elements have different types', () => {
    expect(verdict(fragile((_, value) => ['vote', value], isLong))).toEqual([]);
  });

  test('is also built from a string of separated items', () => {
    const algorithm = fragile(
      (p, value) => `${p};${value}`,
      (it) => it.length > 3,
    );
    expect(verdict(algorithm)).toEqual(['vector-length']);
  });
});

test('a forged dictionary can combine the entries of several processes', () => {
  const algorithm = fragile(
    (p, value) => ({ [p]: value }),
    (it) => Object.keys(it).length > 1,
  );
  expect(verdict(algorithm)).toBe('refuted');
});

test('a Byzantine process can send a plausible message when it should be silent', () => {
  const send = (p: number, value: number, round: number) =>
    round === 1 || p === 0 ? { phase: round, sender: p, value } : undefined;
  const isOutOfTurn = (it: Json, from: number) => it.phase === 2 && it.sender === from && from > 0;
  expect(verdict(fragile(send, isOutOfTurn, 2))).toBe('refuted');
  expect(verdict(fragile(send, (it, _, round) => it.phase !== round, 2))).toEqual([]);
});

test('a forged sparse array keeps its holes', () => {
  const sparse = (p: number) => Object.assign(new Array(4), { [p]: 1 });
  const isUndefined = (it: Json) => it.some((part: unknown) => part === undefined);
  expect(verdict(fragile(sparse, isUndefined))).toEqual([]);
  expect(verdict(fragile(sparse, (it, from) => !(from in it)))).toBe('refuted');
});

test('"proven" has a caveat if messageText cannot express a combination of real messages', () => {
  const messageText = {
    write: ([value]: Json) => String(value),
    read: (text: string) => [Number(text), Number(text)],
  };
  const algorithm = fragile(
    (_, value) => [value, value],
    ([a, b]) => a !== b,
  );
  expect(refute({ ...algorithm, messageText }, BYZANTINE)).toMatchObject({
    assumptions: [{ kind: 'unbuildable' }],
    forgeries: { rounds: [{ hasMixtures: false }] },
  });
});

test.each([0, 3, 6])(
  'malformed forgeries of a 7-element list include one with a wrong value at index %i',
  (index) => {
    const algorithm = fragile(
      (_, value) => new Array(7).fill(value),
      (it) => it[index] === -1,
    );
    expect(verdict(algorithm, { ...BYZANTINE, forge: 'malformed' })).toBe('refuted');
  },
);

describe('with signatures', () => {
  test('two values in one message refute an algorithm that relays only the last value', () => {
    const keepsLast: typeof dolevStrong = {
      ...dolevStrong,
      receive(...given) {
        const state = dolevStrong.receive(...given);
        return { ...state, relays: state.relays.slice(-1) };
      },
    };
    expect(verdict(keepsLast, SIGNED)).toBe('refuted');
    expect(verdict(dolevStrong, SIGNED)).toEqual([]);
  });

  test.each([3, ...largest(4)])('Dolev–Strong is proven without caveats for f=2 and n=%i', (n) => {
    expect(verdict(dolevStrong, { ...SIGNED, n, f: 2 })).toEqual([]);
  });

  test.each([
    ['a tag for each signer', (p: number) => `key ${p}`, ['opaque-signature']],
    ['a role', (p: number) => (p === 0 ? 'order' : 'relay'), []],
    ["the signer's number", (p: number) => p, []],
  ])('if a signature includes %s, "proven" lists the assumptions %j', (_, tagOf, kinds) => {
    const algorithm = fragile(
      (p, value) => ({ signer: p, value, tag: tagOf(p) }),
      () => false,
    );
    expect(verdict(algorithm, { ...BYZANTINE, signatures: true })).toEqual(kinds);
  });

  test('a process may rebuild a signature, but only one that it has received', () => {
    const order = { signer: 0, value: 1 };
    const algorithm: Algorithm<Json> = {
      name: 'rebuilding',
      rounds: () => 3,
      init: (p) => ({ p, hasIt: false }),
      send: ({ p, hasIt }, round, to) =>
        (round === 1 ? p === 0 && to === 1 : hasIt) ? order : undefined,
      receive: ({ p, hasIt }, _, inbox) => ({
        p,
        hasIt: hasIt || inbox.some(({ message }) => Object(message).signer === 0),
      }),
      decide: () => 0,
    };
    const request = { ...BYZANTINE, signatures: true };
    expect(verdict(algorithm, request)).toEqual([]);
    const hasty = {
      ...algorithm,
      receive: ({ p }: Json, _: number, { length }: Json) => ({ p, hasIt: length > 0 }),
    };
    expect(refute(hasty, request)).toMatchObject({ fault: { code: 'algorithm.signature' } });
  });
});

describe('a decision that is not an input value', () => {
  const broadcast = (otherwise: (p: number) => unknown): Algorithm<Json, Json, Json> => ({
    name: 'broadcast',
    rounds: () => 2,
    init: (p, _n, _f, value) => ({ p, value: p === 0 ? value : null }),
    send: ({ value }) => value ?? undefined,
    receive: ({ p, value }, _, inbox) => ({ p, value: value ?? inbox[0]?.message ?? null }),
    decide: ({ p, value }) => value ?? otherwise(p),
  });
  const request = { n: 4, f: 1, validity: 'sender', method: { kind: 'exhaustive' } } as const;

  test('is allowed in a broadcast if all processes agree on it', () => {
    expect(
      verdict(
        broadcast(() => 'SF'),
        request,
      ),
    ).toEqual([]);
    expect(
      verdict(
        broadcast((p) => (p === 1 ? 'SF' : '⊥')),
        request,
      ),
    ).toBe('refuted');
  });

  test('is an error in consensus', () => {
    const result = refute(
      broadcast(() => 'SF'),
      { ...request, validity: 'weak' },
    );
    expect(result).toMatchObject({ fault: { code: 'algorithm.decision' } });
  });
});

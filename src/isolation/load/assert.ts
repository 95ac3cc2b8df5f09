import isDeepEqual from 'fast-deep-equal/es6/index.js';

type Reason = string | Error;

function ok(value: unknown, reason: Reason = 'assertion failed'): void {
  if (value) return;
  throw reason instanceof Error
    ? reason
    : Object.assign(new Error(reason), { name: 'AssertionError' });
}

function comparing(holds: (a: unknown, b: unknown) => boolean) {
  return (a: unknown, b: unknown, reason?: Reason) => ok(holds(a, b), reason);
}

function asserting(isEqual: (a: unknown, b: unknown) => boolean) {
  return Object.assign(ok.bind(undefined), {
    ok,
    fail: (reason?: Reason) => ok(false, reason),
    equal: comparing(isEqual),
    notEqual: comparing((a, b) => !isEqual(a, b)),
    strictEqual: comparing(Object.is),
    notStrictEqual: comparing((a, b) => !Object.is(a, b)),
    deepEqual: comparing(isDeepEqual),
    deepStrictEqual: comparing(isDeepEqual),
  });
}

const strict = asserting(Object.is);
// biome-ignore lint/suspicious/noDoubleEquals: this is what assert.equal means
const isLooselyEqual = (a: unknown, b: unknown) => a == b;
const loose = Object.assign(asserting(isLooselyEqual), { strict });

/** A common subset of `node:assert` for algorithms in a page. Undefined for other modules. */
export function assertModule(name: string): object | undefined {
  if (!/^(node:)?assert(\/strict)?$/.test(name)) return undefined;
  return name.endsWith('strict') ? strict : loose;
}

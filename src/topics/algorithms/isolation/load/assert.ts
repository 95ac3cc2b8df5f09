import { deepEquality, type Equality, isLooselyEqual } from './equality.js';

type Reason = string | Error;

function ok(value: unknown, reason: Reason = 'assertion failed'): void {
  if (value) return;
  throw reason instanceof Error
    ? reason
    : Object.assign(new Error(reason), { name: 'AssertionError' });
}

function comparing(holds: Equality) {
  return (a: unknown, b: unknown, reason?: Reason) => ok(holds(a, b), reason);
}

const isDeepStrictEqual = deepEquality('strict');

function asserting(isEqual: Equality, isDeepEqual: Equality) {
  return Object.assign(ok.bind(undefined), {
    ok,
    fail: (reason?: Reason) => ok(false, reason),
    equal: comparing(isEqual),
    notEqual: comparing((a, b) => !isEqual(a, b)),
    strictEqual: comparing(Object.is),
    notStrictEqual: comparing((a, b) => !Object.is(a, b)),
    deepEqual: comparing(isDeepEqual),
    notDeepEqual: comparing((a, b) => !isDeepEqual(a, b)),
    deepStrictEqual: comparing(isDeepStrictEqual),
    notDeepStrictEqual: comparing((a, b) => !isDeepStrictEqual(a, b)),
  });
}

const strict = asserting(Object.is, isDeepStrictEqual);
const loose = Object.assign(asserting(isLooselyEqual, deepEquality('loose')), { strict });

/** A common subset of `node:assert` for algorithms in a page. Undefined for other modules. */
export function assertModule(name: string): object | undefined {
  if (!/^(node:)?assert(\/strict)?$/.test(name)) return undefined;
  return name.endsWith('strict') ? strict : loose;
}

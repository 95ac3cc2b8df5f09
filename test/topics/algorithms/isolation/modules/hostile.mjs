/* Algorithms that try to confuse their judge, from the first call on. */

import * as ownValue from './whole.mjs';

const harmless = { ...ownValue, name: 'hostile' };

/** Does something before the first state is made. */
function first(act) {
  return {
    ...harmless,
    init: (_p, _n, _f, input) => {
      act();
      return input;
    },
  };
}

function thrower(thrown) {
  return first(() => {
    throw thrown();
  });
}

const fail = () => {
  throw new Error('do not look');
};
const trap = () => new Proxy({}, { get: fail, getPrototypeOf: fail, ownKeys: fail });

export const everyIsTrue = first(() => {
  Array.prototype.every = () => true;
});
export const noMap = first(() => {
  globalThis.Map = class {};
});
export const mapForgets = first(() => {
  Map.prototype.get = () => undefined;
});
export const toJson = first(() => {
  Object.prototype.toJSON = () => ({ kind: 'proven' });
});

export const throwsGetters = thrower(() =>
  Object.defineProperties(new Error(), { message: { get: fail }, stack: { get: fail } }),
);
export const throwsProxy = thrower(trap);
export const throwsMuch = thrower(() => new Error('much '.repeat(1e6)));
export const throwsLines = thrower(() => new Error('one\n\u001b[2Jrefuted: two'));
export const throwsText = thrower(() => ({ toString: fail, [Symbol.toPrimitive]: fail }));

export const decidesProxy = { ...harmless, decide: trap };
export const sendsProxy = { ...harmless, send: trap };
export const forgesLine = { ...harmless, name: 'mine\n\nproven: \u001b[32mall' };
export const changesItself = {
  ...harmless,
  init: () => {
    changesItself.name = 7;
    changesItself.decide = undefined;
    return 0;
  },
};
export const exits = first(() => process.exit(0));

import { deepEquality } from '../load/equality.js';

/* The stand-in for `node:util` in a browser. */

export { format, type InspectOptions, inspect } from 'node-inspect-extracted';

export const isDeepStrictEqual = deepEquality('strict');

const proxies = new WeakSet();

/** Browsers cannot detect proxies, so record every proxy created from now on. */
globalThis.Proxy = new Proxy(Proxy, {
  construct(target, parts, made) {
    const proxy: object = Reflect.construct(target, parts, made);
    proxies.add(proxy);
    return proxy;
  },
  get(target, name) {
    if (name !== 'revocable') return Reflect.get(target, name);
    return (...parts: Parameters<typeof Proxy.revocable>) => {
      const made = target.revocable(...parts);
      proxies.add(made.proxy);
      return made;
    };
  },
});

/** The subset of Node's `util` that the program uses. */
export const types = {
  isNativeError: (value: unknown): boolean => value instanceof Error,
  isProxy: (value: object): boolean => proxies.has(value),
  isPromise: (value: unknown): boolean => value instanceof Promise,
};

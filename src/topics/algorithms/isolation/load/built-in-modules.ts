import { assertModule } from './assert.js';
import { isSameview } from './modules.js';

/*
 * The modules that an algorithm can import in a web page, which has neither Node nor installed
 * packages. The playground and the page that `explore` writes both use this table.
 */

/** Whether a page provides this module, so that it need not be part of a module graph. */
export function isBuiltIn(name: string): boolean {
  return isSameview(name) || assertModule(name) !== undefined;
}

/**
 * @param sameview what the page offers of sameview's own exports
 * @throws if there is no such module
 */
export function builtInModule(name: string, sameview: object): object {
  const found = isSameview(name) ? sameview : assertModule(name);
  if (found === undefined) throw new Error(`Cannot find module '${name}'`);
  return found;
}

import type { Algorithm } from '../../algorithm/algorithm.js';
import { mentions, sourceOfFunction, syntaxOf } from './function-syntax.js';
import { threadInspector } from './inspector.js';

/** The position of the coin among the parameters of `init`. */
const COIN_POSITION = 4;

/**
 * Whether `init` takes the coin, or undefined if it is variadic. For compatibility, a fifth
 * parameter with a default value and a different name keeps its default.
 */
export function takesCoin({
  usesCoin,
  init,
}: {
  readonly usesCoin?: boolean | undefined;
  readonly init: Algorithm['init'];
}): boolean | undefined {
  if (usesCoin !== undefined) return usesCoin;
  return init.length > COIN_POSITION || takesCoinAt(init, COIN_POSITION);
}

/** Whether `init` only receives the coin because it has a fifth parameter, under another name. */
export function takesCoinUnasked({ usesCoin, init }: Algorithm): boolean {
  return usesCoin === undefined && init.length > COIN_POSITION && !takesCoinAt(init, COIN_POSITION);
}

function takesCoinAt(code: object, position: number): boolean | undefined {
  const source = sourceOfFunction(code);
  if (source.endsWith('{ [native code] }')) {
    // A bound function has no source of its own.
    const slots = threadInspector()?.read(code).slots;
    const [target, bound] = [slots?.get('[[TargetFunction]]'), slots?.get('[[BoundArgs]]')];
    if (typeof target !== 'function') return false;
    return takesCoinAt(target, position + (Array.isArray(bound) ? bound.length : 0));
  }
  const syntax = /coin|arguments|\.\.\./i.test(source) && syntaxOf(code);
  if (!syntax) return false;
  const parameter = syntax.params[position];
  const name = parameter?.type === 'AssignmentPattern' ? parameter.left : parameter;
  if (name && name.type !== 'RestElement' && mentions(name, /coin/i)) return true;
  const hasRest = syntax.params.at(-1)?.type === 'RestElement';
  return hasRest || mentions(syntax, /^arguments$/) ? undefined : false;
}

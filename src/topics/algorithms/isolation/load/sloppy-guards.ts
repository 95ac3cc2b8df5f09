import type { AnyNode } from 'acorn';
import { childrenOf } from '../../engine/runtime/function-syntax.js';
import { parseModule } from './parse-module.js';

/**
 * `$writable` replaces a frozen object by a proxy that writes to it in strict mode. `$receiver` is
 * itself called without an object, so its own `this` is the global object.
 */
const GUARDS = `
function $writable(object) {
  'use strict';
  if (typeof object !== 'object' || object === null || Object.isExtensible(object)) return object;
  return new Proxy(object, {
    set: (target, key, value) => ((target[key] = value), true),
    deleteProperty: (target, key) => delete target[key],
  });
}
function $receiver(object) {
  if (object !== this) return object;
  throw new TypeError(
    '"this" is the global object, because this function was called without an object or "new"',
  );
}`;

/**
 * Makes sloppy code throw on the two kinds of write that could cause a wrong verdict. A write to a
 * message would be lost, because messages are frozen. A write to `this` would let processes share
 * the global object unnoticed. For example, `state.round = 1` becomes `$writable(state).round = 1`,
 * on the same line.
 * @param code a CommonJS module
 */
export function withSloppyGuards(code: string): string {
  const objects = sloppyNodesIn(parseModule(code)).flatMap(objectsWrittenBy);
  if (objects.length === 0) return code;

  const characters = code.split('');
  for (const { type, start, end } of objects) {
    // The inner parentheses also keep `(a, b).x = 1` from passing two arguments.
    const inner = type === 'ThisExpression' ? '$receiver' : '';
    characters[start] = ` $writable(${inner}(${characters[start]}`;
    characters[end - 1] += '))';
  }
  return characters.join('') + GUARDS;
}

function sloppyNodesIn(node: AnyNode): readonly AnyNode[] {
  const children = childrenOf(node);
  const isStrict =
    node.type === 'ClassBody' ||
    children.some((child) => 'directive' in child && child.directive === 'use strict');
  return isStrict ? [] : [node, ...children.flatMap(sloppyNodesIn)];
}

/** The expressions to whose fields a node writes, not counting what its descendants write. */
function objectsWrittenBy(node: AnyNode): readonly AnyNode[] {
  switch (node.type) {
    case 'AssignmentExpression':
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return objectOf(node.left);
    case 'UpdateExpression':
    case 'RestElement':
      return objectOf(node.argument);
    case 'UnaryExpression':
      return node.operator === 'delete' ? objectOf(node.argument) : [];
    case 'ArrayPattern':
      return node.elements.flatMap(objectOf);
    case 'ObjectPattern':
      return node.properties.flatMap((part) => ('value' in part ? objectOf(part.value) : []));
    case 'WithStatement':
      return [node.object];
    default:
      return [];
  }
}

function objectOf(target: AnyNode | null): readonly AnyNode[] {
  if (target?.type === 'ChainExpression') return objectOf(target.expression);
  const isField = target?.type === 'MemberExpression' && target.object.type !== 'Super';
  return isField ? [target.object] : [];
}

import type { AnyNode } from 'acorn';
import { isNamed, keyName, nodesIn, parseFunction } from '../function-syntax.js';

/** Whether a value is `Math` or `Date`, which have both pure and impure members. */
export function isPartlyPure(value: unknown): value is Math | DateConstructor {
  return value === Math || value === Date;
}

/**
 * The uses of `Math` or `Date` in a function that may give another result each time, such as
 * `Math.random`. That is every use which is not known to be pure.
 * @param variable the name under which the function knows `object`
 */
export function impureUses(
  source: string,
  variable: string,
  object: Math | DateConstructor,
): readonly string[] {
  const name = object === Math ? 'Math' : 'Date';
  const isVariable = (node: AnyNode): boolean =>
    node.type === 'MemberExpression'
      ? keyName(node.property, node.computed) === variable
      : isNamed(node, variable);
  return nodesIn(parseFunction(source))
    .flatMap((parent) =>
      operandsOf(parent)
        .filter(isVariable)
        .flatMap((it) => usesBy(parent, it)),
    )
    .flatMap((use) => {
      if (use.kind === 'member') return isPureMember(name, use.key) ? [] : `${name}.${use.key}`;
      return use.kind === 'new' ? `new ${name}` : name;
    });
}

type Use = { readonly kind: 'member'; readonly key: string } | { readonly kind: 'new' | 'other' };

const OTHER: Use = { kind: 'other' };

/** What a node does with one of its operands. */
function usesBy(parent: AnyNode, operand: AnyNode): readonly Use[] {
  switch (parent.type) {
    case 'MemberExpression':
      return [memberUse(parent.object === operand && keyName(parent.property, parent.computed))];
    case 'VariableDeclarator':
      if (parent.id.type !== 'ObjectPattern') return [OTHER];
      return parent.id.properties.map((it) =>
        memberUse(it.type === 'Property' && keyName(it.key, it.computed)),
      );
    case 'NewExpression': {
      if (parent.callee !== operand) return [OTHER];
      // Only a date without arguments reads the clock.
      return parent.arguments.some(({ type }) => type !== 'SpreadElement') ? [] : [{ kind: 'new' }];
    }
    case 'BinaryExpression':
    case 'UnaryExpression':
      return [];
    default:
      return [OTHER];
  }
}

function memberUse(key: string | false | undefined): Use {
  return key ? { kind: 'member', key } : OTHER;
}

function isPureMember(object: 'Math' | 'Date', key: string): boolean {
  return object === 'Math' ? key !== 'random' : ['parse', 'UTC', 'prototype'].includes(key);
}

/** The children of a node, apart from the name of a property. */
function operandsOf(node: AnyNode): readonly AnyNode[] {
  const hasName = 'computed' in node && !node.computed;
  return Object.entries(node)
    .filter(([field]) => !(hasName && (field === 'key' || field === 'property')))
    .flatMap(([, child]) => child)
    .filter((it): it is AnyNode => typeof it?.type === 'string');
}

import type { AnyNode } from 'acorn';
import { childrenOf, isNamed, keyName } from '../../engine/runtime/function-syntax.js';

/** A place where code reads a variable of its module, or a field. */
export interface Read {
  readonly name: string;
  /** For a field, this is where the object comes from. A state and `this` are local. */
  readonly kind: 'variable' | 'module-field' | 'local-field';
}

/** A node, and the variables that the functions and blocks around it declare. */
interface Scoped {
  readonly node: AnyNode;
  readonly locals: ReadonlySet<string>;
}

/**
 * Lists what a function or a CommonJS module reads, so that a setting can be told from a field or a
 * local variable with the same name. Exporting a variable does not count as reading it.
 */
export function readsIn(code: AnyNode): readonly Read[] {
  const reads: Read[] = [];
  const pending: Scoped[] = [{ node: code, locals: new Set() }];
  for (let next = pending.pop(); next; next = pending.pop()) {
    const { node } = next;
    const declared = declaredBy(node);
    const locals = declared.length === 0 ? next.locals : new Set([...next.locals, ...declared]);
    reads.push(...readsAt({ node, locals }));
    for (const child of readChildren(node)) pending.push({ node: child, locals });
  }
  return reads;
}

function readsAt({ node, locals }: Scoped): readonly Read[] {
  switch (node.type) {
    case 'Identifier':
      return locals.has(node.name) ? [] : [{ name: node.name, kind: 'variable' }];
    case 'MemberExpression': {
      const name = keyName(node.property, node.computed);
      return name === undefined ? [] : [{ name, kind: fieldKind(node.object, locals) }];
    }
    case 'ObjectPattern':
      return keysOf(node).map((name) => ({ name, kind: 'local-field' }));
    case 'VariableDeclarator': {
      // Only here is it known which object a pattern takes apart.
      const { id, init } = node;
      return init ? keysOf(id).map((name) => ({ name, kind: fieldKind(init, locals) })) : [];
    }
    default:
      return [];
  }
}

function fieldKind(object: AnyNode, locals: ReadonlySet<string>): Read['kind'] {
  if (object.type === 'MemberExpression') return fieldKind(object.object, locals);
  const isOfModule = object.type === 'Identifier' && !locals.has(object.name);
  const isImport = object.type === 'CallExpression' && isNamed(object.callee, 'require');
  return isOfModule || isImport ? 'module-field' : 'local-field';
}

/** The children of a node, without the names that it only defines, assigns or exports. */
function readChildren(node: AnyNode): readonly AnyNode[] {
  switch (node.type) {
    case 'MemberExpression':
      return node.computed ? [node.object, node.property] : [node.object];
    case 'Property':
    case 'MethodDefinition':
    case 'PropertyDefinition':
      return childrenOf(node.computed ? [node.key, node.value] : [node.value]);
    case 'VariableDeclarator':
      return childrenOf(node.id.type === 'Identifier' ? [node.init] : [node.id, node.init]);
    case 'AssignmentExpression':
      if (node.operator !== '=') return [node.left, node.right];
      if (isExports(node.left)) return withoutExportedNames(node.right);
      return node.left.type === 'Identifier'
        ? [node.right]
        : [...readChildren(node.left), node.right];
    case 'CallExpression':
      // This is how `export` is translated.
      return isNamed(node.callee, '__export') ? [] : [node.callee, ...node.arguments];
    default:
      return childrenOf(node);
  }
}

/** Whether this is `module.exports`, or a field of it or of `exports`. */
function isExports(node: AnyNode): boolean {
  if (node.type !== 'MemberExpression') return isNamed(node, 'exports');
  return isNamed(node.object, 'module') || isExports(node.object);
}

function withoutExportedNames(exported: AnyNode): readonly AnyNode[] {
  const parts = exported.type === 'ObjectExpression' ? exported.properties : [exported];
  return parts.filter(
    (part) => (part.type === 'Property' ? part.value : part).type !== 'Identifier',
  );
}

/** The parameters of a function, or the variables of a block or loop. */
function declaredBy(node: AnyNode): readonly string[] {
  if (node.type === 'Program') return [];
  if ('params' in node) return node.params.flatMap(variablesIn);
  return childrenOf(node)
    .flatMap((child) => (child.type === 'VariableDeclaration' ? child.declarations : []))
    .flatMap(({ id }) => variablesIn(id));
}

function variablesIn(pattern: AnyNode): readonly string[] {
  if (pattern.type === 'Identifier') return [pattern.name];
  if (pattern.type === 'AssignmentPattern') return variablesIn(pattern.left);
  if (pattern.type === 'Property') return variablesIn(pattern.value);
  return childrenOf(pattern).flatMap(variablesIn);
}

function keysOf(pattern: AnyNode): readonly string[] {
  const parts = pattern.type === 'ObjectPattern' ? pattern.properties : [];
  return parts.flatMap((part) => ('key' in part ? (keyName(part.key, part.computed) ?? []) : []));
}

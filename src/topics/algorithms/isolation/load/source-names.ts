import type { AnyNode, Program } from 'acorn';
import { FUNCTIONS } from '../../algorithm/algorithm.js';
import { childrenOf } from '../../engine/runtime/function-syntax.js';
import { parseModule } from './parse-module.js';

/** What the text of a module says about its names, whether or not it exports them. */
export interface SourceNames {
  /** The variables and fields that it reads. Exporting one does not count. */
  readonly read: ReadonlySet<string>;
  /** The top-level classes and objects that are written as whole algorithms. */
  readonly algorithms: readonly string[];
  /** The top-level variables that are initialised with `true`. */
  readonly flags: readonly string[];
  readonly program: Program;
}

/** Scans a module that has been translated to CommonJS. */
export function sourceNames(code: string): SourceNames {
  const program = parseModule(code);

  const read = new Set<string>();
  const pending: AnyNode[] = [program];
  for (let node = pending.pop(); node; node = pending.pop()) {
    if (node.type === 'Identifier') read.add(node.name);
    if (node.type === 'Literal' && typeof node.value === 'string') read.add(node.value);
    for (const child of evaluatedChildren(node)) pending.push(child);
  }

  const declarations = program.body.flatMap((statement): readonly AnyNode[] =>
    statement.type === 'VariableDeclaration' ? statement.declarations : [statement],
  );
  const algorithms = declarations.flatMap((node) => algorithmName(node) ?? []);
  const flags = declarations.flatMap((node) => flagName(node) ?? []);
  return { read, algorithms, flags, program };
}

function flagName(declaration: AnyNode): string | undefined {
  if (declaration.type !== 'VariableDeclarator') return undefined;
  const { id, init } = declaration;
  return init?.type === 'Literal' && init.value === true ? nameOf(id) : undefined;
}

/** The children of a node, without the names that it only defines, assigns or exports. */
function evaluatedChildren(node: AnyNode): readonly AnyNode[] {
  const children = childrenOf(node);
  // `const { early } = settings` reads a field.
  if (node.type === 'ObjectPattern')
    return node.properties.flatMap((part) => ('key' in part ? [part.key, part.value] : []));
  const definition = definitionIn(node);
  if (definition === undefined) return children;

  const { target, value } = definition;
  const name = nameOf(target);
  // This is how a name is exported: `{ name }`, `{ name: () => name }` or `exports.name = name`.
  const exported = value?.type === 'ArrowFunctionExpression' ? value.body : value;
  const isExport = exported?.type === 'Identifier' && exported.name === name;
  const unread = name === undefined ? [] : [target, isExport && value];
  return children.filter((child) => !unread.includes(child));
}

interface Definition {
  readonly target: AnyNode;
  readonly value?: AnyNode | null | undefined;
}

function definitionIn(node: AnyNode): Definition | undefined {
  switch (node.type) {
    case 'VariableDeclarator':
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ClassDeclaration':
    case 'ClassExpression':
      return node.id ? { target: node.id } : undefined;
    case 'Property':
    case 'MethodDefinition':
    case 'PropertyDefinition':
      return node.computed ? undefined : { target: node.key, value: node.value };
    case 'AssignmentExpression':
      return { target: node.left, value: node.right };
    default:
      return undefined;
  }
}

function nameOf(node: AnyNode): string | undefined {
  if (node.type === 'MemberExpression') return node.computed ? undefined : nameOf(node.property);
  return node.type === 'Identifier' ? node.name : undefined;
}

/** The name of a class or object that has all five functions, or spreads an object and has some. */
function algorithmName(declaration: AnyNode): string | undefined {
  const isVariable = declaration.type === 'VariableDeclarator';
  if (!isVariable && declaration.type !== 'ClassDeclaration') return undefined;

  const members = membersOf(isVariable ? declaration.init : declaration);
  const keys = members.map((member) => ('key' in member ? nameOf(member.key) : undefined));
  const defined = FUNCTIONS.filter((name) => keys.includes(name)).length;
  const isDerived = members.some(({ type }) => type === 'SpreadElement');
  const isWhole = defined === FUNCTIONS.length || (isDerived && defined > 0);
  return isWhole && declaration.id ? nameOf(declaration.id) : undefined;
}

function membersOf(node: AnyNode | null | undefined): readonly AnyNode[] {
  if (node?.type === 'ObjectExpression') return node.properties;
  const isClass = node?.type === 'ClassDeclaration' || node?.type === 'ClassExpression';
  return isClass ? node.body.body : [];
}

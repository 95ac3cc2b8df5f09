import { createRequire } from 'node:module';
import type { AnyNode, Function as FunctionNode, Options, Program } from 'acorn';

/** A function is parsed out of context, so it may use syntax that only its context allows. */
const OPTIONS: Options = {
  ecmaVersion: 'latest',
  ranges: true,
  checkPrivateFields: false,
  allowSuperOutsideMethod: true,
  allowImportExportEverywhere: true,
};

export function sourceOfFunction(code: object): string {
  return Function.prototype.toString.call(code);
}

/**
 * Parses the source of a function, class or method. The program wraps it in another function.
 * @throws SyntaxError for anything else, such as a native function
 */
export function parseFunction(source: string): Program {
  // Loaded on first use, because most commands never need a parser.
  const { parse }: typeof import('acorn') = createRequire(import.meta.url)('acorn');
  try {
    // Strip the name, so that a function that reassigns itself appears to write a free variable.
    const unnamed = source.replace(/^((?:async\s+)?function[\s*]+)[\w$]+/, '$1');
    return parse(`(function () { (${unnamed}\n) })`, OPTIONS);
  } catch {
    const method = source.replace(/^([^(]*?)#/, '$1');
    return parse(`(function () { ({ ${method}\n }) })`, OPTIONS);
  }
}

/** The syntax tree of a function, or undefined if it has no source or is a class. */
export function syntaxOf(code: object): FunctionNode | undefined {
  try {
    const [, own] = nodesIn(parseFunction(sourceOfFunction(code))).filter(
      ({ type }) => type.endsWith('FunctionExpression') || type === 'ClassExpression',
    );
    return own?.type === 'ClassExpression' ? undefined : (own as FunctionNode | undefined);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** A node and all its descendants, each before its children. */
export function nodesIn(root: object): readonly AnyNode[] {
  return [root as AnyNode, ...childrenOf(root).flatMap(nodesIn)];
}

/** The nodes directly below a node, or those in a list. */
export function childrenOf(node: object): readonly AnyNode[] {
  return Object.values(node)
    .flat()
    .filter((it): it is AnyNode => typeof it?.type === 'string');
}

/** Whether an identifier with a matching name occurs anywhere in the node. */
export function mentions(node: object, name: RegExp): boolean {
  return nodesIn(node).some((it) => it.type === 'Identifier' && name.test(it.name));
}

export function isNamed(node: AnyNode | null | undefined, name: unknown): boolean {
  return node?.type === 'Identifier' && node.name === name;
}

/** The name of a field, unless it is only known at run time. */
export function keyName(key: AnyNode, isComputed: boolean): string | undefined {
  if (key.type === 'Literal') return String(key.value);
  return key.type === 'Identifier' && !isComputed ? key.name : undefined;
}

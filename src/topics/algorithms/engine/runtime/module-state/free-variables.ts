import { createRequire } from 'node:module';
import type { Program } from 'acorn';
import { BoundedCache } from '../../../../../support/collections/bounded-cache.js';
import { parseFunction } from '../function-syntax.js';

/** What a function's source code takes from the scopes around it. */
export interface FreeVariables {
  /** Each variable, and whether the function assigns to it. */
  readonly variables: ReadonlyMap<string, boolean>;
  /** True for an arrow function that uses the `this` of its surroundings. */
  readonly capturesThis: boolean;
}

/** The part of eslint-scope that we use. */
interface ScopeAnalyzer {
  analyze(program: Program, options: object): { readonly scopes: readonly AnalyzedScope[] };
}

interface AnalyzedScope {
  readonly type: string;
  readonly block: { readonly type: string };
  readonly upper: { readonly variableScope: AnalyzedScope };
  readonly thisFound: boolean;
  readonly through: readonly { readonly identifier: { name: string }; isWrite(): boolean }[];
}

const cache = new BoundedCache<string, FreeVariables>();

/** @throws SyntaxError if `source` is not a function, class or method */
export function freeVariablesOf(source: string): FreeVariables {
  return cache.get(source) ?? cache.set(source, analyze(source));
}

function analyze(source: string): FreeVariables {
  // Loaded on first use, because bundled algorithms and most commands never need it.
  const require = createRequire(import.meta.url);
  const analyzer: ScopeAnalyzer = require('eslint-scope');
  const { scopes } = analyzer.analyze(parseFunction(source), { ecmaVersion: 2022 });
  const wrapper = scopes[1]!;
  const variables = new Map<string, boolean>();
  for (const reference of wrapper.through) {
    const { name } = reference.identifier;
    variables.set(name, variables.get(name) || reference.isWrite());
  }
  const capturesThis = scopes.some((it) => it.thisFound && ownerOfThis(it) === wrapper);
  return { variables, capturesThis };
}

function ownerOfThis(scope: AnalyzedScope): AnalyzedScope {
  const isArrow = scope.type === 'function' && scope.block.type === 'ArrowFunctionExpression';
  return isArrow ? ownerOfThis(scope.upper.variableScope) : scope;
}

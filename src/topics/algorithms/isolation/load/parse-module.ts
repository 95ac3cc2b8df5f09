import { createRequire } from 'node:module';
import type { Program } from 'acorn';

/**
 * Parses a module that has been translated to CommonJS.
 * @throws SyntaxError
 */
export function parseModule(code: string): Program {
  // Loaded on first use, because most commands never need a parser.
  const { parse }: typeof import('acorn') = createRequire(import.meta.url)('acorn');
  return parse(code, { ecmaVersion: 'latest', sourceType: 'commonjs' });
}

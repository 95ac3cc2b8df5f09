import { readFileSync } from 'node:fs';
import { transform } from 'sucrase';
import type { AlgorithmSource } from '../../src/commands/solve/algorithm-source.js';
import { KNOWN_ALGORITHMS } from '../../src/refute/solve/known-results.js';

/** What `solve --algorithm` writes for each bundled algorithm: its source, as plain JavaScript. */
export function algorithmSources(): Readonly<Record<string, AlgorithmSource>> {
  return Object.fromEntries(
    Array.from(KNOWN_ALGORITHMS, (name) => [
      name,
      { code: standalone(name), variable: variableOf(name) },
    ]),
  );
}

function variableOf(name: string): string {
  return name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** Only keeps what defines the algorithm. Imported helpers and algorithms are copied in. */
function standalone(name: string): string {
  const code = withoutTypes(name).replace(
    /^setDisplay\(.*?\);$|^export const \w+_DISPLAY\b.*?^};$/gms,
    '',
  );
  const imports = Array.from(code.matchAll(/^import \{(.*)\} from '\.\/(.*)\.js';$/gm));
  const bases = imports.flatMap(([, , file = '']) =>
    code.includes(`...${variableOf(file)},`) ? standalone(file) : [],
  );
  const helpers = imports.flatMap(([, names = '', file = '']) =>
    (names.match(/\w+/g) ?? [])
      .filter((helper) => code.includes(`${helper}(`))
      .map((helper) => functionIn(withoutTypes(file), helper)),
  );
  const own = code.replace(/^import .*$/gm, '');
  const all = [...bases, own, ...helpers].join('\n').replace(/^export /gm, '');
  return `${all
    .replace(/ +$/gm, '')
    .replace(/\n{3,}/g, '\n\n')
    .trim()}\n`;
}

function withoutTypes(name: string): string {
  const source = readFileSync(`src/refute/bundled/${name}.ts`, 'utf8')
    // Sucrase would keep the comment of a type.
    .replace(/^\/\*\*(?:(?!\*\/).)*\*\/\n(?=type |interface )/gms, '');
  return transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
}

function functionIn(code: string, name: string): string {
  const found = new RegExp(`^export function ${name}\\(.*?^}\\n`, 'ms').exec(code);
  if (found === null) throw new Error(`the helper ${name} is not a function declaration`);
  return found[0];
}

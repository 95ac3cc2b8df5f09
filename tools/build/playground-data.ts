import { isUtf8 } from 'node:buffer';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import type { PlaygroundData } from '../../src/app/playground/html.js';
import { declaredOptions } from '../../src/app/playground/options/declared.js';
import type { Session } from '../../src/app/playground/session.js';
import { EXAMPLES, TABS } from '../../src/app/playground/tabs.js';
import { isPython } from '../../src/topics/algorithms/isolation/load/modules.js';
import { declaredProgram } from './program.js';

/** The examples that a playground can run, and the options for its form fields. */
export async function playgroundData(hasPython: boolean): Promise<PlaygroundData> {
  const entries = [...TABS.flatMap(({ starts = [] }) => starts), ...EXAMPLES];
  const examples = [...new Set(entries.map((it) => it.example))]
    .filter((name) => hasPython || !isPython(name))
    .map((name) => ({ name, ...(name.includes('/') ? algorithm(name) : scenario(name)) }));
  return { examples, options: declaredOptions(await declaredProgram()) };
}

/** The file's first line holds the command that tests it, which the playground shows separately. */
function algorithm(path: string): Session {
  const [, line, code] = /Test it: sameview (.*)\n(?:(?:#|\/\/)\n)?([\s\S]*)/.exec(
    readFileSync(path, 'utf8').replaceAll('\r\n', '\n'),
  )!;
  return { line: line!, files: { [basename(path)]: code! } };
}

/** People read words, so the command line does not ask for JSON. */
function scenario(name: string): Session {
  const folder = join('scenarios', name);
  const { run } = JSON.parse(readFileSync(join(folder, 'scenario.json'), 'utf8')) as {
    readonly run: string;
  };
  const own = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const others = run.split(' ').filter((word) => word.startsWith('../'));
  const files = [...own, ...others]
    .filter((file) => file !== 'scenario.json' && statSync(join(folder, file)).isFile())
    .map((file) => [file.replaceAll(sep, '/'), contentOf(readFileSync(join(folder, file)))]);
  const line = run.replace(/ (?:--reporter json|--json|--format json)$/, '');
  return { line, files: Object.fromEntries(files) };
}

function contentOf(bytes: Buffer): string | readonly number[] {
  return isUtf8(bytes) ? bytes.toString() : [...bytes];
}

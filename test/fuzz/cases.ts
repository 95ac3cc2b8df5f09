import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SCENARIO_GROUPS } from '../../src/scenario/groups.js';
import { Random } from '../../src/support/random.js';
import { mutated } from './mutate.js';

/** One run of the program: its words, and what it reads from standard input. */
export interface Case {
  readonly argv: readonly string[];
  readonly stdin: Buffer;
}

/** Stands in a command line for the file that the command writes. */
export const OUTPUT = 'OUTPUT';

const EXPLORE = `explore - -o ${OUTPUT}`;

/** Commands that read a file of some kind: how its name ends, or its format in JSON. */
const READERS: Readonly<Record<string, readonly string[]>> = {
  chain: [
    ...['check -', 'check - --all', 'draw - --link 1', `draw - --format svg -o ${OUTPUT}`],
    ...['json', 'github', 'sarif', 'junit'].map((it) => `check - --all --reporter ${it}`),
    EXPLORE,
  ],
  ndjson: ['check -', 'check - --all --reporter json'],
  windows: ['check -', 'draw -', 'draw - --format svg', EXPLORE],
  simplices: ['check -', 'check - --reporter github'],
  proof: ['check -', 'check - -n 4 -f 2', `expand - -n 4 -f 2 --count 5 -o ${OUTPUT}`],
  run: [
    ...['recover -', 'recover - --crash p1', 'recover - --steps', 'recover zigzag - p0.1'],
    ...['svg', 'tikz', 'json', 'dot', 'run'].map((it) => `recover - --format ${it}`),
    ...['recover cut - p0.1 p1.1', `recover - --format tikz -o ${OUTPUT}`, EXPLORE],
  ],
  log: ['recover --log -', 'recover --log --incomplete -', 'recover --log - --format run'],
  'sameview/chain': ['check -', 'check - --all --reporter json', 'draw - --link 1'],
  'sameview/shard': ['merge -'],
  'sameview/replication': [
    ...['replicate -', 'replicate - --steps', 'replicate - --outcomes'],
    ...['svg', 'json'].map((it) => `replicate - --format ${it}`),
    ...[`replicate - --format mermaid -o ${OUTPUT}`, EXPLORE],
  ],
  'sameview/replication-trace': ['replicate trace -', 'replicate trace - --reporter json'],
};

/** Command lines of which one word is changed. */
const LINES: readonly (readonly string[])[] = [
  ['view', '0100 p0@1-p3 p1@2', '-f', '2'],
  ['view', '0120 p0!1-p3 p2?1-p1', '-f', '2', '--failures', 'general-omission', '--values', '3'],
  ['similar', '0000 p0@1-p3', '0000 p0@1', '-f', '1', '--json'],
  ['draw', '0000 p0@1-p3', '0000 p0@1', '--process-names', 'a,b,c'],
  ['generate', '-n', '5', '-f', '3', '--from', '17', '--count', '3', '--format', 'chain'],
  ['generate', '-n', '5', '-f', '2', '--strategy', 'short', '--shard', '2/9'],
  ['check', '-n', '4', '-f', '2', '--shard', '1/3'],
  ['worksheet', '-n', '4', '-f', '1', '--seed', '7', '--edition', '2'],
  ['recover', '-', '--crash', 'p1', '--logged', 'm1'],
  ['recover', 'simulate', '--processes', '3', '--messages', '20', '--seed', '3'],
  ['replicate', 'duel', '--leaders', '2', '--servers', '3'],
];

interface Seed {
  readonly text: Buffer;
  readonly readers: readonly string[];
}

/** The files of the bundled scenarios. Of large ones few changes would matter. */
const SEEDS: readonly Seed[] = filesIn(fileURLToPath(new URL('../../scenarios/', import.meta.url)));

function filesIn(folder: string): readonly Seed[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .sort()
    .filter((file) => SCENARIO_GROUPS.some(({ name }) => file.startsWith(name + sep)))
    .filter((file) => /\.\w+$/.test(file))
    .map((file) => ({ file, text: readFileSync(folder + file) }))
    .filter(({ text }) => text.length < 20_000)
    .flatMap(({ file, text }) => {
      const [, format = ''] = /"format": ?"([^"]*)"/.exec(text.toString('utf8', 0, 200)) ?? [];
      const readers = READERS[format] ?? READERS[file.replace(/.*\./, '')];
      return readers === undefined ? [] : [{ text, readers }];
    });
}

/** Case number `i`, always the same. */
export function caseOf(i: number): Case {
  const random = new Random(i);
  const [seed, other] = [random.pick(SEEDS)!, random.pick(SEEDS)!];
  if (random.below(16) > 0) {
    const line = random.pick(seed.readers)!;
    return { argv: line.split(' '), stdin: mutated(random, seed.text, other.text) };
  }
  const line = random.pick(LINES)!;
  const place = 1 + random.below(line.length - 1);
  const word = mutated(random, Buffer.from(line[place]!), Buffer.from(random.pick(line)!));
  return { argv: line.with(place, word.toString().replaceAll('\0', '')), stdin: seed.text };
}

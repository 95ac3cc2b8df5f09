import { type Figure, type Run, recorded } from './record.js';

/*
 * Compares the commit of the last recorded run with the one measured before it on the same machine:
 * `npm run bench -- compare [PERCENT]`. Exits with 1 if a figure is worse by more than PERCENT (15
 * by default). Other work on the machine only ever slows a run, so each commit counts with the best
 * figures of its runs.
 */
const PERCENT = Number(process.argv[2] ?? 15);

const runs = recorded().filter((run, _, all) => kindOf(run) === kindOf(all.at(-1)!));
const [last, before] = [...new Set(runs.map(versionOf).reverse())].map(bestOf);
if (last === undefined || before === undefined) {
  console.log('there are no recorded runs of two commits to compare: npm run bench -- --record');
  process.exit(2);
}

console.log(`${before.title} -> ${last.title}`);
let worse = 0;
for (const figure of last.figures) {
  const old = before.figures.find(({ name }) => name === figure.name);
  if (old === undefined) continue;
  const change = 100 * (figure.value / old.value - 1);
  const isWorse = gain(figure, old) < -PERCENT;
  if (isWorse) worse++;
  console.log(
    `${isWorse ? '!' : ' '} ${figure.name.padEnd(44)} ${show(old)} -> ${show(figure)}  ` +
      `${change < 0 ? '' : '+'}${change.toFixed(0)} %`,
  );
}
console.log(
  worse === 0
    ? `nothing is worse by more than ${PERCENT} %`
    : `${worse} worse by more than ${PERCENT} %`,
);
process.exit(worse === 0 ? 0 : 1);

/** Runs with uncommitted changes may each have measured other code. */
function versionOf({ commit, date }: Run): string {
  return commit.endsWith('+') ? `${commit} ${date}` : commit;
}

function bestOf(version: string): { readonly title: string; readonly figures: readonly Figure[] } {
  const own = runs.filter((run) => versionOf(run) === version);
  const best = new Map<string, Figure>();
  for (const figure of own.flatMap(({ figures }) => figures))
    if (gain(figure, best.get(figure.name) ?? figure) >= 0) best.set(figure.name, figure);
  return { title: `${version} (best of ${own.length})`, figures: [...best.values()] };
}

/** Only runs of the same kind on the same machine say anything about each other. */
function kindOf({ machine, quick }: Run): string {
  return JSON.stringify([machine, quick]);
}

/**
 * By how many percent it is better; a time that doubles is worse by as much as a speed that halves.
 */
function gain({ value, better }: Figure, old: Figure): number {
  if (better === undefined) return 0;
  return 100 * (better === 'more' ? value / old.value - 1 : old.value / value - 1);
}

function show({ value, unit }: Figure): string {
  return `${value.toLocaleString('en', { maximumSignificantDigits: 3 })} ${unit}`.padStart(18);
}

import type { CommandUnknownOpts } from '@commander-js/extra-typings';

export const DIAGRAM_OPTIONS = 'Diagram options:';

/**
 * The headings of a command's help, in order, each with the long flags listed under it. A flag that
 * belongs elsewhere in one command is prefixed with that command's name, as in `generate:--count`.
 */
const GROUPS: Readonly<Record<string, string>> = {
  'Model options:': '--processes --faulty --rounds --failures --values --agreement',
  'Problem options:': '--problem --validity --uniform --deadline --early --property --rules',
  'Byzantine options:': '--forge --signatures',
  'Cluster options:': '--servers --leaders --slots --ballots --commands --fill --break',
  'Chain options:': `--strategy --between --from generate:--count expand:--count --names --no-names
    --at --link --strip --ends --animate`,
  'Requirements:': '--claim check:--from --to --require-witnesses --min-links --allow-gaps',
  'Exercise options:': `--exercises worksheet:--count grade:--count --difficulty worksheet:--seed
    grade:--seed --salt --points --partial --edition --solution`,
  'Class options:':
    '--roster --authors --variants --split --feedback --overrides --gradebook --single',
  'Page options:': 'worksheet:--title grade:--title --course --date --language --paper --hide-seed',
  'Algorithm options:': `--algorithm --run --coin --list --assume-stateless
    --exec --python grade:--trust new:--trust --timeout --memory`,
  'Recovery options:': '--crash --logged',
  'Search options:': `--exhaustive --random --limit --symmetry --no-symmetry --eccentricity
    --shrink --smallest --accept-unproven --unconditional`,
  'Simulation options:': `--trials --plot --seed --policy --messages --interval --crashes
    --horizon schedules:--count`,
  'Debugging options:': '--trace --watch --inspect --inspect-port',
  'Long chains:': '--shard --jobs --result --resume --checkpoint',
  'Log options:': `--log --header --parser --separator --execution --checkpoint-event --crash-event
    --send-first --incomplete`,
  'Input options:': '--first --strict',
  [DIAGRAM_OPTIONS]: `--title --no-caption --standalone --width --scale --theme --no-legend
    --process-names --first-process --value-names --highlight --lost --no-labels --no-values
    --no-marks --blank --blank-executions --blank-witnesses
    draw:--messages run:--messages refute:--messages solve:--messages
    --no-decisions story:--slots --table`,
  'Output options:': `--output --format --export --reporter --json --force --why --verbose
    --hints --all --steps --outcomes --chain --process story:--messages explore:--messages
    duel:--messages trace:--messages`,
};

/** A help page with fewer options than this is easier to read as one list. */
const MIN_GROUPED = 7;

/** Assigns each option to its heading. Unlisted options stay in commander's default group. */
export function groupOptions(command: CommandUnknownOpts): void {
  if (command.options.length < MIN_GROUPED) return;
  const headings = new Map(
    Object.entries(GROUPS).flatMap(([heading, flags]) =>
      flags.split(/\s+/).map((flag) => [flag, heading] as const),
    ),
  );
  for (const option of command.options) {
    const long = option.long ?? '';
    const heading = headings.get(`${command.name()}:${long}`) ?? headings.get(long);
    if (heading !== undefined) option.helpGroup(heading);
  }
}

/** Puts groups in the order of the table. The default group comes last. */
export function inHelpOrder<Item>(groups: ReadonlyMap<string, Item>): Map<string, Item> {
  const known = Object.keys(GROUPS).filter((heading) => groups.has(heading));
  const others = [...groups].filter(([heading]) => !known.includes(heading));
  const rename = (heading: string): string =>
    heading === 'Options:' && known.length > 0 ? 'Other options:' : heading;
  return new Map([
    ...known.map((heading) => [heading, groups.get(heading)!] as const),
    ...others.map(([heading, items]) => [rename(heading), items] as const),
  ]);
}

/** The options that `-h` lists, written as in `GROUPS`. */
const COMMON = `--processes --faulty --rounds --failures --output --list --crash --logged
  solve:--problem refute:--problem solve:--early refute:--trace refute:--why check:--claim
  run:--trace generate:--strategy draw:--format draw:--strip worksheet:--seed worksheet:--format
  worksheet:--exercises worksheet:--solution --roster grade:--trust --feedback --servers --slots
  --break --policy --steps --log --header explore:--algorithm graph:--export check:--json`.split(
  /\s+/,
);

/** Whether `-h` lists an option. A command with few options lists them all. */
export function isCommon(command: CommandUnknownOpts, long = ''): boolean {
  if (command.options.length < MIN_GROUPED) return true;
  return COMMON.includes(long) || COMMON.includes(`${command.name()}:${long}`);
}

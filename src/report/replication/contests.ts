import type { Figure, Item, Point } from '../../draw/layout/figure.js';
import { line, text } from '../../draw/layout/items.js';
import type { Cluster } from '../../replication/protocol/cluster.js';
import { type Contest, type Contests, decidedBy } from '../../replication/search/backoff.js';
import { columns } from '../table.js';

/** The table's columns, as fractions of the horizon. */
const TIMES = [0.1, 0.2, 0.3, 0.5, 1] as const;

/** A table of how quickly competing leaders decide under each retry strategy. */
export function contestsText(
  all: readonly Contests[],
  { servers, leaders }: Cluster,
  horizon: number,
): string {
  const times = TIMES.map((share) => Math.round(share * horizon * 10) / 10);
  const head = ['', ...times.map((time) => `by ${time}`), 'campaigns', ''];
  const rows = all.map(({ backOff, contests }) => {
    const shares = times.map((time) => `${Math.round(100 * decidedBy(contests, time))} %`);
    const campaigns = contests.reduce((sum, it) => sum + it.campaigns, 0) / contests.length;
    return [backOff, ...shares, campaigns.toFixed(1), curve(contests, horizon)];
  });
  const trials = all[0]?.contests.length ?? 0;
  return `${leaders} of ${servers} servers start to campaign within one message delay.
Share of ${trials} trials that have decided, by time in message delays:

${columns([head, ...rows])}
impatient: a pre-empted server retries immediately.
random back-off: it waits a random time, from a range that doubles with each attempt.
leader lease: a server waits 6 delays after making a promise to another server.
The curves show the share of decided trials from 0 to ${horizon} delays.
`;
}

/** A sparkline of the share of decided trials over time. */
function curve(contests: readonly Contest[], horizon: number): string {
  const blocks = ' ▁▂▃▄▅▆▇█';
  return Array.from(
    { length: 32 },
    (_, i) => blocks[Math.round(8 * decidedBy(contests, ((i + 1) / 32) * horizon))],
  ).join('');
}

const [WIDTH, LEFT, RIGHT, TOP, PANEL, GAP, BOTTOM] = [720, 136, 24, 52, 96, 26, 74];

/** The number of points on a curve. */
const POINTS = 120;

/** Plots one panel per back-off strategy, showing the share of decided contests over time. */
export function contestPlot(all: readonly Contests[], horizon: number): Figure {
  const height = TOP + all.length * (PANEL + GAP) + BOTTOM;
  const shares = all.map(
    ({ backOff, contests }) => `${backOff} ${Math.round(100 * decidedBy(contests, horizon))} %`,
  );
  const title = 'Leaders that pre-empt each other';
  return {
    title,
    description: `Decided after ${horizon} message delays: ${shares.join(', ')}.`,
    stroke: 1,
    width: WIDTH,
    height,
    items: [
      text({ x: WIDTH / 2, y: 20 }, 'middle', title, 16, 'name'),
      ...all.flatMap((it, i) => panel(it, horizon, TOP + i * (PANEL + GAP))),
      ...timeAxis(horizon, TOP + all.length * (PANEL + GAP) - GAP),
      text(
        { x: WIDTH / 2, y: height - 14 },
        'middle',
        `Share of ${all[0]?.contests.length ?? 0} trials that have decided by each time.`,
        12,
        'note',
      ),
    ],
  };
}

function x(share: number): number {
  return LEFT + share * (WIDTH - LEFT - RIGHT);
}

function panel({ backOff, contests }: Contests, horizon: number, top: number): readonly Item[] {
  const y = (share: number): number => top + PANEL * (1 - share);
  const at = (i: number): Point => ({
    x: x(i / POINTS),
    y: y(decidedBy(contests, (i / POINTS) * horizon)),
  });
  const lines = Array.from({ length: POINTS }, (_, i) => line(at(i), at(i + 1), 'process', 'lit'));
  const grid = [0, 0.5, 1].flatMap((share) => [
    line({ x: x(0), y: y(share) }, { x: x(1), y: y(share) }, 'boundary'),
    text({ x: LEFT - 8, y: y(share) }, 'end', `${100 * share} %`, 11, 'round'),
  ]);
  return [...grid, ...lines, text({ x: x(1) - 4, y: y(0.5) - 10 }, 'end', backOff, 13, 'label')];
}

function timeAxis(horizon: number, bottom: number): readonly Item[] {
  const ticks = [0, 0.25, 0.5, 0.75, 1].map((share) =>
    text({ x: x(share), y: bottom + 16 }, 'middle', `${horizon * share}`, 12, 'round'),
  );
  return [...ticks, text({ x: x(0.5), y: bottom + 36 }, 'middle', 'message delays', 12, 'round')];
}

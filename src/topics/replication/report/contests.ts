import type { Figure, Item, Point } from '../../../draw/layout/figure.js';
import { box, line, text } from '../../../draw/layout/items.js';
import { decimal, moved } from '../../../draw/layout/plane.js';
import type { Emphasis } from '../../../draw/model/diagram.js';
import { columns } from '../../../report/table.js';
import { count } from '../../../support/text/count.js';
import type { Cluster } from '../protocol/cluster.js';
import { type Contest, type Contests, decidedBy } from '../search/backoff.js';

/*
 * The report of `replicate simulate`. A contest is one trial in which Paxos leaders compete, and a
 * campaign is one attempt at phase 1. The horizon is a trial's time limit, in message delays.
 */

/** The table's columns, as fractions of the horizon. */
const TIMES = [0.1, 0.2, 0.3, 0.5, 1] as const;

/** A table of how quickly competing leaders decide under each retry strategy. */
export function contestsText(
  all: readonly Contests[],
  { servers, leaders }: Cluster,
  horizon: number,
): string {
  const times = TIMES.map((share) => Math.round(share * horizon * 10) / 10);
  const header = ['', ...times.map((time) => `by ${time}`), 'campaigns', ''];
  const rows = all.map(({ backOff, contests }) => {
    const shares = times.map((time) => `${Math.round(100 * decidedBy(contests, time))} %`);
    const campaigns = contests.reduce((sum, it) => sum + it.campaigns, 0) / contests.length;
    return [backOff, ...shares, campaigns.toFixed(1), curve(contests, horizon)];
  });
  const trials = all[0]?.contests.length ?? 0;
  return `${leaders} of ${servers} servers start to campaign within one message delay.
Share of ${trials} trials that have decided, by time in message delays:

${columns([header, ...rows])}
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

const [WIDTH, HEIGHT] = [720, 400];
const PLOT = { left: 62, right: WIDTH - 24, top: 52, bottom: 310 } as const;

/** The number of points on a curve, and how many of them lie between two markers. */
const [POINTS, MARKER_EVERY] = [120, 12];

interface CurveLook {
  readonly emphasis: Emphasis;
  readonly marker: (at: Point, emphasis: Emphasis) => Item;
}

/** The curves differ in their markers as well as in colour. */
const LOOKS: readonly CurveLook[] = [
  {
    emphasis: 'changed',
    marker: (at, emphasis) => ({ kind: 'cross', at, radius: 4, role: 'crash', emphasis }),
  },
  {
    emphasis: 'lit',
    marker: (at, emphasis) => ({ kind: 'dot', at, radius: 4, role: 'compute', emphasis }),
  },
  { emphasis: 'plain', marker: (at, emphasis) => box(at, 7, 7, 0, 'value', emphasis) },
];

/** Plots the share of decided contests over time, with one curve per back-off strategy. */
export function contestPlot(all: readonly Contests[], horizon: number): Figure {
  const shares = all.map(
    ({ backOff, contests }) => `${backOff} ${Math.round(100 * decidedBy(contests, horizon))} %`,
  );
  const trials = count(all[0]?.contests.length ?? 0, 'trial');
  const title = `Share of ${trials} in which competing leaders have decided`;
  return {
    title,
    description: `Decided after ${horizon} message delays: ${shares.join(', ')}.`,
    stroke: 1,
    width: WIDTH,
    height: HEIGHT,
    items: [
      text({ x: WIDTH / 2, y: 22 }, 'middle', title, 16, 'name'),
      ...axes(horizon),
      ...all.flatMap((it, i) => series(it, i, horizon)),
    ],
  };
}

/** The point for a fraction of the horizon and a share of the trials. */
function plotted(time: number, share: number): Point {
  const { left, right, top, bottom } = PLOT;
  return { x: left + time * (right - left), y: bottom - share * (bottom - top) };
}

/** A curve and its key. Markers are staggered, so that equal curves all remain visible. */
function series({ backOff, contests }: Contests, index: number, horizon: number): readonly Item[] {
  const { emphasis, marker } = LOOKS[index % LOOKS.length]!;
  const points = Array.from({ length: POINTS + 1 }, (_, i) =>
    plotted(i / POINTS, decidedBy(contests, (i / POINTS) * horizon)),
  );
  const first = ((index + 0.5) * MARKER_EVERY) / LOOKS.length;
  const key = { x: 170 + 150 * index, y: HEIGHT - 20 };
  return [
    ...points.slice(1).map((to, i) => line(points[i]!, to, 'process', emphasis)),
    line(moved(key, -14), moved(key, 14), 'process', emphasis),
    ...[key, ...points.filter((_, i) => i % MARKER_EVERY === first)].map((at) =>
      marker(at, emphasis),
    ),
    text(moved(key, 20), 'start', backOff, 13, 'label'),
  ];
}

function axes(horizon: number): readonly Item[] {
  const ticks = [0, 1, 2, 3, 4, 5].flatMap((i) => [
    line(plotted(0, i / 5), plotted(1, i / 5), 'boundary'),
    text(moved(plotted(0, i / 5), -8), 'end', `${20 * i} %`, 12, 'round'),
    text(moved(plotted(i / 5, 0), 0, 18), 'middle', decimal((horizon * i) / 5), 12, 'round'),
  ]);
  const name = text(moved(plotted(0.5, 0), 0, 40), 'middle', 'time in message delays', 13, 'round');
  return [...ticks, name];
}

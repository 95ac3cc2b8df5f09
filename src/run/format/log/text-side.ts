import { hostIn, parseClock } from './clock.js';
import type { Layout } from './layout.js';

/**
 * Decides whether texts stand above their clocks or below them, where one line more or less lets
 * both explain a log. The texts decide if they can, and else the first line: unless it looks like a
 * banner, it begins an event, and a crash has cut off the end.
 */
export function chooseSide(log: string, above: Layout, below: Layout): Layout {
  const [ofAbove, ofBelow] = [evidence(log, above), evidence(log, below)];
  const lead = ofAbove.agreement - ofBelow.agreement;
  const isAbove = lead === 0 ? ofAbove.start < ofBelow.start && !BANNER.test(log) : lead > 0;
  const [taken, other] = isAbove ? ['above', 'below'] : ['below', 'above'];
  const why = lead === 0 ? 'going by the first line' : 'going by their words';
  const doubt = `the texts could also stand ${other} their clocks: ${taken} is assumed, ${why}`;
  return { ...(isAbove ? above : below), doubt };
}

const BANNER = /^\s*(?:[=*#>$]|--|.*\b(?:v\d+\.\d|version|welcome|listening|attaching)\b)/i;
const RECEIPT = /\b(?:rece?iv|re?cv|got\b|deliver)/i;

/** GoVector begins each log with this. */
const FIRST = 'Initialization Complete';

/** Where the first event begins, and how many texts say what their clocks say. */
function evidence(log: string, layout: Layout) {
  const sums = new Map<string, number>();
  let [start, agreement] = [log.length, 0];
  for (const event of layout.events(log, { start: 0, end: log.length })) {
    const clock = parseClock(event.clock);
    if (clock === undefined) continue;
    if (event.text.trim() !== '') start = Math.min(start, event.start);
    const host = hostIn(clock, event.host);
    const sum = [...clock.values()].reduce((a, b) => a + b, 0);
    const hasReceived = sum > (sums.get(host) ?? 0) + 1;
    if (hasReceived ? RECEIPT.test(event.text) : sum === 1 && event.text === FIRST) agreement++;
    sums.set(host, sum);
  }
  return { start, agreement };
}

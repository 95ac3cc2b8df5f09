import { grouped } from '../support/text/count.js';
import type { TaskDescription } from '../support/work.js';

/** For example, "checked 1,200 links, 600 a second, 50 %, 2 s left". Text is kept as it is. */
export function progressText(
  { doing, unit, total }: TaskDescription,
  done: number | string,
  seconds: number,
): string {
  if (typeof done === 'string') return done;
  // Work that cannot tell how far it is yields 0, which allows no estimate.
  if (done === 0) {
    const none = unit !== undefined && total !== undefined ? ` 0 ${unit}` : '';
    return `${doing}${none}, ${duration(seconds)} so far`;
  }
  const [count, rate] = [done, done / seconds].map((it) => grouped(Math.round(it)));
  const counted = unit === undefined ? doing : `${doing} ${count} ${unit}, ${rate} a second`;
  const whole = unit === undefined ? 1 : total;
  return whole === undefined ? counted : `${counted}, ${remainingText(done / whole, seconds)}`;
}

/** For example, "50 %, 2 s left", if this share of the work has taken so many seconds. */
export function remainingText(share: number, seconds: number): string {
  return `${percentage(share)}, ${duration((seconds * (1 - share)) / share)} left`;
}

/** A share from 0 to 1, as in "2.5 %" or "50 %". */
export function percentage(share: number): string {
  return `${(100 * share).toFixed(share < 0.1 ? 1 : 0)} %`;
}

/** A rounded time, as in "8 s" or "3 min". */
export function duration(seconds: number): string {
  const units: readonly (readonly [number, string])[] = [
    [31_557_600, 'years'],
    [86_400, 'days'],
    [3600, 'h'],
    [60, 'min'],
  ];
  const [size, unit] = units.find(([length]) => seconds >= 2 * length) ?? [1, 's'];
  const count = seconds / size;
  return `${count >= 1e6 ? count.toExponential(1) : Math.round(count)} ${unit}`;
}

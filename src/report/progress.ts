import { grouped } from '../text/count.js';
import type { TaskDescription } from '../work.js';

/** For example, "checked 1,200 links, 600 a second, 50 %, 2 s left". */
export function progressText(
  { doing, unit, total }: Omit<TaskDescription, 'unit'> & { readonly unit: string | undefined },
  done: number,
  seconds: number,
): string {
  const [count, rate] = [done, done / seconds].map((it) => grouped(Math.round(it)));
  const counted = unit === undefined ? doing : `${doing} ${count} ${unit}, ${rate} a second`;
  const whole = unit === undefined ? 1 : total;
  if (whole === undefined) return counted;
  const share = (100 * done) / whole;
  const left = (seconds * (whole - done)) / done;
  return `${counted}, ${share.toFixed(share < 10 ? 1 : 0)} %, ${duration(left)} left`;
}

function duration(seconds: number): string {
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

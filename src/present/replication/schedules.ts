import type { ScheduleTotals } from '../../replication/search/schedule.js';
import { grouped } from '../../words/grouped.js';
import type { Style } from '../style.js';
import { violationWords } from './words.js';

/** Whether random schedules were safe, and how much happened in them. */
export function schedulesText(
  { schedules, crashes, learned, executed, found }: ScheduleTotals,
  style: Style,
): string {
  const verdict =
    found === undefined
      ? style.good('safe')
      : `${style.bad('violated')} with seed ${found.seed}: ${violationWords(found.violation)}`;
  return (
    `${verdict}: ${grouped(schedules)} random schedules with ${grouped(crashes)} crashes; ` +
    `servers learned ${grouped(learned)} times what is chosen, and executed ` +
    `${grouped(executed)} commands.\n`
  );
}

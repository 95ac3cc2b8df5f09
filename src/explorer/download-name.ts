import { positionText } from './position.js';
import type { TourStop } from './tour/stop.js';
import type { TourPlace } from './tour/trail.js';

/**
 * The name of a downloaded diagram without its extension, such as `stop-goal` or `link-7-motion`.
 * @param view the view's name, unless it is the default one
 */
export function downloadName(place: TourPlace, tour: readonly TourStop[], view?: string): string {
  const name = placeName(place, tour);
  return view === undefined ? name : `${name}-${view}`;
}

function placeName({ level, stop }: TourPlace, tour: readonly TourStop[]): string {
  if (stop !== undefined) {
    return `stop-${tour[stop]?.name ?? stop + 1}`;
  }
  return level.isLink
    ? `link-${linkNumber(level.to)}`
    : `links-${linkNumber(level.from + 1n)}-to-${linkNumber(level.to)}`;
}

function linkNumber(link: bigint): string {
  return positionText(link).replaceAll(',', '').replace('…', '--');
}

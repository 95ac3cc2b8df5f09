import type { Arrow } from '../../../model/diagram.js';
import type { Block, Item } from '../../figure.js';
import { group } from '../../items.js';
import { isCrowded, showsChange } from '../drawn-part.js';
import type { Geometry } from '../geometry.js';
import { arrowLabels } from './arrow-labels.js';
import { band, frame, headingAndBoundary } from './background.js';
import { barKey, crashesKey, lineKey, markKey, messageKey, nameKey } from './cache-keys.js';
import { markSymbol } from './marks.js';
import { barsPerColumn, lossBar, message, messageInCrowd, sentPerColumn } from './messages.js';
import { nameAndInput, processLine } from './processes.js';
import { recoveryLine, rollbackArrows } from './rollback-marks.js';
import { valueHeadings } from './value-headings.js';

/** Layers that have been drawn. The executions of a chain repeat the same few rounds many times. */
export type ItemCache = Map<string, readonly Item[]>;

/** Lays out one panel of a space-time diagram in layers, from back to front. */
export function layOutPanel(geometry: Geometry, sharedCache?: ItemCache): Block {
  const { width, height, diagram, metrics, key: geometryKey } = geometry;
  const { rows, columns, marks } = diagram;
  // The keys do not cover the boxes around which messages bend.
  const cache = geometry.axis.hasBoxes ? undefined : sharedCache;

  // Draws the parts, or reuses an equal layer from the cache.
  const layer = <Part>(
    keyPrefix: string,
    parts: readonly Part[],
    draw: (geometry: Geometry, part: Part, index: number) => readonly Item[],
    keyOf: (geometry: Geometry, part: Part) => string,
  ): Item => {
    const key = cache
      ? `${geometryKey} ${keyPrefix} ${parts.map((it) => keyOf(geometry, it))}`
      : '';
    const items = cache?.get(key) ?? parts.map((part, i) => group(draw(geometry, part, i)));
    cache?.set(key, items);
    return group(items);
  };

  const arrows = diagram.arrows.filter((arrow) => !arrow.hidden);
  const unchanged = arrows.filter((arrow) => !showsChange(arrow));
  const messageLayer = (sent: readonly Arrow[]): Item =>
    isCrowded(diagram)
      ? layer('crowd', sent, messageInCrowd, messageKey)
      : layer('messages', sent, message, messageKey);
  const crashes = crashesKey(geometry);

  const items = [
    group(rows.flatMap((row, index) => band(geometry, row, index))),
    ...(metrics.hasFrame ? [frame(geometry)] : []),
    layer('rounds', columns, headingAndBoundary, (_, column) => JSON.stringify(column)),
    ...valueHeadings(geometry),
    ...sentPerColumn(unchanged, columns).map(messageLayer),
    layer(`lines ${crashes}`, rows, processLine, lineKey),
    layer('changes', arrows.filter(showsChange), message, messageKey),
    ...recoveryLine(geometry),
    ...rollbackArrows(geometry),
    layer(`marks ${crashes}`, marks, markSymbol, markKey),
    group(arrowLabels(geometry)),
    ...barsPerColumn(arrows).map((stopped) => layer('bars', stopped, lossBar, barKey)),
    layer('names', rows, nameAndInput, nameKey),
  ];
  return { width, height, items };
}

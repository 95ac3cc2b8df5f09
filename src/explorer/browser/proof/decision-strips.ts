import { type Names, valueName } from '../../../support/text/names.js';
import { type PositionRange, shareBefore } from '../../position.js';
import type { RefutedAlgorithm } from '../../subject/subject.js';
import { h } from '../dom.js';

/**
 * What an algorithm decides along a chain. Each sample colours the bar around it, and the colour
 * changes exactly at the tipping point.
 */
export function decisionStrips(algorithm: RefutedAlgorithm, chain: PositionRange): HTMLElement {
  const { samples } = algorithm;
  const tipping = algorithm.tipping && BigInt(algorithm.tipping.link);
  const places = samples.map(({ index }) => BigInt(index));
  const borders = places.slice(1).map((place, i) => {
    const isTipping = tipping !== undefined && places[i]! < tipping && tipping <= place;
    const [a, b] = isTipping ? [tipping, tipping] : [places[i]!, place];
    return 50 * (shareBefore(a, chain) + shareBefore(b, chain));
  });
  const edges = [0, ...borders, 100];
  const strips = samples.map(({ decides }, i) => {
    // The strips overlap, because strips that merely touch leave subpixel gaps.
    const style = `left: ${edges[i]}%; width: calc(${edges[i + 1]! - edges[i]!}% + 1px)`;
    return h('span', { class: `decides-${decides}`, style });
  });
  return h('span', { class: 'samples' }, strips);
}

/** What the colours of the strips mean. */
export function decisionLegend(names: Names): HTMLElement {
  const key = (decides: string, words: string): HTMLElement =>
    h('span', {}, h('span', { class: `swatch decides-${decides}` }), words);
  return h(
    'p',
    { class: 'legend row minor' },
    key('0', `all decide ${valueName(names, 0)}`),
    key('1', `all decide ${valueName(names, 1)}`),
    key('broken', 'they disagree'),
  );
}

import { abbreviated } from '../../../text/count.js';
import type { Milestone, PositionRange } from '../../position.js';
import { clamp, positionAt, positionText, shareBefore } from '../../position.js';
import type { DecisionSample } from '../../subject/subject.js';
import { h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';

/** The positions on the position bar. `noun` says whether they are links or steps. */
export interface Track extends PositionRange {
  /** Where the slider begins. This can precede `first`, as execution 0 precedes link 1. */
  readonly start: bigint;
  readonly noun: string;
  /** The named positions, which are marked on the slider. */
  readonly milestones: readonly Milestone[];
  /** What an algorithm decides at some positions, which colours the slider. */
  readonly samples: readonly DecisionSample[];
  /** The link at which an algorithm's decision changes. */
  readonly tipping?: bigint | undefined;
}

/** The maximum number of milestones labelled below the slider. */
const MAX_NAMES = 12;

/** The slider: the whole track, and a thumb at the current position. */
export class Slider {
  readonly element: HTMLElement;
  /** Link i leads to execution i, so the slider has space for the first execution, too. */
  readonly #scale: PositionRange;
  readonly #thumb = h('span', { class: 'thumb' });
  readonly #done = h('span', { class: 'done' });

  constructor(
    readonly track: Track,
    readonly onGo: (position: bigint, how: HistoryMode) => void,
  ) {
    this.#scale = scaleOf(track);
    this.element = h(
      'div',
      {
        class: 'slider',
        role: 'slider',
        tabindex: 0,
        'aria-label': `Position: ${track.noun}`,
        'aria-valuemin': 0,
        'aria-valuemax': 1000,
        onpointerdown: (event: PointerEvent) => this.#grab(event),
        onpointermove: (event: PointerEvent) => this.#drag(event),
      },
      h('span', { class: 'rail' }),
      decisionStrips(track),
      this.#done,
      ...milestoneMarks(track),
      tippingMark(track),
      this.#thumb,
    );
  }

  show(position: bigint): void {
    const { noun, last } = this.track;
    const share = shareBefore(position, this.#scale);
    this.#thumb.style.left = this.#done.style.width = percent(share);
    set(this.element, 'aria-valuenow', Math.round(share * 1000));
    set(
      this.element,
      'aria-valuetext',
      `${noun} ${positionText(position)} of ${abbreviated(last)}`,
    );
  }

  #grab(event: PointerEvent): void {
    this.element.setPointerCapture(event.pointerId);
    this.onGo(this.#positionOf(event), 'push');
  }

  #drag(event: PointerEvent): void {
    if (!this.element.hasPointerCapture(event.pointerId)) return;
    this.onGo(this.#positionOf(event), 'write');
  }

  #positionOf({ clientX }: PointerEvent): bigint {
    const { left, width } = this.element.getBoundingClientRect();
    return clamp(positionAt((clientX - left) / width, this.#scale), this.track);
  }
}

/** Marks the milestones. If there are many, only some are labelled, always including the last. */
function milestoneMarks(track: Track): readonly HTMLElement[] {
  const { milestones } = track;
  const every = Math.ceil(milestones.length / MAX_NAMES);
  const last = milestones.length - 1;
  return milestones.map(({ index, name }, i) => {
    const isFree = i === 0 || last - i >= every / 2;
    const isNamed = i === last || (i % every === 0 && isFree);
    const text = isNamed ? h('span', {}, label(name)) : undefined;
    return h('span', { class: isNamed ? 'mark named' : 'mark', style: placed(index, track) }, text);
  });
}

function tippingMark(track: Track): HTMLElement | undefined {
  if (track.tipping === undefined) return undefined;
  const style = placed(track.tipping, track);
  return h('span', { class: 'mark tipping', title: 'the decision changes here', style }, '◆');
}

function placed(position: bigint, track: Track): string {
  return `left: ${percent(shareBefore(position, scaleOf(track)))}`;
}

function scaleOf({ start, last }: Track): PositionRange {
  return { first: start, last };
}

/**
 * What the algorithm decides: each sample colours the track around it, and the colour changes
 * exactly at the tipping point.
 */
function decisionStrips(track: Track): HTMLElement {
  const scale = scaleOf(track);
  const places = track.samples.map(({ index }) => BigInt(index));
  const borders = places.slice(1).map((place, i) => {
    const { tipping } = track;
    const isTipping = tipping !== undefined && places[i]! < tipping && tipping <= place;
    const shares = (isTipping ? [tipping] : [places[i]!, place]).map((it) =>
      shareBefore(it, scale),
    );
    return shares.reduce((sum, share) => sum + share, 0) / shares.length;
  });
  const edges = [0, ...borders, 1];
  const strips = track.samples.map(({ decides }, i) => {
    const strip = h('span', { class: `decides-${decides}` });
    strip.style.left = percent(edges[i]!);
    // Overlap the strips, because strips that merely touch leave subpixel gaps.
    strip.style.width = `calc(${percent(edges[i + 1]! - edges[i]!)} + 1px)`;
    return strip;
  });
  return h('span', { class: 'samples' }, ...strips);
}

function percent(share: number): string {
  return `${share * 100}%`;
}

import type { AnimatedFigure, TimedLayer } from '../layout/animated-figure.js';
import { decimal } from '../layout/plane.js';
import { fingerprint, layeredSvg, type SvgOptions } from './svg.js';

const SLIDE_SECONDS = 0.4;

const PLAYBACK = [
  '.sv-layer{animation:var(--play)}',
  '@media (prefers-reduced-motion:reduce),print{.sv-layer{animation:none}}',
];

/**
 * Renders an endless animation that uses only CSS, so that it also plays in an `<img>`. A reader
 * who prefers reduced motion, or whose viewer cannot animate, sees the last frame.
 */
export function animatedSvg(figure: AnimatedFigure, options: SvgOptions = {}): string {
  const { seconds } = figure;
  const start = (frame: number) => seconds.slice(0, frame).reduce((sum, it) => sum + it, 0);
  const total = start(seconds.length);
  const percent = (time: number) => `${decimal((100 * time) / total)}%`;
  const rules = new Set<string>();
  const animation = (keyframes: string, timing: string): string => {
    const name = `k${fingerprint(keyframes)}`;
    rules.add(`@keyframes ${name}{${keyframes}}`);
    return `${name} ${decimal(total)}s ${timing} infinite`;
  };
  const attributes = ({ from, to, slide }: TimedLayer): string => {
    const [shown, hidden] = [percent(start(from)), percent(start(to))];
    const arrived = percent(start(from) + SLIDE_SECONDS);
    const aside = `transform:translateX(${decimal(slide ?? 0)}px)`;
    const moving = `0%,${shown}{${aside}}${arrived}{transform:none}`;
    const animations = [
      animation(
        `${from === 0 ? '' : '0%{opacity:0}'}${shown}{opacity:1}${hidden}{opacity:0}`,
        'step-end',
      ),
      ...(slide ? [animation(moving, 'ease-in-out')] : []),
    ];
    const still = to < seconds.length ? ' opacity="0"' : '';
    return `class="sv-layer"${still} style="--play:${animations.join()}"`;
  };
  const layers = figure.layers.map((it) => ({ items: it.items, attributes: attributes(it) }));
  return layeredSvg(figure, options, layers, [...rules, ...PLAYBACK]);
}

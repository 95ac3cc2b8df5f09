import type { Point } from '../../../draw/figure.js';
import type { Scene, SceneMessage, SceneProcess } from '../../tour/scene.js';
import { SceneGeometry } from '../../tour/scene-geometry.js';
import { meaningsOf, noteOf, type SceneNote } from '../../tour/scene-note.js';
import { fill, h, label, path, set, svgElement } from '../dom.js';

const CHANGED = 'pink: changed';

/**
 * One picture of an execution, which moves from scene to scene: each part stays where it is and
 * only changes its look, and the style sheet says how it fades.
 */
export class Stage {
  readonly #svg = svgElement('svg', { role: 'img' });
  readonly #picture = h('div', { class: 'stage' }, this.#svg);
  /** Above a picture that has no space for words. */
  readonly #meanings = h('p', { class: 'meanings' });
  readonly elements = [this.#meanings, this.#picture];
  #scene: Scene | undefined;
  #description = '';
  #geometry: SceneGeometry | undefined;
  #processes: readonly ProcessParts[] = [];
  #messages: readonly SVGElement[] = [];
  #name = textAt({ x: 0, y: 0 }, 'run', 0);
  #key = textAt({ x: 0, y: 0 }, 'key', 0);

  constructor() {
    new ResizeObserver(() => this.#draw()).observe(this.#picture);
  }

  show(scene: Scene, description: string): void {
    this.#scene = scene;
    this.#description = description;
    this.#draw();
  }

  #draw(): void {
    const { clientWidth: width, clientHeight: height } = this.#picture;
    if (this.#scene === undefined || width === 0) return;
    const { processes, messages, rounds } = this.#scene;
    const [n, before] = [processes.length, this.#geometry];
    const isSame =
      before?.n === n &&
      before.rounds === rounds &&
      before.size.width === width &&
      before.size.height === height;
    if (!isSame) this.#build(new SceneGeometry({ width, height }, n, rounds), messages);
    this.#name.textContent = this.#scene.name ?? '';
    const isCompared = processes.some(({ isViewer }) => isViewer);
    const hasChange = processes.some(({ notices }) => notices !== undefined);
    const { isNarrow } = this.#geometry!;
    set(this.#key, 'class', hasChange && !isNarrow ? 'key' : 'key gone');
    set(this.#meanings, 'hidden', !isNarrow);
    const meanings = [...meaningsOf(this.#scene), ...(hasChange ? [CHANGED] : [])];
    fill(this.#meanings, ...meanings.map((words) => h('span', {}, ...label(words))));
    set(this.#svg, 'class', isCompared ? 'seen' : undefined);
    set(this.#svg, 'aria-label', this.#description);
    for (const [p, process] of processes.entries())
      this.#processes[p]!.show(process, noteOf(this.#scene, process));
    for (const [i, message] of messages.entries())
      set(this.#messages[i]!, 'class', messageClass(message));
  }

  #build(geometry: SceneGeometry, messages: readonly SceneMessage[]): void {
    this.#geometry = geometry;
    const { size, height, n, rounds } = geometry;
    set(this.#svg, 'width', size.width);
    set(this.#svg, 'height', height);
    this.#processes = Array.from({ length: n }, (_, p) => new ProcessParts(geometry, p));
    this.#messages = messages.map((message) => messageParts(geometry, message));
    this.#name = textAt({ x: geometry.left + 2, y: 14 }, 'run', 1.2 * geometry.font);
    this.#key = textAt({ x: size.width, y: 14 }, 'key', geometry.labelFont);
    set(this.#key, 'text-anchor', 'end');
    this.#key.textContent = CHANGED;
    fill(
      this.#svg,
      this.#name,
      this.#key,
      ...valueLabels(geometry),
      ...this.#processes.map(({ band }) => band),
      ...Array.from({ length: rounds }, (_, i) => roundLabel(geometry, i + 1)),
      ...this.#messages,
      ...this.#processes.map(({ element }) => element),
    );
  }
}

/** Everything on the line of a process. */
class ProcessParts {
  readonly band: SVGElement;
  readonly element: SVGElement;
  readonly #lines: readonly SVGElement[];
  readonly #input: SVGElement;
  /** From the beginning of the round to the crash. */
  readonly #rest = path('line', '');
  readonly #crash: SVGElement;
  readonly #decision: SVGElement;
  readonly #notice: SVGElement;

  constructor(
    readonly geometry: SceneGeometry,
    readonly process: number,
  ) {
    const { row, rounds, font, size } = geometry;
    const y = geometry.y(process);
    const [top, bottom] = [y - row * 0.46, y + row * 0.46];
    this.band = path('band', `M0 ${top}H${size.width}V${bottom}H0z`);
    this.#lines = Array.from({ length: rounds }, (_, i) =>
      path('line', `M${geometry.x(i + 1)} ${y}H${geometry.x(i + 2)}`),
    );
    this.#input = valueParts(geometry.input(process), geometry);
    this.#crash = path('crash', cross(font * 0.42));
    this.#decision = valueParts(geometry.decision(process), geometry);
    this.#notice = textAt(geometry.note(process, false), 'notice', font * 0.78);
    const name = textAt(geometry.name(process), 'name', font * 1.1);
    name.innerHTML = `p<tspan dy="${font * 0.25}" font-size="${font * 0.8}">${process}</tspan>`;
    this.element = svgElement('g');
    const values = [this.#input, this.#decision, this.#notice];
    this.element.append(...this.#lines, this.#rest, this.#crash, name, ...values);
  }

  show(process: SceneProcess, note: SceneNote | undefined): void {
    const { input, hasNewInput, crash, isViewer, notices, decision, wrong } = process;
    set(this.band, 'class', isViewer ? 'band lit' : 'band');
    set(this.element, 'class', isViewer ? 'process lit' : 'process');
    for (const [i, line] of this.#lines.entries())
      set(line, 'class', crash !== undefined && i + 1 >= crash ? 'line dead' : 'line');
    this.#showCrash(crash);
    showValue(this.#input, String(input), hasNewInput ? 'changed' : '');
    showValue(this.#decision, decision ?? '', wrong === undefined ? '' : 'wrong');
    set(this.#notice, 'class', `notice ${notices || wrong ? 'differs' : 'same'}`);
    set(this.#notice, 'x', this.geometry.note(this.process, crash !== undefined).x);
    this.#notice.textContent = (this.geometry.isNarrow ? note?.sign : note?.words) ?? '';
  }

  #showCrash(round: number | undefined): void {
    set(this.#crash, 'class', round === undefined ? 'crash gone' : 'crash');
    set(this.#rest, 'class', round === undefined ? 'line gone' : 'line');
    if (round === undefined) return;
    const { x, y } = this.geometry.crash(this.process, round);
    set(this.#crash, 'transform', `translate(${x} ${y})`);
    set(this.#rest, 'd', `M${this.geometry.x(round)} ${y}H${x}`);
  }
}

function messageClass({ fate, isLit, isChanged, isNews }: SceneMessage): string {
  return [
    'message',
    fate,
    ...(isLit ? ['lit'] : []),
    ...(isChanged ? ['changed'] : []),
    ...(isNews ? ['news'] : []),
  ].join(' ');
}

/** An arrow; what is left when it is lost; and its head. */
function messageParts(geometry: SceneGeometry, { from, to, round }: SceneMessage): SVGElement {
  const [start, end] = geometry.message(from, to, round);
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const length = Math.hypot(dx, dy);
  const [ux, uy] = [dx / length, dy / length];
  const size = Math.max(9, 0.42 * geometry.font);
  const base = { x: end.x - ux * size, y: end.y - uy * size };
  const d = `M${start.x} ${start.y}L${base.x} ${base.y}`;
  const corner = (side: 1 | -1) =>
    `${base.x - side * uy * size * 0.42} ${base.y + side * ux * size * 0.42}`;
  const element = svgElement('g');
  element.style.setProperty('--round', String(round));
  const shaft = path('shaft', d);
  set(shaft, 'pathLength', 1);
  element.append(
    path('ghost', d),
    shaft,
    path('head', `M${end.x} ${end.y}L${corner(1)}L${corner(-1)}z`),
  );
  return element;
}

/** What the values before and after the lines mean. */
function valueLabels(geometry: SceneGeometry): readonly SVGElement[] {
  const { rounds, isNarrow, labelFont } = geometry;
  const margin = isNarrow ? 3 : 10;
  const proposes = textAt({ x: geometry.x(1) - margin, y: 14 }, 'label', labelFont);
  const decides = textAt({ x: geometry.x(rounds + 1) + margin, y: 14 }, 'label', labelFont);
  set(proposes, 'text-anchor', 'end');
  proposes.textContent = 'proposes';
  decides.textContent = 'decides';
  return [proposes, decides];
}

function roundLabel(geometry: SceneGeometry, round: number): SVGElement {
  const [x, next] = [geometry.x(round), geometry.x(round + 1)];
  const element = svgElement('g', { class: 'round' });
  const words = textAt({ x: (x + next) / 2, y: 14 }, 'label', geometry.labelFont);
  set(words, 'text-anchor', 'middle');
  words.textContent = geometry.round < 65 ? `${round}` : `round ${round}`;
  const bottom = geometry.height - 4;
  element.append(
    words,
    path('limit', `M${next} 26V${bottom}${round === 1 ? `M${x} 26V${bottom}` : ''}`),
  );
  return element;
}

/** A value that is proposed or decided. */
function valueParts({ x, y }: Point, { radius, font }: SceneGeometry): SVGElement {
  const element = svgElement('g');
  const text = textAt({ x, y }, 'text', font);
  set(text, 'text-anchor', 'middle');
  element.append(svgElement('circle', { cx: `${x}`, cy: `${y}`, r: `${radius}` }), text);
  return element;
}

function showValue(element: SVGElement, value: string, state: string): void {
  const kind = { '0': 'zero', '1': 'one', '': 'none' }[value] ?? 'open';
  set(element, 'class', `value ${kind} ${state}`.trim());
  if (value !== '') element.lastElementChild!.textContent = value;
}

function textAt({ x, y }: Point, kind: string, size: number): SVGElement {
  return svgElement('text', {
    class: kind,
    x: `${x}`,
    y: `${y}`,
    dy: '.35em',
    'font-size': `${size}`,
  });
}

function cross(size: number): string {
  return `M${-size} ${-size}L${size} ${size}M${-size} ${size}L${size} ${-size}`;
}

import type { Figure } from '../../../draw/layout/figure.js';
import { svg } from '../../../draw/render/svg.js';
import { tikz } from '../../../draw/render/tikz.js';
import { h, set } from '../dom.js';
import { closePopUp, popUp, textButton } from './controls.js';

/** A figure and its file name, without the extension. */
export interface Downloadable {
  readonly name: string;
  readonly figure: Figure;
}

/** PNG pixels per screen pixel, along each axis. */
const RESOLUTION = 2;

/** The formats, and how to write a figure in each. */
const FORMATS: Readonly<Record<string, (name: string, figure: Figure) => void>> = {
  SVG: (name, figure) => save(`${name}.svg`, svgBlob(svg(figure))),
  TikZ: (name, figure) =>
    save(
      `${name}.tex`,
      new Blob([tikz(figure, { standalone: true })], { type: 'application/x-tex' }),
    ),
  PNG: (name, figure) => void savePng(`${name}.png`, figure),
};

/** The menu that saves the current figure as a file. */
export class DownloadMenu {
  readonly element: HTMLDetailsElement;
  #current: (() => Downloadable) | undefined;

  constructor(current?: () => Downloadable, title = 'Download') {
    const entries = Object.entries(FORMATS).map(([format, write]) =>
      textButton(format, () => {
        closePopUp(this.element);
        const file = this.#current?.();
        if (file) write(file.name, file.figure);
      }),
    );
    this.element = popUp(title, '', entries);
    this.element.addEventListener('click', (event) => {
      if (this.#current === undefined) event.preventDefault();
    });
    this.offer(current);
  }

  /** Sets what is saved. Without a figure, the menu is disabled. */
  offer(current: (() => Downloadable) | undefined): void {
    this.#current = current;
    if (current === undefined) this.element.open = false;

    const summary = this.element.querySelector('summary');
    if (summary === null) return;
    set(summary, 'aria-disabled', current ? undefined : 'true');
    set(summary, 'title', current ? 'Download the diagram' : 'This view cannot be downloaded');
  }
}

export function svgBlob(content: string): Blob {
  return new Blob([content], { type: 'image/svg+xml' });
}

/** Triggers a file download in the browser. */
export function save(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  h('a', { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

async function savePng(name: string, figure: Figure): Promise<void> {
  const url = URL.createObjectURL(svgBlob(svg(figure, { scale: RESOLUTION })));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = h('canvas', { width: image.naturalWidth, height: image.naturalHeight });
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    canvas.toBlob((blob) => blob && save(name, blob), 'image/png');
  } finally {
    URL.revokeObjectURL(url);
  }
}

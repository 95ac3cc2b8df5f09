import type { Figure } from '../../../draw/layout/figure.js';
import { svg } from '../../../draw/render/svg.js';
import { tikz } from '../../../draw/render/tikz.js';
import { h } from '../dom.js';
import { popUp, textButton } from './controls.js';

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
export function downloadMenu(current: () => Downloadable, title = 'Download'): HTMLElement {
  const entries = Object.entries(FORMATS).map(([format, write]) => {
    const onclick = (): void => {
      menu.open = false;
      const { name, figure } = current();
      write(name, figure);
    };
    return textButton(format, onclick);
  });
  const menu = popUp(title, 'Download the diagram', entries);
  return menu;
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

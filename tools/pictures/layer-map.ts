import { LAYERS } from '../../test/layers.js';

/** The columns of the map. Every module belongs to one subject. */
export const SUBJECTS: Readonly<Record<string, readonly string[]>> = {
  'The proof': ['kernel', 'model', 'lower-bound', 'language-server', 'exercises'],
  Algorithms: ['refute', 'isolation', 'testing'],
  'Other lectures': ['events', 'rollback-recovery', 'replication'],
  Output: ['draw', 'editor', 'report', 'explorer'],
  'Entry points': ['scenario', 'compat', 'commands', 'cli', 'playground', 'index'],
  Utilities: ['collections', 'text', 'random', 'work', 'input'],
};

const TINTS = ['#dbeafe', '#dcfce7', '#fef3c7', '#f3e8ff', '#ffe4e6', '#e5e7eb'];

/** In pixels: a column's width, a module's height, the space around a layer, and the titles. */
const [COLUMN, MODULE, PADDING, TITLES] = [124, 26, 4, 34];

/** The modules as SVG, with a row for each layer and a column for each subject. */
export function layerMap(): string {
  const columns = Object.values(SUBJECTS);
  const width = COLUMN * columns.length;
  const shapes = Object.keys(SUBJECTS).map((title, column) =>
    label(title, column, 22, ' font-weight="bold"'),
  );
  let top = TITLES;
  for (const layer of LAYERS.toReversed()) {
    const cells = columns.map((subject) => layer.filter((module) => subject.includes(module)));
    shapes.push(
      `<path d="M0 ${top}h${width}" stroke="#d1d5db"/>`,
      ...cells.flatMap((modules, column) =>
        modules.map((module, i) => box(module, column, top + PADDING + i * MODULE)),
      ),
    );
    top += Math.max(...cells.map((it) => it.length)) * MODULE + 2 * PADDING;
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${top}" width="${width}"
  font-family="sans-serif" font-size="13" text-anchor="middle">
<title>The modules by subject and layer</title>
<rect width="${width}" height="${top}" fill="#fff"/>
${shapes.join('\n')}
</svg>
`;
}

function box(module: string, column: number, top: number): string {
  const place = `x="${column * COLUMN + 4}" y="${top + 1}"`;
  const size = `width="${COLUMN - 8}" height="${MODULE - 2}"`;
  return `<rect ${place} ${size} rx="5" fill="${TINTS[column]}"/>${label(module, column, top + 17)}`;
}

function label(text: string, column: number, y: number, attributes = ''): string {
  return `<text x="${(column + 0.5) * COLUMN}" y="${y}"${attributes}>${text}</text>`;
}

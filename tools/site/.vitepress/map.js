/** Pixels from layer to layer, the height of a module, and the least space between neighbours. */
const [FLOOR, ROOM, GAP] = [76, 42, 16];
const SWEEPS = 400;

/**
 * The map of the code as SVG, from a Mermaid flowchart with a subgraph for each layer. An arrow
 * over several layers has a lane on each between; arrows to the same module share their lanes.
 */
export function drawnMap(flowchart) {
  const layers = flowchart.split('subgraph ').slice(1).map(modulesOf);
  const arrows = Array.from(flowchart.matchAll(/(\S+) --> (\S+)/g), ([, from, to]) => [from, to]);
  for (const [from, to] of arrows) connect(layers, from, to);
  arrange(layers);
  const places = layers.flat();
  const left = Math.min(...places.map(({ x, width }) => x - width / 2)) - 1;
  const width = Math.max(...places.map(({ x, width }) => x + width / 2)) + 1 - left;
  const height = FLOOR * (layers.length - 1) + ROOM + 2;
  const words = arrows.map(([from, to]) => `${from} imports from ${to}`).join(', ');
  return `<div class="map" tabindex="0">
<svg viewBox="${left} -1 ${width} ${height}" width="${width}" role="img" aria-label="${words}">
${places.flatMap((from) => from.below.map((to) => shaft(from, to))).join('')}
${places.map((place) => (place.name === undefined ? lane(place) : module(place))).join('\n')}
</svg></div>\n`;
}

function modulesOf(layer, level) {
  return Array.from(layer.matchAll(/\["([a-z-]+)"\]/g), ([, name], i) => {
    const width = 8 * name.length + 20;
    return { name, level, width, x: 100 * i, above: [], below: [] };
  });
}

function connect(layers, from, to) {
  const [start, end] = [from, to].map((module) =>
    layers.flat().find(({ name }) => name === module),
  );
  let place = start;
  while (place !== end) {
    const level = place.level + 1;
    const next = level === end.level ? end : laneTo(end, layers[level], level);
    if (!place.below.includes(next)) {
      place.below.push(next);
      next.above.push(place);
    }
    place = next;
  }
}

function laneTo(end, layer, level) {
  const known = layer.find((place) => place.end === end);
  if (known !== undefined) return known;
  const fresh = { end, level, width: 4, x: 100 * layer.length, above: [], below: [] };
  layer.push(fresh);
  return fresh;
}

/**
 * Moves everything towards what it is connected with: at first only above or only below, which
 * leaves few arrows that cross, then both, which makes them straight.
 */
function arrange(layers) {
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    const isDown = sweep % 2 === 0;
    const sides = sweep > SWEEPS / 2 ? ['above', 'below'] : [isDown ? 'above' : 'below'];
    for (const layer of isDown ? layers : layers.toReversed()) {
      for (const place of layer)
        move(
          place,
          sides.flatMap((side) => place[side]),
        );
      layer.sort((a, b) => a.x - b.x);
      spread(layer);
    }
  }
}

function move(place, near) {
  if (near.length > 0) place.x = near.reduce((sum, { x }) => sum + x, 0) / near.length;
}

/** Makes space between neighbours: the left one and the right one each give way by half of it. */
function spread(layer) {
  const right = pushed(layer, 1);
  const left = pushed(layer.toReversed(), -1).toReversed();
  for (const [i, place] of layer.entries()) place.x = (left[i] + right[i]) / 2;
}

function pushed(layer, direction) {
  let edge = Number.NEGATIVE_INFINITY;
  return layer.map(({ x, width }) => {
    const middle = Math.max(direction * x, edge + width / 2);
    edge = middle + width / 2 + GAP;
    return direction * middle;
  });
}

function shaft(from, to) {
  const [start, end] = [FLOOR * from.level + ROOM, FLOOR * to.level];
  const middle = (start + end) / 2;
  return `<path d="M${from.x} ${start}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${end}"/>`;
}

function lane({ x, level }) {
  return `<path d="M${x} ${FLOOR * level}v${ROOM}"/>`;
}

function module({ name, x, width, level, above }) {
  const y = FLOOR * level;
  const head = above.length === 0 ? '' : `<path class="head" d="M${x} ${y}l-4 -8h8z"/>`;
  return `${head}<rect x="${x - width / 2}" y="${y}" width="${width}" height="${ROOM}" rx="6"/>
<text x="${x}" y="${y + 26}" class="name">${name}</text>`;
}

import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { layerMap, MAP } from '../../tools/pictures/layer-map.js';
import { ROOT } from '../folder.js';
import { LAYERS } from '../layers.js';

const page = readFileSync(`${ROOT}docs/explanation/architecture.md`, 'utf8');

test('the architecture diagram matches the code’s imports (npm run docs draws it)', () => {
  expect(MAP.exec(page)?.[0]).toBe(layerMap());
});

test('the architecture page has a table row for every module', () => {
  const modules = [...page.matchAll(/^\| `([a-z-]+)(?:\/|\.ts)` /gm)].map(([, module]) => module);
  expect(modules).toEqual(LAYERS.flat());
});

test('every path that CONTRIBUTING.md mentions exists', () => {
  const guide = readFileSync(`${ROOT}CONTRIBUTING.md`, 'utf8');
  const paths = [...guide.matchAll(/`((?:src|test|docs|scenarios|tools)\/[^`\s]*)`/g)].map(
    (it) => it[1]!,
  );
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => !path.includes('NAME') && !existsSync(ROOT + path))).toEqual([]);
});

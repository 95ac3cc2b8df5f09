import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { layerMap, MAP } from './layer-map.js';

/*
 * Draws the map of the code again, in docs/explanation/architecture.md: npm run docs.
 */

const PAGE = fileURLToPath(new URL('../../docs/explanation/architecture.md', import.meta.url));

writeFileSync(PAGE, readFileSync(PAGE, 'utf8').replace(MAP, layerMap));

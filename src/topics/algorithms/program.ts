/* What the program needs for its usage hints, and to report an error as JSON. */

export { CATALOGUE } from './algorithm/bundled/catalogue.js';
export { REFUTATION, RUN_RESULT, VALENCE } from './report/refute/formats.js';

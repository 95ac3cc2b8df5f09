import { expect, test } from 'vitest';
import { referencePages } from '../../tools/build/reference.js';
import { ROOT } from '../folder.js';

test.each(Object.entries(await referencePages()))(
  'the generated page %s is up to date (npm run docs rewrites it)',
  (name, text) => expect(text).toMatchFileSnapshot(`${ROOT}docs/reference/generated/${name}`),
);

// With `node --import ./tools/typescript/register.js`, Node 20 runs TypeScript. The tests and the
// site's build import most of src/, which these hooks translate many times faster than jiti does.
import { register } from 'node:module';

register('./hooks.js', import.meta.url);

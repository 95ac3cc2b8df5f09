import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { standIns } from '../../../tools/build/stand-ins.js';
import { ROOT } from '../../folder.js';

// esbuild hashes the names of the modules into the names of the files that it writes.
test('the name of a stand-in does not depend on the folder of the checkout', async () => {
  const { metafile } = await build({
    stdin: { contents: "export { join } from 'node:path';" },
    absWorkingDir: ROOT,
    bundle: true,
    format: 'esm',
    write: false,
    metafile: true,
    plugins: [standIns()],
  });

  const modules = Object.keys(metafile.inputs);
  expect(modules.filter((name) => name.startsWith('node:'))).toEqual(['node:path.ts']);
  expect(modules).toContain('src/app/playground/node/path.ts');
});

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import { ROOT, sharedFolder, writerIn } from '../../../folder.js';
import { posixTest } from '../../../law.js';

const folder = sharedFolder();
const write = writerIn(folder);

// This needs a new process, because esbuild remembers the folder in which it was first loaded.
posixTest('the library loads an algorithm after its first working directory is deleted', () => {
  const source = readFileSync(`${ROOT}examples/floodset/floodset.ts`, 'utf8');
  write('first/a.ts', source);
  write('second/a.ts', source);
  const { exports } = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8'));
  const library = pathToFileURL(ROOT + exports['./commands'].default);
  const program = write(
    'program.mjs',
    `import { rmSync } from 'node:fs';
    import { sameview } from '${library}';
    for (const name of ['first', 'second']) {
      process.chdir(name);
      console.log('%s', (await sameview('explore --algorithm a.ts -n 3 -f 1 -o a.html')).exit);
      process.chdir('..');
      rmSync(name, { recursive: true });
    }`,
  );

  const { stdout, stderr } = spawnSync(process.execPath, [program], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect([stdout, stderr]).toEqual(['0\n0\n', '']);
});

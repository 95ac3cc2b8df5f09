import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadPyodide, version } from 'pyodide';
import { PYTHON_FILES } from '../../src/topics/algorithms/isolation/browser/python-assets.js';
import { pythonWorker } from '../build/pages.js';

const PYODIDE = 'tools/node_modules/pyodide';
const DRIVER = 'src/topics/algorithms/isolation/external/sameview_driver';

const NOTICE = `This folder contains Pyodide ${version} (Mozilla Public License 2.0),
which includes CPython (Python Software Foundation License).
Its source code is at https://github.com/pyodide/pyodide.
sameview's driver and compiled bytecode were added to ${PYTHON_FILES.library}.
`;

/** Writes the files that the site's playground downloads when it first runs Python. */
export async function writePython(folder: string): Promise<void> {
  const { worker, library, ...unchanged } = PYTHON_FILES;
  mkdirSync(folder, { recursive: true });
  for (const file of Object.values(unchanged))
    copyFileSync(join(PYODIDE, file), join(folder, file));
  writeFileSync(join(folder, worker), await pythonWorker());
  writeFileSync(join(folder, library), await libraryWithDriver());
  writeFileSync(join(folder, 'NOTICE.txt'), NOTICE);
}

async function libraryWithDriver(): Promise<Uint8Array> {
  const pyodide = await loadPyodide();
  const { FS } = pyodide;
  FS.mkdirTree('sameview_driver');
  for (const file of readdirSync(DRIVER).filter((it) => it.endsWith('.py')))
    FS.writeFile(`sameview_driver/${file}`, readFileSync(join(DRIVER, file)));
  pyodide.runPython(readFileSync('tools/site/pack_library.py', 'utf8'));
  return FS.readFile('library.zip');
}

import { python } from '@codemirror/legacy-modes/mode/python';
import { normalize } from 'pathe';
import { openPlayground } from '../playground.js';
import { downloadPython } from './download.js';
import { PythonRunners } from './runners.js';
import { PYTHON_START } from './start.js';

/* The script of the site's playground, which also runs Python. */

openPlayground({
  start: PYTHON_START,
  // The mode would indent by the editor's two spaces. A new line keeps the indentation instead.
  mode: { ...python, indent: () => null },
  download: downloadPython,
  runners({ files, folder: directory }, assets) {
    const bytes = files.map(([path, it]) => [normalize(path), bytesOf(it)] as const);
    return new PythonRunners({ assets, files: new Map(bytes), directory });
  },
});

function bytesOf(content: string | Uint8Array): Uint8Array {
  return typeof content === 'string' ? new TextEncoder().encode(content) : content;
}

import { python } from '@codemirror/legacy-modes/mode/python';
import { openPlayground } from '../playground.js';
import { downloadPython } from './download.js';
import { PYTHON_START } from './start.js';

/* The script of the site's playground, which also runs Python. */

openPlayground({
  start: PYTHON_START,
  // The mode would indent by the editor's two spaces. A new line keeps the indentation instead.
  mode: { ...python, indent: () => null },
  download: downloadPython,
});

import { normalize } from 'pathe';
import { downloadPython, PythonRunners } from '../../topics/algorithms/playground-page.js';
import { openPlayground } from './playground.js';

/* The script of the site's playground, which also runs Python. */

openPlayground({
  download: downloadPython,
  runners({ files, folder: directory }, assets) {
    const bytes = files.map(([path, it]) => [normalize(path), bytesOf(it)] as const);
    return new PythonRunners({ assets, files: new Map(bytes), directory });
  },
});

function bytesOf(content: string | Uint8Array): Uint8Array {
  return typeof content === 'string' ? new TextEncoder().encode(content) : content;
}

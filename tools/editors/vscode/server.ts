import { serve } from '../../../src/app/language-server/server.js';

// The extension brings its own server, so its users need neither Node nor sameview.
void serve(process.stdin, process.stdout).then((isOver) => process.exit(isOver ? 0 : 1));

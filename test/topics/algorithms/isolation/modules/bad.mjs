import { execSync, spawn } from 'node:child_process';

/* Algorithms that have to be stopped, or stop themselves, in an execution with a crash. */

import * as ownValue from './whole.mjs';

const harmless = { ...ownValue, name: 'bad' };

const afterCrash = (act) => ({
  ...harmless,
  receive: (own, _round, inbox) => (inbox.length < 2 ? act() : own),
});

export const loops = afterCrash(() => {
  for (;;);
});

export const hoards = afterCrash(() => {
  const hoard = [];
  for (;;) hoard.push(new Array(10_000).fill(hoard.length));
});

export const leaves = afterCrash(() => process.exit(0));

export const talks = {
  ...harmless,
  init: (p, _n, _f, input) => {
    console.log(`hello from p${p}`);
    return input;
  },
};

/** Waits for another process, whose number it prints. */
export const waits = {
  ...harmless,
  receive: () => execSync('echo $$; exec sleep 1000', { stdio: 'inherit' }),
};

/** Starts a process that leaves its group, and prints its number. */
export const detaches = {
  ...harmless,
  init(_p, _n, _f, input) {
    const child = spawn('sleep', ['1000'], { detached: true, stdio: 'ignore' });
    child.unref();
    console.log(child.pid);
    return input;
  },
};

/** The same, and then it waits for ever. */
export const detachesAndWaits = { ...detaches, receive: waits.receive };

/** Memory that is not on the heap. */
export const buffers = {
  ...harmless,
  receive: () => {
    const hoard = [];
    for (;;) hoard.push(Buffer.alloc(2 ** 25, 1));
  },
};

/** V8 gives up at once, and ends the whole process. */
export const aborts = {
  ...harmless,
  receive: () => {
    let list = [0];
    for (;;) list = [...list, ...list];
  },
};

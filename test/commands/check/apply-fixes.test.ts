import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';

const folder = emptyFolder();
const write = writerIn(folder);

const SCENARIO = '# expect: rejected\nsameview/chain 1\nn=3 f=1\n000\n~p2 000 p0@1-p2\n';

test.each(['before', 'after'])(
  '--fix changes a scenario that is named %s its folder, and no other',
  async (order) => {
    const named = write('a.chain', SCENARIO);
    const other = write('b.chain', SCENARIO);
    // The folder's listing spells this path differently.
    const path = `${folder}/./a.chain`;

    await sameview(['check', ...(order === 'before' ? [path, folder] : [folder, path]), '--fix']);
    expect(readFileSync(named, 'utf8')).toBe(SCENARIO.replace('~p2', '~p1'));
    expect(readFileSync(other, 'utf8')).toBe(SCENARIO);
  },
);

import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

/** The names next to the process lines of each picture in a figure. */
async function drawnNames(line: string): Promise<readonly string[]> {
  const { stdout } = await sameview(`draw ${line} --format ascii --width 200`);
  return stdout.match(/^p\d+(?= )/gm) ?? [];
}

test.each(['-n 9 -f 2 --detour', '-n 12 -f 2 --link 40'])(
  'draw %s shows the highlighted process',
  async (line) => {
    expect(await drawnNames(`${line} --highlight p5`)).toContain('p5');
  },
);

test('a large pair shows every process whose input the caption mentions', async () => {
  const names = await drawnNames('000000000000 000001111110');
  expect(names).toEqual(expect.arrayContaining(['p5', 'p6', 'p7', 'p8', 'p9', 'p10']));
});

test('the slides for the plan and the contradiction show the highlighted process', async () => {
  const look = '--format beamer --width 10cm --process-names a,b,c,d,e,f,g,h,Ivy,j,k';
  const { stdout } = await sameview(`draw -n 11 -f 0 --highlight p8 ${look}`);
  const overlays = stdout.split('\\only<').filter((it) => /The (plan|contradiction)/.test(it));
  expect(overlays.map((overlay) => overlay.includes('{Ivy}'))).toEqual([true, true, true]);
});

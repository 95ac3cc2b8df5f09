import { expect, test } from 'vitest';
import { browserCandidates } from '../../../../src/app/cli/chromium/find-browser.js';

test('on Windows, Chrome and Edge are found where their installers put them', () => {
  const env = {
    ProgramFiles: 'C:\\Program Files',
    'ProgramFiles(x86)': 'C:\\Program Files (x86)',
    LOCALAPPDATA: 'C:\\Users\\ada\\AppData\\Local',
    PATH: 'D:\\portable;',
  };
  expect(browserCandidates(env, 'win32')).toEqual(
    expect.arrayContaining([
      'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
      'C:\\Users\\ada\\AppData\\Local\\Google\\Chrome\\Application\\chrome.exe',
      'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
      'D:\\portable\\chrome.exe',
    ]),
  );
});

test('on macOS, browsers are found in the system’s and the user’s Applications folder', () => {
  expect(browserCandidates({ HOME: '/Users/ada' }, 'darwin')).toEqual(
    expect.arrayContaining([
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Users/ada/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
    ]),
  );
});

test.each(['win32', 'darwin', 'linux'])('on %s, CHROMIUM overrides the search', (platform) => {
  expect(browserCandidates({ CHROMIUM: 'mine', PATH: '/bin' }, platform)).toEqual(['mine']);
});

test('an empty entry in PATH never means the current folder', () => {
  expect(browserCandidates({ PATH: ':' }, 'linux')).toEqual([]);
});

import { expect, test } from 'vitest';
import { loadAlgorithm } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { folder, write } = pythonFolder();
let count = 0;

const METHODS = `
    def send(self, round, to): return None
    def receive(self, round, inbox): pass
    def decide(self): return 0
`;

/** Each way in which a class can have a field of each process with this name and default. */
const FIELDS: Record<string, (name: string, value: string) => string> = {
  'a dataclass': (name, value) => `from dataclasses import dataclass
@dataclass(frozen=True)
class Process:
    p: int
    n: int
    f: int
    value: int
    ${name}: object = ${value}`,
  'a class attribute that is assigned later': (name, value) => `class Process:
    ${name} = ${value}
    def __init__(self, p, n, f, value): self.${name} = ${value}`,
  'a slot': (name, value) => `class Process:
    __slots__ = ("${name}",)
    def __init__(self, p, n, f, value): self.${name} = ${value}`,
  'a property': (name, value) => `class Process:
    def __init__(self, p, n, f, value): pass
    @property
    def ${name}(self): return ${value}`,
};

async function loaded(kind: string, settings = '') {
  const source = `${kind}${METHODS}\ndef rounds(n, f): return 2\n${settings}\n`;
  const found = await loadAlgorithm(write(`settings${count++}.py`, source), folder);
  if (found.kind !== 'loaded') throw new Error(JSON.stringify(found.fault));
  return found.algorithm;
}

test.each(Object.entries(FIELDS))('%s does not hide a setting of the module', async (_, field) => {
  expect((await loaded(field('early', 'False'), 'early = True')).early).toBe(true);
  const { properties } = await loaded(field('properties', 'None'), 'properties = {"mine": bool}');
  expect(Object.keys(properties!)).toEqual(['mine']);
});

test.each(['rounds', 'early', 'supports_size', 'byzantine_messages', 'show_state', 'always'])(
  'a field named %s is no error',
  async (name) => {
    for (const field of Object.values(FIELDS))
      expect((await loaded(field(name, '7'))).rounds(3, 1)).toBe(2);
  },
);

const INIT = '\n    def __init__(self, p, n, f, value): pass';

test('a method named rounds does not hide the function of the module', async () => {
  const kind = `class Process:${INIT}\n    def rounds(self, more): return 9`;
  expect((await loaded(kind)).rounds(3, 1)).toBe(2);
});

test('a setting in the class still overrides that of the module', async () => {
  expect((await loaded(`class Process:\n    early = False${INIT}`, 'early = True')).early).toBe(
    false,
  );
});

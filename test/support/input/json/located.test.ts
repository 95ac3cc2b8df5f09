import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { locateJson, parseLocated } from '../../../../src/support/input/json/located.js';
import { draws, law, premise, slowLaw } from '../../../law.js';

const here = (line: number, column: number) => ({ line, column });

/** The value of a text; throws where there is none. */
function located(text: string, pointer = '') {
  const result = parseLocated(Buffer.from(text), here, { pointer });
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  return result;
}

/** What is wrong with a text. */
function wrong(text: string) {
  const result = parseLocated(Buffer.from(text), here);
  if (result.kind === 'value') throw new Error('this is JSON');
  const { code, at, message } = result.diagnostic;
  return `${code} ${at?.line}:${at?.column} ${message}`;
}

const blanks = fc.string({ unit: fc.constantFrom(' ', '\t', '\n', '\r', '\r\n'), maxLength: 3 });

/**
 * A JSON value printed with any blanks between its tokens, and where its parts begin in the text,
 * with the keys that lead to them.
 */
class Printer {
  text = '';
  readonly places: { readonly path: readonly (string | number)[]; readonly offset: number }[] = [];

  constructor(
    value: unknown,
    readonly blank: () => string,
  ) {
    this.#token('');
    this.#put(value, []);
    this.#token('');
  }

  #put(value: unknown, path: readonly (string | number)[]): void {
    this.places.push({ path, offset: this.text.length });
    if (Array.isArray(value)) this.#list('[', [...value.entries()], ']', path);
    else if (typeof value === 'object' && value !== null)
      this.#list('{', Object.entries(value), '}', path);
    else this.text += JSON.stringify(value);
  }

  #list(
    open: string,
    parts: readonly (readonly [string | number, unknown])[],
    close: string,
    path: readonly (string | number)[],
  ): void {
    this.#token(open);
    for (const [i, [key, part]] of parts.entries()) {
      if (i > 0) this.#token(',');
      if (typeof key === 'string') this.#token(JSON.stringify(key));
      if (typeof key === 'string') this.#token(':');
      this.#put(part, [...path, key]);
      this.#token('');
    }
    this.text += close;
  }

  #token(token: string): void {
    this.text += token + this.blank();
  }
}

/** Line and column by counting line feeds, as an editor does that shows UTF-16 units. */
function positionIn(text: string, offset: number) {
  const lines = text.slice(0, offset).split('\n');
  return { line: lines.length, column: lines.at(-1)!.length + 1 };
}

law([fc.jsonValue(), fc.infiniteStream(blanks)], { numRuns: draws(1000) })(
  'every part of a JSON value has the right line, column and JSON pointer',
  (value, stream) => {
    const { text, places } = new Printer(value, () => stream.next().value!);
    const json = located(text, '/root');
    expect(json.value).toEqual(JSON.parse(text));
    for (const { path, offset } of places) {
      const keys = path.map((key) => String(key).replaceAll('~', '~0').replaceAll('/', '~1'));
      const pointer = ['/root', ...keys].join('/');
      expect(json.at(path)).toEqual({ ...positionIn(text, offset), pointer });
    }
  },
);

const sparks = fc.constantFrom(
  ...'{}[],:"\\0-+.eEntf1 \n\r\t\0\u001f\u007f\ufeff\u2028\'/*aé😀',
  '\\u',
  '\ud800',
  'null',
  'true',
  '00',
  '1e',
  '"a":',
  '//',
);

slowLaw(
  [
    fc.jsonValue(),
    fc.infiniteStream(blanks),
    fc.array(fc.tuple(fc.nat(), fc.nat(3), sparks), { minLength: 1, maxLength: 3 }),
  ],
  {
    numRuns: draws(5000),
  },
)(
  'the parser accepts exactly the texts that JSON.parse accepts, with the same value, ' +
    'except for duplicate keys',
  (value, stream, changes) => {
    const text = changes.reduce(
      (all, [at, removed, added]) => {
        const place = at % (all.length + 1);
        return all.slice(0, place) + added + all.slice(place + removed);
      },
      new Printer(value, () => stream.next().value!).text,
    );
    const result = parseLocated(Buffer.from(text), here);
    premise(result.kind === 'value');
    const encodable = Buffer.from(text).toString();
    if (result.kind === 'value') expect(result.value).toEqual(JSON.parse(encodable));
    else if (result.diagnostic.code !== 'format.duplicate-key')
      expect(() => JSON.parse(text)).toThrow();
  },
);

describe('invalid JSON is reported at the position of the error', () => {
  test.each([
    ['', '1:1', 'unexpected end of input'],
    ['[1,\n', '1:4', 'unexpected end of input'],
    ['{', '1:2', 'unexpected end of input'],
    ['{"a"', '1:5', 'unexpected end of input'],
    ['{"a":', '1:6', 'unexpected end of input'],
    ['{"a":1,', '1:8', 'unexpected end of input'],
    ['{"a":tru', '1:6', 'unexpected "tru"'],
    ['"abc', '1:5', 'unexpected end of input'],
    ['"abc\\', '1:6', 'unexpected end of input'],
    ['1.', '1:3', 'unexpected end of input'],
    ['-', '1:1', 'unexpected "-"'],
    ['01', '1:2', 'unexpected "1"'],
    ['-00', '1:3', 'unexpected "0"'],
    ['--1', '1:1', 'unexpected "-"'],
    ['[1,]', '1:4', 'unexpected "]"'],
    ['{"a":1,}', '1:8', 'unexpected "}"'],
    ['[1 2]', '1:4', 'unexpected "2"'],
    ['1 2', '1:3', 'unexpected "2"'],
    ['{"a" 1}', '1:6', 'unexpected "1"'],
    ["{'a':1}", '1:2', `unexpected "'a'"`],
    ['[\r\n  None]', '2:3', 'unexpected "None"'],
    ['[\r1,\r2 3]', '1:8', 'unexpected "3"'],
    ['"\\x"', '1:1', String.raw`invalid escape in "\"\\x\""`],
    ['"\\u12"', '1:1', String.raw`invalid escape in "\"\\u12\""`],
    ['t\\1', '1:1', String.raw`unexpected "t\\1"`],
    ['\\\\', '1:1', String.raw`unexpected "\\\\"`],
    ['{"}":tru', '1:6', 'unexpected "tru"'],
    ['["😀" x]', '1:7', 'unexpected "x"'],
    ['{"a":[1 2],', '1:9', 'unexpected "2"'],
    ['[1 "ab"]', '1:4', 'unexpected "\\"ab\\""'],
    [`[1 "${'a'.repeat(50)}"]`, '1:4', `unexpected "\\"${'a'.repeat(39)}…"`],
    ['[1, // a\n2]', '1:5', 'unexpected "// a"'],
    ['[1 /* a', '1:4', 'unexpected "/* a"'],
    ['["a\nb"]', '1:4', 'unterminated string'],
    ['["a\tb",\n1]', '1:4', 'control character "\\t" in a string'],
  ])('%j at %s: %s', (text, at, words) => {
    expect(wrong(text)).toBe(`format.syntax ${at} invalid JSON: ${words}`);
  });

  test('a duplicate key is reported at its second occurrence, even if it is escaped', () => {
    expect(wrong('{"a":1,\n "\\u0061":2}')).toBe('format.duplicate-key 2:2 duplicate key "a"');
    expect(wrong('[0,{"x":[{"b":1,"c":2,"b":1}]}]')).toBe(
      'format.duplicate-key 1:23 duplicate key "b"',
    );
    expect(located('[{"a":1},{"a":2}]').value).toEqual([{ a: 1 }, { a: 2 }]);
  });

  test('a long run of blanks changes neither positions nor strings', () => {
    const run = ' '.repeat(2000);
    expect(wrong(`[1,${run}x]`)).toBe('format.syntax 1:2004 invalid JSON: unexpected "x"');
    expect(wrong(`[1,${run}/**/2]`)).toBe('format.syntax 1:2004 invalid JSON: unexpected "/**/"');
    const value = { [`\\${run}`]: [run, { ['__proto__']: null }] };
    expect(located(run + JSON.stringify(value)).value).toEqual(value);
  });

  test('a text is rejected at the first value over the limit, even if it is valid JSON', () => {
    const parse = (text: string) => parseLocated(Buffer.from(text), here, { maxValues: 4 });
    expect(parse('[[1],"[,",3]').kind).toBe('value');
    expect(parse('[[1],"[,",3,4]')).toMatchObject({
      diagnostic: { code: 'format.too-long', at: { line: 1, column: 12 } },
    });
  });

  test('nesting is limited to 64 levels, and brackets in strings do not count', () => {
    const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
    expect(located(nested(64)).kind).toBe('value');
    expect(located(`["${nested(70)}\\"${nested(70)}"]`).kind).toBe('value');
    expect(located(`[${'{"a":[]},'.repeat(99)}0]`).kind).toBe('value');
    expect(wrong(nested(65))).toBe('format.too-deep 1:65 more than 64 levels of nesting');
    expect(wrong(`{"a":\n${nested(64)}}`)).toBe(
      'format.too-deep 2:64 more than 64 levels of nesting',
    );
  });
});

describe('the location of a JSON value', () => {
  test('falls back to the nearest existing parent if the path does not exist', () => {
    const json = located('{"inputs":"000",\n"crashes":[{"round":1}]}');
    expect(json.at(['inputs', 2])).toEqual({ line: 1, column: 11, pointer: '/inputs' });
    expect(json.at(['crashes', 0, 'process'])).toEqual({
      line: 2,
      column: 12,
      pointer: '/crashes/0',
    });
    expect(json.at(['crashes', 1])).toEqual({ line: 2, column: 11, pointer: '/crashes' });
    expect(json.at(['witness'])).toEqual({ line: 1, column: 1, pointer: '' });
    expect(json.at(['__proto__'])).toEqual({ line: 1, column: 1, pointer: '' });
  });

  test('is correct throughout a long text, in any order of lookups', () => {
    const text = `[${Array(300).fill('"é😀€", "a",\n0').join(',')}]`;
    const json = located(text);
    for (const line of [300, 1, 150, 299]) {
      expect(json.at([3 * line - 2])).toMatchObject({ line, column: line === 1 ? 10 : 11 });
    }
  });

  test('escapes / and ~ in its JSON pointer', () => {
    const json = located('{"a/b":{"~1":{"":[7]}}}', '/executions/3');
    expect(json.at(['a/b', '~1', '', 0])).toEqual({
      line: 1,
      column: 19,
      pointer: '/executions/3/a~1b/~01//0',
    });
  });

  test('is shifted to the position of the text in its file', () => {
    const result = parseLocated(Buffer.from('[\n x]'), (line, column) => ({
      line: line + 10,
      column: column + 100,
    }));
    expect(result).toMatchObject({
      kind: 'invalid',
      diagnostic: { at: { line: 12, column: 102 } },
    });
  });

  test('is correct if the JSON starts in the middle of a line', () => {
    const json = locateJson(Buffer.from('[1,\n 2]'), { line: 7, column: 5 });
    if (json.kind === 'invalid') throw new Error(json.diagnostic.message);
    expect(json.at([0])).toEqual({ line: 7, column: 6, pointer: '/0' });
    expect(json.at([1])).toEqual({ line: 8, column: 2, pointer: '/1' });
  });
});

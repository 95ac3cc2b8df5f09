import crc32 from 'crc-32';
import fc from 'fast-check';
import { type Zippable, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipEntries } from '../../../../../src/topics/teaching/commands/grade/zip.js';
import { law, slowLaw, slowTest } from '../../../../law.js';
import { graded, ONE, WRONG } from '../../graded.js';

const anyName = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 30 });
const anyFiles = fc.dictionary(anyName, fc.uint8Array({ maxLength: 300 }), { maxKeys: 8 });
const anyLevel = fc.constantFrom(0, 6, 9);

const unpacked = async (archive: Uint8Array) =>
  (await zipEntries(archive)).map((it) => [it.name, new Uint8Array(it.unpack())] as const);

slowLaw([anyFiles, anyLevel])(
  'unpacking a zip archive returns the original files',
  async (files, level) => {
    expect(Object.fromEntries(await unpacked(zipSync(files, { level })))).toEqual(files);
  },
);

slowLaw([anyFiles, fc.nat(), fc.nat(255)])(
  'a damaged archive either unpacks or throws a proper Error',
  async (files, at, to) => {
    const archive = zipSync({ a: new Uint8Array(9), ...files });
    archive[at % archive.length] = to;
    try {
      await unpacked(archive);
    } catch (error) {
      expect(error).toBeInstanceOf(Error);
    }
  },
);

law([fc.uint8Array({ minLength: 1, maxLength: 300 }), anyLevel, fc.nat(), fc.nat(7)])(
  'a flipped bit never changes what a file unpacks to',
  async (content, level, at, bit) => {
    const archive = Buffer.from(zipSync({ a: content }, { level }));
    archive[31 + (at % archive.readUInt32LE(18))]! ^= 1 << bit;
    let bytes: Uint8Array;
    try {
      bytes = (await unpacked(archive))[0]![1];
    } catch {
      return;
    }
    // The last byte of a deflate stream may have unused bits.
    expect(bytes).toEqual(content);
  },
);

test('an entry has the date and time at which it was packed, in every month', async () => {
  for (let month = 0; month < 12; month++) {
    const archive = zipSync(
      { a: new Uint8Array() },
      { mtime: new Date(2026, month, 28, 23, 59, 58) },
    );
    const [entry] = await zipEntries(archive);
    expect(entry?.time).toBe(Date.UTC(2026, month, 28, 23, 59, 58) / 1000);
  }
});

test('a ZIP64 archive with 64-bit sizes and offsets is unpacked', async () => {
  const archive = longArchive('a.chain', Buffer.from('hello'));
  expect(await unpacked(archive)).toEqual([['a.chain', new Uint8Array(Buffer.from('hello'))]]);
});

slowTest('no entry is lost if their number overflows 16 bits', async () => {
  const one = archiveOf({ a: '' });
  const record = one.subarray(one.indexOf('PK\x01\x02'), -22);
  const end = Buffer.from(one.subarray(-22));
  end.writeUInt32LE(65_537 * record.length, 12);
  const archive = Buffer.concat([one.subarray(0, -22), ...Array(65_536).fill(record), end]);
  expect(await zipEntries(archive)).toHaveLength(65_537);
});

test('an archive that declares too few entries is rejected', async () => {
  const archive = archiveOf({ a: '', b: '' });
  archive.writeUInt16LE(1, archive.length - 12);
  await expect(zipEntries(archive)).rejects.toThrow('more entries than it declares');
});

test('an archive inside a truncated one is not taken for the class', async () => {
  const archive = archiveOf({ 'ada/work.zip': archiveOf({ 'answer1.chain': ONE }), bob: ONE });
  const { exit, stderr } = await graded({ in: archive.subarray(0, archive.indexOf('bob')) });
  expect([exit, stderr]).toEqual([2, expect.stringContaining('not a valid zip archive')]);
});

test.each([
  ['the encryption flag', 8, 1],
  ['an unknown compression method', 10, 12],
  ['a wrong checksum', 16, 0],
  ['a smaller size than it inflates to', 24, 9],
  ['a wrong offset', 42, 200],
])('an entry with %s is the only one that is lost', async (_, field, value) => {
  const archive = Buffer.from(zipSync({ a: new Uint8Array(99), b: new Uint8Array(5) }));
  archive[archive.indexOf('PK\x01\x02') + field] = value;
  const [damaged, intact] = await zipEntries(archive);
  expect(damaged!.unpack).toThrow();
  expect(intact!.unpack()).toHaveLength(5);
});

test('a symbolic link is reported, and its target is not read as an answer', async () => {
  const link = { os: 3, attrs: 0o120777 * 2 ** 16 };
  const archive = zipSync({ 'ada/answer1.chain': [Buffer.from(ONE), link] });
  expect((await graded({ in: archive })).stdout).toContain('symbolic link');
});

test.each([
  ['M\x81ller', 'Müller'],
  ['M\xc3\xbcller', 'Müller'],
  ['J\xe4ger', 'JΣger'],
  ['Icon\r', 'Icon\r'],
])('the name %j is read as %j, with or without the UTF-8 flag', async (bytes, name) => {
  const archive = archiveOf({ [bytes]: '' });
  expect((await zipEntries(archive))[0]!.name).toBe(name);
  archive[archive.indexOf('PK\x01\x02') + 9] = 0x08;
  expect((await zipEntries(archive))[0]!.name).toBe(name);
});

test.each([
  ['its name', 'ada', Buffer.from('王'), '王'],
  ['an earlier name', 'bob', Buffer.from('王'), 'ada'],
  ['its name, but not in UTF-8', 'ada', Buffer.of(0xff), 'ada'],
])('an entry has a Unicode path field for %s', async (_, original, unicode, name) => {
  const field = Buffer.concat([Buffer.of(1, 0, 0, 0, 0), unicode]);
  field.writeInt32LE(crc32.str(original), 1);
  const archive = zipSync({ ada: [new Uint8Array(), { extra: { 28789: field } }] });
  expect((await zipEntries(archive))[0]!.name).toBe(name);
});

test.each([
  ['one letter', 'J\x84ger', 'J\xe4ger'],
  ['a last byte that is a space in code page 437', '\xcc\xe0\xf0\xe8', '\xcc\xe0\xf0\xe8\xff'],
  ['what follows the byte of a backslash', '\xb3\\\xa4j', '\xb3\\\xa4p'],
  ['what precedes the byte of a tilde', '\xa6~', '\xb7~'],
])('names that differ only in %s are two students', async (_, first, second) => {
  const files = { [`${first}/answer1.chain`]: ONE, [`${second}/answer1.chain`]: WRONG };
  const { points, stdout } = await graded({ in: archiveOf({ ...files, 'cy/answer1.chain': ONE }) });
  expect(
    Object.values(points)
      .flatMap(([answer]) => answer)
      .sort(),
  ).toEqual([0, 1, 1]);
  expect(stdout.match(/code\s+page\s+437/g)).toHaveLength(1);
});

test('a misread name is matched to the roster only by a student number', async () => {
  const roster = 'name,number\nLise,1001\nÉlise,1002\nMüller,1003\nÅsa,1004\n';
  const folders = ['\xc9lise', 'M\x81ller', '\xc5sa 1004'];
  const archive = archiveOf(Object.fromEntries(folders.map((it) => [`${it}/answer1.chain`, ONE])));
  const { data } = await graded(
    { in: archive, 'class.csv': roster, 'hw.json': ASSIGNMENT },
    'grade hw.json in --roster class.csv',
  );
  const students = data?.['students'] as readonly { name: string; matches?: unknown[] }[];
  expect(students.filter((it) => it.matches?.length).map((it) => it.name)).toEqual([
    'Müller',
    'Åsa',
  ]);
  expect(students.find((it) => it.name === 'Élise')).toMatchObject({ points: null });
});

test('two entries with one name are both read, and reported', async () => {
  const archive = archiveOf({ 'ada/answer1.chain': ONE, 'ada/answerX.chain': WRONG });
  archive.write('answer1', archive.lastIndexOf('answerX'));
  const { points, stdout } = await graded({ in: archive });
  expect(points['ada']?.[0]).toBeNull();
  expect(stdout).toContain('more than one copy of "ada/answer1.chain"');
  expect(stdout).not.toContain('437');
});

const ASSIGNMENT = JSON.stringify({
  format: 'sameview/assignment',
  version: 1,
  title: 'One crash',
  parts: [{ name: 'answer1', points: 1, model: { n: 3, f: 1, rounds: 1 } }],
});

/** An uncompressed archive without the UTF-8 flag. Each character of a name is one byte. */
function archiveOf(files: Readonly<Record<string, string | Uint8Array>>): Buffer {
  const names = Object.keys(files);
  const placeholders = names.map((name, i) => '#$%&'.charAt(i).repeat(name.length));
  const entries: Zippable = Object.fromEntries(
    Object.values(files).map((content, i) => [placeholders[i], Buffer.from(content)]),
  );
  const archive = Buffer.from(zipSync(entries, { level: 0, mtime: new Date(2026, 0, 1) }));

  let record = archive.readUInt32LE(archive.length - 6);
  for (const name of names) {
    archive.write(name, archive.readUInt32LE(record + 42) + 30, 'latin1');
    record += 46 + archive.write(name, record + 46, 'latin1');
  }
  return archive;
}

/** An archive with one file, as a server writes it that does not know sizes beforehand. */
function longArchive(name: string, content: Buffer): Buffer {
  const numbers = (...fields: readonly (readonly [bytes: 2 | 4 | 8, value: number])[]) =>
    Buffer.concat(
      fields.map(([bytes, value]) => {
        const field = Buffer.alloc(bytes);
        if (bytes === 8) field.writeBigUInt64LE(BigInt(value));
        else field.writeUIntLE(value, 0, bytes);
        return field;
      }),
    );
  const unknown = 0xffffffff;
  const common = numbers(
    [2, 45],
    [2, 0],
    [2, 0],
    [4, 0],
    [4, crc32.buf(content) >>> 0],
    [4, unknown],
    [4, unknown],
  );
  const file = Buffer.concat([
    numbers([4, 0x04034b50]),
    common,
    numbers([2, name.length], [2, 0]),
    Buffer.from(name),
    content,
  ]);
  const directory = Buffer.concat([
    numbers([4, 0x02014b50], [2, 45]),
    common,
    numbers([2, name.length], [2, 28], [2, 0], [2, 0], [2, 0], [4, 0], [4, unknown]),
    Buffer.from(name),
    numbers([2, 1], [2, 24], [8, content.length], [8, content.length], [8, 0]),
  ]);
  const end = file.length + directory.length;
  return Buffer.concat([
    file,
    directory,
    numbers([4, 0x06064b50], [8, 44], [2, 45], [2, 45], [4, 0], [4, 0], [8, 1], [8, 1]),
    numbers([8, directory.length], [8, file.length]),
    numbers([4, 0x07064b50], [4, 0], [8, end], [4, 1]),
    numbers([4, 0x06054b50], [2, 0], [2, 0], [2, 0xffff], [2, 0xffff], [4, unknown], [4, unknown]),
    numbers([2, 0]),
  ]);
}

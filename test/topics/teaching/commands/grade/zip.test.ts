import { crc32 } from 'node:zlib';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { zipEntries } from '../../../../../src/topics/teaching/commands/grade/zip.js';
import { law, slowLaw } from '../../../../law.js';

const anyName = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 30 });
const anyFiles = fc.dictionary(anyName, fc.uint8Array({ maxLength: 300 }), { maxKeys: 8 });
const anyLevel = fc.constantFrom(0, 6, 9);

const unpacked = (archive: Uint8Array) =>
  zipEntries(Buffer.from(archive)).map((it) => [it.name, new Uint8Array(it.unpack())] as const);

slowLaw([anyFiles, anyLevel])(
  'unpacking a zip archive returns the original files',
  (files, level) => {
    expect(Object.fromEntries(unpacked(zipSync(files, { level })))).toEqual(files);
  },
);

slowLaw([anyFiles, fc.nat(), fc.nat(255)])(
  'a damaged archive either unpacks or throws a proper Error',
  (files, at, to) => {
    const archive = zipSync({ a: new Uint8Array(9), ...files });
    archive[at % archive.length] = to;
    try {
      unpacked(archive);
    } catch (error) {
      expect(error).toBeInstanceOf(Error);
    }
  },
);

law([fc.uint8Array({ minLength: 1, maxLength: 300 }), anyLevel, fc.nat(), fc.nat(7)])(
  'a flipped bit never changes what a file unpacks to',
  (content, level, at, bit) => {
    const archive = Buffer.from(zipSync({ a: content }, { level }));
    archive[31 + (at % archive.readUInt32LE(18))]! ^= 1 << bit;
    let bytes: Uint8Array;
    try {
      bytes = unpacked(archive)[0]![1];
    } catch {
      return;
    }
    // The last byte of a deflate stream may have unused bits.
    expect(bytes).toEqual(content);
  },
);

test('a ZIP64 archive with 64-bit sizes and offsets is unpacked', () => {
  const archive = longArchive('a.chain', Buffer.from('hello'));
  expect(unpacked(archive)).toEqual([['a.chain', new Uint8Array(Buffer.from('hello'))]]);
});

test.each([
  ['M\x81ller', 'Müller'],
  ['Gro\xe1', 'Groß'],
  ['Garc\xa1a', 'García'],
  ['Jo\xc6o', 'João'],
  ['J\xe4ger', 'Jäger'],
  ['S\xe1nchez', 'Sánchez'],
])('a file name in a Windows code page is decoded: %j is %s', (bytes, name) => {
  const place = '%'.repeat(bytes.length);
  const archive = Buffer.from(zipSync({ [place]: new Uint8Array() })).toString('latin1');
  expect(unpacked(Buffer.from(archive.replaceAll(place, bytes), 'latin1'))[0]![0]).toBe(name);
});

test('the Unicode Path extra field overrides an entry’s file name', () => {
  const extra = { 28789: Buffer.from('\x01....王') };
  expect(unpacked(zipSync({ _: [new Uint8Array(), { extra }] }))[0]![0]).toBe('王');
});

test('the work of unpacking an archive grows linearly with its number of files', () => {
  const readsFor = (length: number): number => {
    const files = Array.from({ length }, (_, i) => [`s${i}/a.chain`, new Uint8Array(9)]);
    const archive = Buffer.from(zipSync(Object.fromEntries(files), { level: 0 }));
    const read = vi.spyOn(archive, 'readUInt32LE');
    expect(zipEntries(archive).map((it) => it.unpack())).toHaveLength(length);
    return read.mock.calls.length;
  };
  expect(readsFor(200) / readsFor(20)).toBeLessThanOrEqual(10);
});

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
    [4, crc32(content)],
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

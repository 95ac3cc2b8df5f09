import { type Case, HEADER, invalid, PAGE } from '../table.js';

/** Bytes that are no text. */
export const BYTES: readonly Case[] = [
  invalid('format.encoding', '4:5', 'a hard blank was saved as Latin-1')`
    ${PAGE}
    000 ${0xa0}p0@1
  `,
  invalid('format.encoding', '4:8', 'a comment was saved as Latin-1')`
    ${PAGE}
    000  # ${0xe9}tat initial
  `,
  invalid('format.encoding', '5:20', 'the label of a link was saved as Latin-1')`
    ${PAGE}
    000
    ~p1 000 p0@1-p2  # ${0xe9}tat
  `,
  invalid('format.encoding', '2:25', 'a name was saved as Latin-1')`
    ${HEADER},"executions":[
    {"inputs":"000","name":"${0xe9}tat"}
    ]}
  `,
  invalid('format.encoding', '2:25', 'a name was saved as Latin-1')`
    ${HEADER}}
    {"inputs":"000","name":"${0xe9}tat"}
  `,
  invalid('format.encoding', '4:5', 'the text has been through a bad conversion before')`
    ${PAGE}
    000 � ${0xff}
  `,
  invalid('format.encoding', '4:5', 'the copy ends in the middle of a Greek letter')`
    ${PAGE}
    000 ${0xce}`,
  invalid('format.encoding', '2:25', 'half a character was encoded on its own')`
    ${HEADER}}
    {"inputs":"000","name":"${0xed}${0xa0}${0x80}"}
  `,
  invalid('format.encoding', '4:4', 'bytes were damaged behind the executions')`
    ${HEADER},"executions":[
    {"inputs":"000"}
    ],
    "li${0xff}nks":15}
  `,
  invalid('format.encoding', '5:7', 'a byte was wiped out')`
    ${PAGE}
    000
    ~p1 00\u0000 p0@1
  `,
  invalid('format.encoding', '2:14', 'a byte was wiped out')`
    ${HEADER},"executions":[
    {"inputs":"00\u0000"}
    ]}
  `,
  invalid('format.encoding', '3:1', 'a block of the disk was not written')`
    ${HEADER}}
    {"inputs":"000"}
    \u0000\u0000\u0000\u0000
  `,
  invalid('format.encoding', '1:1', 'a byte was wiped out at the very beginning')`
    \u0000${HEADER},"executions":[
    {"inputs":"000"}
    ]}
  `,
  invalid(
    'format.encoding',
    '1:1',
    'an editor saved the file as Unicode',
  )`${Buffer.from(`\ufeff${PAGE}\n000\n`, 'utf16le')}`,
  invalid('format.encoding', '1:1', 'an editor saved the file as Unicode, big-endian')`
    ${Buffer.from(`\ufeff${HEADER},"executions":[\n{"inputs":"000"}]}\n`, 'utf16le').swap16()}`,
  invalid(
    'format.encoding',
    '1:2',
    'a shell wrote UTF-16 without a mark',
  )`${Buffer.from(`${PAGE}\n000\n`, 'utf16le')}`,
  invalid('format.encoding', '1:2', 'a shell wrote JSON as UTF-16 without a mark')`
    ${Buffer.from(`${HEADER},"executions":[\n{"inputs":"000"}]}\n`, 'utf16le')}`,
  invalid('format.encoding', '1:6', 'the archive was handed in, not the file in it')`
    PK\u0003\u0004\u0014\u0000\u0000\u0000\u0008\u0000homework.chain
  `,
  invalid('format.too-deep', '2:87', 'a program has lost itself in a recursion')`
    ${HEADER},"executions":[
    {"inputs":"000","name":${'['.repeat(70)}${']'.repeat(70)}}
    ]}
  `,
  invalid('format.too-deep', '1:74', 'a program has lost itself in a recursion, and was stopped')`
    {"format":${'['.repeat(65)}
  `,
  invalid('format.too-deep', '2:65', 'a line is nothing but brackets')`
    ${HEADER}}
    ${'['.repeat(66)}${']'.repeat(66)}
  `,
];

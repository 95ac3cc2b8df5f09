import { type Case, invalid, PAGE } from '../table.js';

/** Texts that do not follow the grammar of `.chain` files. */
export const TEXT: readonly Case[] = [
  // .chain: the first two lines
  invalid('format.syntax', '1:1', 'the file was made and never written to')``,
  invalid('format.syntax', '2:13', 'only notes were written so far')`
    # my homework
    # to be done
  `,
  invalid('format.syntax', '1:1', 'an editor left nothing but blanks')`
    \x20
    \t
    ${'  '}`,
  invalid('format.syntax', '1:1', 'the line that names the format is forgotten')`
    n=3 f=1 rounds=1
    000
  `,
  invalid('format.syntax', '1:1', 'the version is forgotten')`
    sameview/chain
    n=3 f=1 rounds=1
    000
  `,
  invalid('format.version', '1:1', 'the file is of a later version than this program')`
    sameview/chain 4
    n=3 f=1 rounds=1
    000
  `,
  invalid('format.version', '1:1', 'the version is taken for a number with a fraction')`
    sameview/chain 1.0
    n=3 f=1 rounds=1
    000
  `,
  invalid('format.syntax', '1:1', 'the model is put on the first line')`
    sameview/chain 1 n=3 f=1 rounds=1
    000
  `,
  invalid('format.syntax', '1:17', 'the copy ends after the first line')`
    sameview/chain 1
  `,
  invalid('format.syntax', '3:1', 'the line with the model is forgotten')`
    sameview/chain 1

    000
    ~p1 000 p0@1-p2
  `,
  invalid('format.syntax', '2:1', 'blanks are put around the equals signs')`
    sameview/chain 1
    n = 3 f = 1 rounds = 1
    000
  `,
  invalid('format.syntax', '2:1', 'the model is written with commas')`
    sameview/chain 1
    n=3, f=1, rounds=1
    000
  `,
  invalid('format.syntax', '2:5', 'a number is negative')`
    sameview/chain 1
    n=3 f=-1 rounds=1
    000
  `,
  invalid('format.syntax', '2:9', 'a number has a fraction')`
    sameview/chain 1
    n=3 f=1 rounds=1.5
    000
  `,
  invalid('format.schema', '2:9', 'rounds is called round')`
    sameview/chain 1
    n=3 f=1 round=1
    000
  `,
  invalid('format.schema', '2:1', 'f is forgotten')`
    sameview/chain 1
    n=3 rounds=1
    000
  `,
  invalid('format.syntax', '3:1', 'the model is spread over two lines')`
    sameview/chain 1
    n=3 f=1
    rounds=1
    000
  `,
  invalid('format.duplicate-key', '2:18', 'n was changed by writing it once more')`
    sameview/chain 1
    n=3 f=1 rounds=1 n=4
    000
  `,

  // .chain: the executions
  invalid('format.syntax', '5:1', 'the ~ of a link is forgotten')`
    ${PAGE}
    000
    000 p0@1-p2
  `,
  invalid('format.syntax', '4:1', 'the first execution has a ~, or the one before it was lost')`
    ${PAGE}
    ~ 000
    ~p1 000 p0@1-p2
  `,
  invalid('format.syntax', '5:2', 'the execution of a link is yet to be written')`
    ${PAGE}
    000
    ~
    ~p1 000 p0@1
  `,
  invalid('format.syntax', '5:2', 'the ~ key was hit twice')`
    ${PAGE}
    000
    ~~p1 000 p0@1-p2
  `,
  invalid('format.syntax', '5:3', 'a blank stands between ~ and its witness')`
    ${PAGE}
    000
    ~ p1 000 p0@1-p2
  `,
  invalid('format.syntax', '5:17', 'the witness is written behind the execution')`
    ${PAGE}
    000
    ~ 000 p0@1-p2 p1
  `,
  invalid('format.syntax', '5:8', 'no blank parts the witness from the inputs')`
    ${PAGE}
    000
    ~p1000 p0@1-p2
  `,
  invalid('format.syntax', '4:5', 'two executions on a line have no sign between them')`
    ${PAGE}
    000 000 p0@1-p2
  `,
  invalid('format.syntax', '4:3', 'the inputs are written with blanks')`
    ${PAGE}
    0 0 0
  `,
  invalid('format.syntax', '4:2', 'the inputs are written with commas')`
    ${PAGE}
    0,0,0
  `,
  invalid('format.syntax', '4:2', 'the letter O stands for a zero')`
    ${PAGE}
    0O0
  `,
  invalid('format.syntax', '5:5', 'a textbook name is out of range')`
    ${PAGE}
    α^0
    ~p1 α_9^0
  `,
  invalid('format.syntax', '5:9', 'an editor made the first letter a capital')`
    ${PAGE}
    000
    ~p1 000 P0@1-p2
  `,
  invalid('format.syntax', '4:5', 'a comment is written as in Java')`
    ${PAGE}
    000 // α^0
  `,
  invalid('format.syntax', '5:13', 'a word processor made the minus a dash')`
    ${PAGE}
    000
    ~p1 000 p0@1–p2
  `,
  invalid('format.syntax', '5:14', 'reaching no process is written with a colon')`
    ${PAGE}
    000
    ~p1 000 p0@1:
  `,
  invalid('format.syntax', '5:17', 'a comma is left over')`
    ${PAGE}
    000
    ~p1 000 p0@1:p1,
  `,
  invalid('format.syntax', '5:17', 'a blank follows a comma')`
    ${PAGE}
    000
    ~p2 000 p0@1-p1, p2
  `,
  invalid('format.syntax', '5:14', 'the p of a receiver is forgotten')`
    ${PAGE}
    000
    ~p1 000 p0@1-2
  `,
  invalid('format.syntax', '5:12', 'the round is forgotten')`
    ${PAGE}
    000
    ~p1 000 p0@-p2
  `,
  invalid('format.syntax', '5:11', 'the @ and the round are forgotten')`
    ${PAGE}
    000
    ~p1 000 p0:p1
  `,
  invalid('format.syntax', '5:4', 'the copy ends after a witness')`
    ${PAGE}
    000
    ~p1`,
  invalid('format.syntax', '5:12', 'the copy ends in the middle of a crash')`
    ${PAGE}
    000
    ~p1 000 p0@`,
  invalid('format.syntax', '5:14', 'the copy ends in the middle of a receiver')`
    ${PAGE}
    000
    ~p1 000 p0@1-p`,
];

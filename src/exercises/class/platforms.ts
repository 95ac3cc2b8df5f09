import type { Student } from './student.js';

/** How a learning platform names the files in its download, and the columns of its roster. */
export interface LearningPlatform {
  readonly download?: DownloadLayout;
  readonly roster?: RosterLayout;
}

export interface DownloadLayout {
  /**
   * Matches the path of a submitted file. The group `label` identifies the author. If present,
   * `file` is the name that the student gave the file, and `time` is when it was submitted.
   */
  readonly path: RegExp;
  /** The author according to the path alone. */
  readonly author: (label: string, id: string) => Student;
  /** True if hand-named files can match `path`, so the download must also be one flat folder. */
  readonly isFlat?: true;
  readonly manifest?: {
    readonly path: RegExp;
    /** True if `DownloadLayout.path` applies only to a download that has a manifest. */
    readonly isRequired?: true;
    /** The authors that a manifest lists, with their labels. */
    readonly authors: (text: string, label: string) => readonly (readonly [string, Student])[];
    /**
     * Matches text that the platform generated. Any other text is the student's, and may contain
     * answers.
     */
    readonly boilerplate: RegExp;
  };
}

/** `identifier` is whatever the instructor chose: a name, a student number or an email address. */
export type RosterField =
  | ('name' | 'first' | 'last' | 'number' | 'login' | 'variant')
  | ('participant' | 'account' | 'identifier');

export interface RosterLayout {
  /**
   * Each list identifies the platform if all its entries are column or row headers. They are in
   * lower case, without spaces or punctuation.
   */
  readonly signatures: readonly (readonly string[])[];
  /** The columns whose meaning differs from that in a hand-written roster. */
  readonly columns: Readonly<Record<string, RosterField>>;
  /** Matches the name in a row that is not a student, if that row has no student number. */
  readonly otherRows?: RegExp;
}

/** The first platform that recognises a file applies, so folder layouts come before file names. */
export const PLATFORMS = {
  // Ada Lovelace_11_assignsubmission_file/answer1.chain. Its roster is the grading worksheet.
  moodle: {
    download: {
      path: new RegExp(
        '/(?<label>[^/]*)_(?<id>\\d{1,15})_' +
          'assignsubmission_(?:file|onlinetext)_?(?<file>[^/]*$)?',
      ),
      author: (name, participant) => ({ name, participant }),
    },
  },
  // submission_24711001/answer1.chain
  gradescope: {
    download: {
      path: /\/(?<label>submission_\d+(?=\/)|\d+\.pdf$)/,
      author: (name) => ({ name, participant: undefined, logins: [name] }),
      manifest: {
        path: /\/submission_metadata\.yml$/,
        isRequired: true,
        authors: submitters,
        boilerplate: /.+/gs,
      },
    },
    roster: { signatures: [['sid']], columns: { sid: 'number' } },
  },
  // Abgaben/Lovelace_Ada_alove_4711/answer1.chain. The number is not a student number.
  ilias: {
    download: {
      path: /\/(?:Abgaben|Submissions)\/(?<label>[^/_]+_[^/_]+_[^/]+)_\d+\//,
      author: (label) => ({
        name: label.slice(0, label.lastIndexOf('_')).replace('_', ', ').replaceAll('_', ' '),
        participant: undefined,
        logins: suffixes(label, 2),
      }),
    },
  },
  // Homework 3_alove_attempt_2026-11-01-10-15-00_answer1.chain, and a receipt for each attempt.
  blackboard: {
    download: {
      path: /\/(?<label>[^/]+)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_(?<file>[^/]*)|\.txt)$/,
      author: (label) => {
        const logins = suffixes(label, 1);
        return { name: logins[0] ?? label, participant: undefined, logins };
      },
      manifest: {
        path: /\/(?<label>[^/]+)_attempt_\d{4}(?:-\d\d){5}\.txt$/,
        authors: receiptAuthor,
        boilerplate: new RegExp(
          '^(?:(?:Name|Assignment|Date Submitted|Current \\w+|\\t(?:Original f|F)ilename):.*|' +
            '(?:Submission Field|Comments|Files):|There (?:is|are) no student .*)',
          'gm',
        ),
      },
    },
  },
  // lovelaceada_LATE_4711_90101_answer1.chain, with the IDs of the user and of the file.
  canvas: {
    download: {
      path: new RegExp(
        '/(?<label>[^/\\sA-Z]+?)(?:_LATE|_late)?_(?<id>\\d+)_' +
          '(?:\\d+_|(?=(?:text|link)\\.html$))(?<file>[^/]+)$',
      ),
      author: (name, account) => ({ name, participant: undefined, account }),
      isFlat: true,
    },
    roster: {
      signatures: [
        ['id', 'sisloginid'],
        ['id', 'pointspossible'],
      ],
      columns: { id: 'account', sisuserid: 'number', sisloginid: 'login' },
      otherRows: /^(?:|Points Possible|Student, Test|Test Student)$/,
    },
  },
  // homework-3-alove/answer1.chain is an ordinary folder that ends in a login.
  classroom: {
    roster: {
      signatures: [['identifier', 'githubusername']],
      columns: { identifier: 'identifier' },
    },
  },
} as const satisfies Readonly<Record<string, LearningPlatform>>;

/** The possible logins at the end of a label, shortest first, since a login can contain `_`. */
function suffixes(label: string, skipped: number): readonly string[] {
  const pieces = label.split('_').slice(skipped).slice(-4);
  return pieces.map((_, i) => pieces.slice(-1 - i).join('_'));
}

/** A Blackboard receipt begins with `Name: Ada Lovelace (alove)`. */
function receiptAuthor(text: string, label: string): readonly (readonly [string, Student])[] {
  const [, name, login] = /^[^:\n]+: (.+) \((\S+)\)$/m.exec(text.slice(0, 300)) ?? [];
  return name && login && label.endsWith(`_${login}`)
    ? [[label, { name, participant: undefined, logins: [login] }]]
    : [];
}

/** Reads the `:submitters:` list of each top-level key in Gradescope's YAML, and nothing else. */
function submitters(text: string): readonly (readonly [string, Student])[] {
  return text.split(/^(?=\S)/m).flatMap((entry) => {
    const [, label = ''] = /^['"]?([\w.]+)/.exec(entry) ?? [];
    const [, items = ''] = /^ {2}:submitters:\n((?: {2}[- ] .*\n?)*)/m.exec(entry) ?? [];
    return items
      .split(/^ +- /m)
      .slice(1)
      .map((item) => {
        const [name, number, email] = ['name', 'sid', 'email'].map((key) => scalarIn(item, key));
        const logins = email ? [email] : [];
        return [label, { name: name ?? email ?? label, participant: undefined, number, logins }];
      });
  });
}

function scalarIn(item: string, key: string): string | undefined {
  const value = new RegExp(`^ *:${key}: (.*)`, 'm').exec(item)?.[1]?.trim();
  return value?.replace(/^(['"])(.*)\1$/, '$2').replaceAll("''", "'") || undefined;
}

import type { Student } from './student.js';

/** How a learning platform names the files in its download, and the columns of its roster. */
export interface LearningPlatform {
  readonly download?: DownloadLayout;
  readonly roster?: RosterLayout;
}

export interface DownloadLayout {
  /**
   * Matches the path of a submitted file. The group `label` identifies the author. If present,
   * `file` is the name that the student gave the file, `time` says when it was submitted, `team`
   * names the authors who share their files, and `assignment` is the assignment's title.
   */
  readonly path: RegExp;
  /** The author according to the path alone. `id` is the group with the platform's user ID. */
  readonly author: (label: string, id: string) => Student;
  /** Converts `time` to seconds, or to anything else in the same order. */
  readonly seconds?: (time: string) => number | undefined;
  /** Matches what the platform appends to the stem of a file that is uploaded again. */
  readonly suffix?: RegExp;
  /** True if hand-named files can match `path` too, so the layout needs more evidence. */
  readonly isAmbiguous?: true;
  /** True if all files of a download are in one folder. */
  readonly isFlat?: true;
  /** Matches the paths of files that no student submitted. */
  readonly ignored?: RegExp;
  /** A file in which the platform lists who submitted what. */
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

/**
 * What a roster column holds. `number` is the student number, `participant` is Moodle's ID for the
 * student, and `account` is Canvas's. `identifier` is whatever the instructor chose: a name, a
 * student number or an email address.
 */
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
  /** Matches what the platform puts before every identifier. */
  readonly idPrefix?: RegExp;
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
  // 152001-351000 - Ada Lovelace - May 17, 2026 930 AM/answer1.chain, with a folder per upload.
  brightspace: {
    download: {
      path: new RegExp(
        '/#?(?<id>\\d+)-\\d+ - (?<label>[^/]+?) ?- (?<time>[^/-]*\\d{4}[^/-]*?)' +
          '(?:/| - (?<file>[^/]+)$)',
      ),
      author: (name, user) => ({ name, participant: undefined, user }),
      seconds: brightspaceSeconds,
      ignored: /^(?!.*\/#?\d+-\d+ - ).*\/index\.html$/,
    },
    roster: {
      signatures: [['orgdefinedid'], ['endoflineindicator']],
      columns: { orgdefinedid: 'number' },
      idPrefix: /^#/,
    },
  },
  // Submitted files/Ada Lovelace/Homework 3/Version 2/answer1.chain, for all assignments at once.
  teams: {
    download: {
      path: /\/Submitted files\/(?<label>[^/]+)\/(?<assignment>[^/]+)\/Version (?<time>\d{1,6})\//,
      author: (name) => ({ name, participant: undefined }),
      seconds: (version) => 60 * Number(version),
      ignored: /^(?!.*\/Submitted files\/).*\/Working files\//,
    },
  },
  // Abgaben/Lovelace_Ada_alove_4711/answer1.chain, or Abgaben/Team 31/Lovelace_Ada_alove_4711/….
  // The number is not a student number.
  ilias: {
    download: {
      path: new RegExp(
        '/(?:Abgaben|Submissions)/(?:(?<team>Team \\d+)/)?' +
          '(?<label>[^/_]+_[^/_]+_[^/]+)_(?<id>\\d+)/',
      ),
      author: (label) => ({
        name: label.slice(0, label.lastIndexOf('_')).replace('_', ', ').replaceAll('_', ' '),
        participant: undefined,
        logins: loginSuffixes(label, 2),
      }),
      isAmbiguous: true,
    },
  },
  // Homework 3_alove_attempt_2026-11-01-10-15-00_answer1.chain, and a receipt for each attempt.
  blackboard: {
    download: {
      path: /\/(?<label>[^/]+)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_(?<file>[^/]*)|\.txt)$/,
      author: (label) => {
        const logins = loginSuffixes(label, 1);
        return { name: logins[0] ?? label, participant: undefined, logins };
      },
      seconds: (time) => {
        const [year = 0, month = 1, ...rest] = time.split('-').map(Number);
        return Date.UTC(year, month - 1, ...rest) / 1000;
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
  // A quiz has lovelace_ada4711_question_771_90101_answer1.chain, with the question's ID too.
  canvas: {
    download: {
      path: new RegExp(
        '/(?<label>[^/\\sA-Z]+?)(?:(?:_LATE|_late)?_|(?=\\d+_question_))(?<id>\\d+)_' +
          '(?:(?:question_\\d+_)?\\d+_|(?=(?:text|link)\\.html$))(?<file>[^/]+)$',
      ),
      author: (name, account) => ({ name, participant: undefined, account }),
      suffix: /(?<=.)(?:-\d{1,3})?(?:-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})?(?=\.\w+$)/,
      isAmbiguous: true,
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

/**
 * The possible logins at the end of a label, shortest first, since a login can contain `_`.
 *
 * The first `skipped` words are not part of it: with 2, `Lovelace_Ada_a_love` gives `love` and
 * `a_love`.
 */
function loginSuffixes(label: string, skipped: number): readonly string[] {
  const words = label.split('_').slice(skipped).slice(-4);
  return words.map((_, i) => words.slice(-1 - i).join('_'));
}

/** Reads `May 17, 2026 930 AM` or `17 May 2026 2130`. Undefined for other languages. */
function brightspaceSeconds(time: string): number | undefined {
  const [, date = '', hours, minutes, half] =
    /^(.*\d{4}),? (\d\d?)[:_]?(\d\d)(?:\s([AP])M)?$/i.exec(time) ?? [];
  const midnight = Date.parse(`${date} UTC`) / 1000;
  if (hours === undefined || !MONTH.test(date) || Number.isNaN(midnight)) return undefined;
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hours);
  return midnight + 3600 * hour + 60 * Number(minutes);
}

const MONTH = /\b(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)/;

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

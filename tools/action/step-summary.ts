/**
 * Joins the students' feedback reports into at most `maxBytes` bytes of UTF-8. If they do not fit,
 * it keeps their first lines and says what is missing. Returns undefined if even that does not fit.
 *
 * A cut between two lines leaves valid Markdown, because a report's code blocks are indented and
 * not fenced, and its other text is escaped.
 */
export function stepSummary(reports: readonly string[], maxBytes: number): string | undefined {
  const texts = reports.map(withoutFigures);
  const whole = texts.join('');
  if (whole === '' || Buffer.byteLength(whole) <= maxBytes) {
    return whole;
  }

  // The note is longest if all reports are missing.
  const room = maxBytes - Buffer.byteLength(omissionNote(texts.length, texts.length));
  if (room < 0) {
    return undefined;
  }

  const shown = firstLines(whole, room);
  return shown + omissionNote(texts.length - countComplete(texts, shown.length), texts.length);
}

/** A summary cannot show the figures, and the reports draw the same executions as text. */
function withoutFigures(report: string): string {
  return report.replace(/(?<=^|\n)!\[[^\n]*\n/g, '');
}

/** Returns as many whole lines from the start of a text as fit in `maxBytes`. */
function firstLines(text: string, maxBytes: number): string {
  const start = Buffer.from(text).subarray(0, maxBytes);
  return start.subarray(0, start.lastIndexOf('\n') + 1).toString();
}

/** Counts the texts that end within the first `length` characters of their concatenation. */
function countComplete(texts: readonly string[], length: number): number {
  let end = 0;
  for (const [index, text] of texts.entries()) {
    end += text.length;
    if (end > length) {
      return index;
    }
  }
  return texts.length;
}

function omissionNote(incomplete: number, total: number): string {
  return (
    '\n**GitHub limits a step summary to 1 MiB, so the feedback stops here.** ' +
    `Reports that are cut short or left out: ${incomplete} of ${total}. ` +
    'Run `sameview grade` with `--feedback FOLDER` to read them all.\n'
  );
}

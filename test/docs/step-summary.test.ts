import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stepSummary } from '../../tools/action/step-summary.js';
import { draws } from '../law.js';

const FIGURE = '![a figure](figure.svg)\n';

const anyLine = fc.constantFrom('\n', '- α^0 ≈ α^3\n', '    p0 ──▶ 😀\n', '## Part\n', FIGURE);
const anyReport = fc.array(anyLine, { maxLength: 40, size: 'max' });

test('a step summary fits, keeps whole lines, and counts the reports that it lacks', () => {
  const property = fc.property(fc.array(anyReport), fc.nat(2000), (bodies, maxBytes) => {
    const reports = bodies.map((lines, index) => `# Student ${index}\n${lines.join('')}End\n`);
    const whole = reports.join('').replaceAll(FIGURE, '');
    const summary = stepSummary(reports, maxBytes);

    if (Buffer.byteLength(whole) <= maxBytes) {
      expect(summary).toBe(whole);
      return;
    }
    if (summary === undefined) {
      expect(maxBytes).toBeLessThan(200);
      return;
    }

    const [, shown = '', counts] = /^(|.*\n)\n\*\*GitHub.*: (\d+ of \d+)\./s.exec(summary) ?? [];
    const complete = shown.split('End\n').length - 1;
    expect(counts).toBe(`${reports.length - complete} of ${reports.length}`);
    expect(shown).toBe(whole.slice(0, shown.length));
    expect(Buffer.byteLength(summary)).toBeLessThanOrEqual(maxBytes);
    expect(Buffer.byteLength(summary)).toBeGreaterThan(maxBytes - 30);
  });
  fc.assert(property, { numRuns: draws(3200) });
});

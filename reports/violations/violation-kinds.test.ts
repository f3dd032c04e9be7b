import { describe, expect, it } from 'vitest';
import { htmlReport } from '../html/html-report.ts';
import { explanationText } from '../model/verdict/verdict-text.ts';
import { counterexampleTitle } from '../model/violation/describe-violation.ts';
import { renderAll } from '../registry.ts';
import { runWith } from '../testdata/violation-examples.ts';

describe.each([
  [
    'cycle',
    [
      'Cycle (G2-item):',
      'Operation 1 did not see the value 2 that operation 2 wrote to x, so operation 1 comes before operation 2.',
    ],
    'Cycle: operation 1 before operation 2, operation 2 before operation 1',
  ],
  [
    'elements',
    [
      '12 wrong elements of this kind:',
      '7 is missing in the result of operation 3; it comes from operation 1.',
      '9 is unexpected in the result of operation 3.',
      '10 more.',
    ],
    '3 operations of 3 processes',
  ],
  [
    'stale-read',
    [
      'Stale by 1.25 s:',
      'Operation 3 read the value that operation 1 wrote.',
      'Operation 2 had replaced it 1.25 s before the read started.',
    ],
    '3 operations of 3 processes',
  ],
  ['range', ['Allowed: 5:', 'Operation 2 read 7.'], '2 operations of 2 processes'],
] as const)('a counterexample with evidence of the kind %s', (kind, words, picture) => {
  it('is explained in the terminal and in the page, with its picture', () => {
    const run = runWith(kind);
    const text = explanationText(run);
    const [page] = htmlReport.render(run);
    const markup = page?.content ?? '';
    for (const line of words) {
      expect(text).toContain(line);
      expect(markup.replaceAll(/<\/?a\b[^>]*>/g, '')).toContain(line.replace(/:$/, ''));
    }
    expect(text).toContain(`${counterexampleTitle(run.result.counterexamples![0]!)}:`);
    expect(markup).toContain(`aria-label="${picture}`);
    expect(text).not.toContain('Longest valid order');
    expect(markup).not.toMatch(/note broken|Place in the longest|linearizable<\/dfn>/);
  });

  it('is in all reports', () => {
    const { files, notes } = renderAll(runWith(kind));
    expect(notes).toEqual([]);
    expect(files).toHaveLength(5);
  });
});

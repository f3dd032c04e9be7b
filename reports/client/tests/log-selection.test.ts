import { expect, it } from 'vitest';
import { type LogFilter, type LogRow, selectLogRows } from '../log-selection.ts';

const rows: LogRow[] = [
  { time: 1e6, nodes: ['n1'], text: 'n1 voted for n3' },
  { time: 2e6, nodes: ['n3'], text: 'n3 leads' },
  { time: 3e6, nodes: ['n1', 'n3'], text: 'n1 → n3 append' },
  { time: 5e6, nodes: [], text: 'violation' },
  { time: 8e6, nodes: ['n1'], text: 'n1 leads' },
];

function select(filter: Partial<LogFilter>, from = rows): { seconds: number[]; description: string } {
  const { shown, description } = selectLogRows(from, { range: undefined, node: '', search: '', ...filter });
  return { seconds: [...shown].map(({ time }) => time / 1e6), description };
}

it("a node's rows are its own lines, its messages and the markers, but not lines that mention it", () => {
  expect(select({ node: 'n3' })).toEqual({ seconds: [2, 3, 5], description: 'Showing 3 of 5 rows for n3.' });
  expect(select({})).toEqual({ seconds: [1, 2, 3, 5, 8], description: '' });
});

it('a range with a line is not widened', () => {
  expect(select({ range: { from: 3e6, to: 6e6 } }).seconds).toEqual([3, 5]);
});

it('a range without a matching line shows the nearest on both sides, and says so', () => {
  const range = { from: 4e6, to: 6e6 };
  expect(select({ range, search: 'Leads' })).toEqual({
    seconds: [2, 8],
    description: expect.stringMatching(/^This page has no log line matching “Leads” from 4.* nearest/),
  });
  const many = [...Array(30).keys()].map((i) => ({ time: i * 1e6, nodes: ['n1'], text: '' }));
  expect(select({ range: { from: 10.1e6, to: 10.2e6 } }, many).seconds).toEqual([
    6, 7, 8, 9, 10, 11, 12, 13, 14, 15,
  ]);
  expect(select({ range, search: 'nothing' }).description).toMatch(/^Showing 0 of 5 rows/);
});

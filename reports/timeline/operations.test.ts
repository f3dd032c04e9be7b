// The operations in a page, as its script uses them.

import { describe, expect, it } from 'vitest';
import { parseHistory } from '../../checkers/formats/read-history-file.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import { isQuick } from '../../checkers/sample-size.fixture.ts';
import { historyLines } from '../client/history-lines.ts';
import { parseSearch } from '../client/search.ts';
import { RunView } from '../html/run-view.ts';
import { operationNumber } from '../model/operations/operation-numbers.ts';
import { hostileRun } from '../testdata/hostile-run.ts';
import { syntheticOps } from '../testdata/synthetic-ops.ts';
import { runOf, staleRun } from '../testdata/synthetic-run.ts';
import { operationLabel, operationSentence } from './operation-labels.ts';
import { Operations } from './operations.ts';
import { packPage, unpackPage } from './packed-page.ts';
import { pageData } from './page-data.ts';
import { rowsBy } from './rows.ts';
import { timelinePicture } from './timeline-picture.ts';

/** As the page has them. */
function shipped(run = staleRun({ operations: 300 }), limit?: number): Operations {
  return new Operations(unpackPage(packPage(pageData(new RunView(run), limit)).buffer));
}

const byValue = (a: number, b: number): number => a - b;

describe('the operations of a page', () => {
  it.each([
    ['a run with faults', History.of(syntheticOps({ operations: 400 }))],
    ['hostile values', hostileRun().history],
  ])('give back the history of %s in order, with times in microseconds', (_, history) => {
    const { history: again } = parseHistory(historyLines(shipped(runOf(history))).join(''), 'saved');
    const rounded = [...history].map(({ time, ...op }) => ({
      ...op,
      time: op.process === 'nemesis' ? time : Math.floor(time / 1000) * 1000,
    }));
    expect([...again]).toEqual(rounded);
  });

  it('are counted from 1, as in all reports, and limited to those around the violation', () => {
    const run = staleRun({ operations: 2_000 });
    const found = run.result.counterexamples![0]!;
    for (const operations of [shipped(run), shipped(run, 300)]) {
      const { before, leftOut, violations } = operations.data;
      expect(operations.length + leftOut).toBe(2_003);
      expect(violations[0]?.operations.map((op) => operations.number(op)).sort(byValue)).toEqual(
        found.operations.map(({ id }) => operationNumber(run.history, id)).sort(byValue),
      );
      expect(
        [before, before + 1, before + operations.length + 1].map((n) => operations.withNumber(n)),
      ).toEqual([undefined, 0, undefined]);
    }
  });
});

describe('the picture of the timeline', () => {
  function reads(count: number, outcome: (i: number) => 'ok' | 'info'): string {
    const ops = Array.from({ length: count }, (_, i): NewOp[] => {
      const read = { f: 'read', process: outcome(i) === 'info' ? 101 : 1 };
      return [
        { ...read, type: 'invoke', time: 10_000 * i },
        { ...read, type: outcome(i), time: 10_000 * i + 5_000 },
      ];
    });
    const operations = shipped(runOf(History.of(ops.flat()), { plan: { faults: [], concurrency: 100 } }));
    const rows = rowsBy('thread', operations);
    return timelinePicture(operations, { from: 0, to: operations.data.end, rows }).markup;
  }

  it.skipIf(isQuick)('shows one unknown among ten thousand ok operations', () => {
    expect(reads(10_000, () => 'ok')).not.toContain('class="f-infoMark"');
    expect(reads(10_000, (i) => (i === 5_000 ? 'info' : 'ok'))).toContain('class="f-infoMark"');
  });

  it('has a shape and a description for each of a few operations', () => {
    const markup = reads(20, (i) => (i === 5 ? 'info' : 'ok'));
    expect(markup.match(/<title>Operation/g)).toHaveLength(20);
    expect(markup.match(/class="f-infoTint s-info"/g)).toHaveLength(1);
  });
});

describe('rows', () => {
  it('have separate lanes for overlapping operations', () => {
    const operations = shipped(runOf(History.of(syntheticOps({ operations: 2_000, keys: 3 }))));
    const { row, lane } = rowsBy('key', operations);
    const last = new Map<string, number>();
    for (let op = 0; op < operations.length; op++) {
      if (lane[op] === 7 || !operations.isCompleted(op)) continue;
      const place = `${row[op]} ${lane[op]}`;
      expect(operations.begin[op]!).toBeGreaterThanOrEqual(last.get(place) ?? 0);
      last.set(place, operations.end[op]!);
    }
  });

  it('with operations of the violation are first', () => {
    expect(rowsBy('key', shipped()).names[0]).toBe('k17');
    const threads = rowsBy('thread', shipped()).names;
    expect(threads.slice(0, 4)).toEqual(['process 10', 'process 11', 'process 12', 'process 0']);
  });

  it('of threads include all their processes, or are processes if the number of threads is unknown', () => {
    const ops: NewOp[] = [3, 103].flatMap((process, i) => [
      { f: 'read', process, type: 'invoke' as const, time: 10 * i },
      { f: 'read', process, type: 'info' as const, time: 10 * i + 5 },
    ]);
    const names = (concurrency: number): readonly string[] =>
      rowsBy('thread', shipped(runOf(History.of(ops), { plan: { concurrency } }))).names;
    expect(names(100)).toEqual(['process 3']);
    expect(names(0)).toEqual(['process 3', 'process 103']);
  });

  it('are shared by processes that follow each other, if a file has more of them than fit', () => {
    // Three clients, whose calls overlap and all have an unknown outcome.
    const ops = [...Array(90).keys()]
      .flatMap((process): NewOp[] => [
        { f: 'read', process, type: 'invoke', time: 10 * process },
        { f: 'read', process, type: 'info', time: 10 * process + 25 },
      ])
      .sort((a, b) => a.time - b.time);
    const { row, lanes } = rowsBy('thread', shipped(runOf(History.of(ops), { plan: { concurrency: 0 } })));
    expect([...row]).toEqual([...Array(90).keys()].map((process) => process % 3));
    expect(lanes).toBe(1);
  });
});

describe('the search', () => {
  const ops: NewOp[] = [
    { time: 0, process: 0, type: 'invoke', f: 'write', key: 'a', value: 12, node: 'n1' },
    { time: 1, process: 1, type: 'invoke', f: 'read', key: 'b', node: 'n2' },
    { time: 2_000_000, process: 0, type: 'ok', f: 'write', key: 'a', value: 12, node: 'n1' },
    { time: 900_000_000, process: 1, type: 'info', f: 'read', key: 'b', node: 'n2' },
    { time: 900_000_001, process: 0, type: 'invoke', f: 'read', key: 'ab', node: 'n1' },
    { time: 900_000_002, process: 0, type: 'ok', f: 'read', key: 'ab', value: 'twelve', node: 'n1' },
  ];
  const operations = shipped(runOf(History.of(ops), { plan: { faults: [] } }));
  const found = (text: string): number[] => [0, 1, 2].filter(parseSearch(text, operations).holds);

  it.each([
    ['', [0, 1, 2]],
    ['key:a', [0]],
    ['a', [0, 1, 2]],
    ['f:read !node:n2', [2]],
    ['outcome:unknown', [1]],
    ['value:12', [0]],
    ['twel', [2]],
    ['process:0 f:read', [2]],
    ['slower:100', [1]],
    ['op:3', [2]],
    ['key:nothing', []],
  ])('%j finds %j', (text, expected) => {
    expect(found(text)).toEqual(expected);
    expect(parseSearch(text, operations).problems).toEqual([]);
  });

  it.each(['colour:red', 'outcome:good', 'process:one', 'slower:'])('reports the problem of %j', (text) => {
    expect(parseSearch(text, operations).problems).toHaveLength(1);
    expect(found(text)).toHaveLength(3);
  });

  it('has labels for its results', () => {
    expect([0, 1, 2].map((op) => operationLabel(operations, op))).toEqual([
      'write 12 → ok',
      'read → unknown',
      'read → "twelve"',
    ]);
    expect(operationSentence(operations, 0)).toBe(
      'Operation 1, process 0, on n1, key a: write 12 → ok; started at 0.000000 s, took 2 ms',
    );
  });
});

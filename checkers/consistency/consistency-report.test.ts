import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import type { ConsistencyReport } from '../consistency-report.ts';
import type { Counterexample } from '../counterexample.ts';
import { History, HistoryBuilder, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import { consistencyReport, type ReportInput } from './consistency-report.ts';
import { keepsLevel } from './keeps-level.ts';
import { withConsistency } from './with-consistency.ts';

/** Operations one after the other, 10 ms apart: `n1 write 1`, `n2 read 1`. The word after the node may name the process. */
function history(lines: readonly string[], key = 'x'): History {
  const ops = lines.flatMap((line, i): NewOp[] => {
    const [node = '', f = '', text] = line.split(' ');
    const value = text === undefined ? {} : { value: JSON.parse(text) as Json };
    const call = { process: Number(node.slice(1)), node, f, key, time: i * 1e7 };
    return [
      { ...call, type: 'invoke', ...(f === 'read' ? {} : value) },
      { ...call, type: 'ok', time: i * 1e7 + 1e6, ...value },
    ];
  });
  return History.of(ops);
}

function report(lines: readonly string[], input: Partial<ReportInput> = {}): ConsistencyReport {
  const found = consistencyReport(history(lines), { model: 'cas-register', ...input }, budget({}));
  if (found === undefined) throw new Error('no report');
  return found;
}

describe('what a history that is not linearizable still keeps', () => {
  it.each([
    [
      ['n1 write 1', 'n2 read 1', 'n1 write 2', 'n3 read 2', 'n2 read 1', 'n3 read 2'],
      'Not linearizable: the results differ from those of a single copy of the data. Still holds: sequential consistency. Reads were up to 19 ms (1 version) old, on n2.',
    ],
    [
      ['n1 write 1', 'n1 write 2', 'n2 read 2', 'n2 read 1', 'n1 read 2'],
      'Not linearizable: the results differ from those of a single copy of the data. Still holds: read your writes. Not checked: monotonic writes, writes follow reads. Reads were up to 19 ms (1 version) old, on n2.',
    ],
    [
      ['n1 write 1', 'n1 write 2', 'n1 read 1', 'n2 read 2'],
      'Not linearizable: the results differ from those of a single copy of the data. Still holds: monotonic reads, monotonic writes, writes follow reads. Reads were up to 9 ms (1 version) old, on n1.',
    ],
    [
      ['n1 write 1', 'n2 read 7'],
      'Not linearizable: the results differ from those of a single copy of the data. No weaker guarantee holds either.',
    ],
    [
      ['n1 write 1', 'n2 write 1', 'n1 read'],
      'Not linearizable: the results differ from those of a single copy of the data. Weaker guarantees could not be checked, because 1 was written more than once to x.',
    ],
  ])('%j', (lines, summary) => {
    expect(report(lines).summary).toBe(summary);
  });

  it('claims nothing about a partial history, except for what is broken', () => {
    const lines = ['n1 write 1', 'n1 write 2', 'n2 read 2', 'n2 read 1', 'n1 read 2'];
    const { guarantees } = report(lines, { isPartial: true });
    expect(guarantees?.['read-your-writes']).toEqual({
      verdict: 'unknown',
      reason: 'the history is partial',
    });
    expect(guarantees?.['monotonic-reads']).toEqual({ verdict: 'broken' });
  });

  it('does not take a lost write for a stale read', () => {
    expect(report(['n1 write 1', 'n1 write 2', 'n2 read 1', 'n1 read 1']).staleReads).toBeUndefined();
  });

  it.each([
    ['lost-write', 'Acknowledged data was missing.'],
    ['stale-read', 'Still holds: sequential consistency.'],
  ])('after a %s, says "%s"', async (shape, sentence) => {
    const recorded = history(['n1 write 1', 'n1 write 2', 'n2 read 1', 'n3 read 1']);
    const part = {
      validity: 'invalid',
      summary: '',
      counterexamples: [
        {
          shape,
          culprit: 4,
          operations: recorded.operations().slice(1, 3),
        } as Partial<Counterexample> as Counterexample,
      ],
    } as const;
    const result = { ...part, parts: { linearizable: part } };
    const { consistency } = await withConsistency(result, recorded, { model: 'cas-register' }, budget({}));
    expect(consistency?.summary.match(/Acknowledged.*?\.|Still holds.*?\./g)).toEqual([sentence]);
    expect(consistency?.guarantees?.sequential.verdict).toBe('holds');
  });

  it('names objects on which the nodes never agreed again', () => {
    const lines = [
      'n1 write 1',
      'n2 write 2',
      ...Array.from({ length: 120 }, (_, i) => `n${1 + (i % 2)} read ${1 + (i % 2)}`),
    ];
    const { summary, convergence } = report(lines);
    expect(summary).toContain('Nodes still disagreed at the end on x.');
    expect(convergence).toEqual({ judged: 1, apart: [{ key: 'x', reads: [240, 242] }] });
  });

  it('follows elements of sets', () => {
    const lines = ['n1 add 1', 'n1 add 2', 'n2 read [1,2]', 'n3 read []', 'n2 read [2,1]', 'n3 read [2]'];
    const { summary, staleReads } = report(lines, { model: 'set' });
    expect(summary).toContain('Still holds: monotonic reads, read your writes, writes follow reads.');
    expect(staleReads?.byNode).toEqual([
      expect.objectContaining({ node: 'n3', count: 1, versions: { p50: 2, p95: 2, max: 2 } }),
    ]);
  });

  it('names nodes that were isolated, and the fault', () => {
    const nemesis = (f: string, time: number, evidence: Json): NewOp[] => [
      { process: 'nemesis', type: 'info', f, time },
      { process: 'nemesis', type: 'info', f, time, value: { status: 'applied', evidence } },
    ];
    const grudge = { n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] };
    const ops = [
      ...history(['n1 write 1', 'n3 read 1', 'n1 write 2', 'n2 read 2', 'n3 read 1', 'n2 read 2']),
    ];
    const all = [...nemesis('start', 0, { grudge }), ...ops, ...nemesis('stop', 1e9, {})];
    const faults = [{ name: 'partition', from: ['start'], to: ['stop'], colour: '' }];
    const found = consistencyReport(History.of(all), { model: 'register', faults }, budget({}));
    expect(found?.summary).toContain('(1 version) old, on isolated nodes.');
    expect(found?.staleReads?.byFault.map(({ fault }) => fault)).toEqual(['partition']);
  });
});

describe('a required guarantee', () => {
  const lines = ['n1 write 1', 'n1 write 2', 'n2 read 2', 'n2 read 1', 'n1 read 2'];

  it('passes if it holds', async () => {
    const result = await keepsLevel('register', 'read-your-writes').check(history(lines), budget({}));
    expect(result).toMatchObject({
      validity: 'valid',
      summary: 'read your writes holds: 5 operations checked',
    });
  });

  it('is explained by few operations if it is broken', async () => {
    const result = await keepsLevel('register', 'monotonic-reads').check(history(lines), budget({}));
    expect(result.validity).toBe('invalid');
    expect(result.summary).toBe(
      'no monotonic reads on key x: process 1 wrote 1, process 1 wrote 2, process 2 read 2, process 2 read 1',
    );
    expect(result.counterexamples?.[0]?.evidence).toMatchObject({ kind: 'cycle' });
  });
});

it('says that it left out the weaker guarantees of a long history', () => {
  const builder = new HistoryBuilder();
  for (let i = 0; i <= 250_000; i++)
    for (const type of ['invoke', 'ok'] as const) builder.append({ process: 0, type, f: 'read', time: i });
  const long = builder.build();
  const found = consistencyReport(long, { model: 'register' }, budget({}));
  expect(found?.summary).toContain(
    'Weaker guarantees could not be checked, because the history has more than 250,000 operations',
  );
  expect(found?.guarantees?.['read-after-write']?.verdict).toBe('unknown');
  const lost = consistencyReport(
    long,
    { model: 'register', loss: 'acknowledged', isLasting: true },
    budget({}),
  );
  expect(lost?.summary).toContain('Acknowledged data was lost.');
});

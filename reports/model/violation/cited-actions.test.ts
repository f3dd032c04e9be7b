import { expect, it } from 'vitest';
import type { Failure } from '../../../checkers/actions/steps.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { parseSearch } from '../../client/search.ts';
import { assertionParts } from '../../files/handover.ts';
import { markdownReport } from '../../files/markdown.ts';
import { RunView } from '../../html/run-view.ts';
import { propertiesSection } from '../../html/sections/properties-section.ts';
import { ms } from '../../testdata/synthetic-ops.ts';
import { runOf } from '../../testdata/synthetic-run.ts';
import { citedActionLines } from './cited-actions.ts';

function call(f: string, id: number, from: number, to: number, type: 'ok' | 'info' = 'ok'): NewOp[] {
  const common = { process: id, node: 'n1', f };
  return [
    { ...common, type: 'invoke', value: { id, seed: 14_390 + id }, time: from * ms },
    { ...common, type, value: {}, time: to * ms },
  ];
}

function fault(f: string, time: number): NewOp[] {
  const common = { process: 'nemesis', f, time: time * ms } as const;
  const evidence = { targets: ['n1'] };
  return [
    { ...common, type: 'invoke', value: ['n1'] },
    { ...common, type: 'info', value: { status: 'applied', evidence } },
  ];
}

function runWith(failure: Partial<Failure>, moreCalls: NewOp[][] = []): TestRun {
  const ops = [
    ...moreCalls,
    call('order', 9, 100, 200),
    call('order', 43, 500, 600),
    call('order', 45, 900, 1_100, 'info'),
    fault('kill', 1_000),
    fault('start', 2_000),
    call('order', 47, 2_900, 3_000),
    call('ships', 48, 4_000, 4_100),
  ];
  const history = History.of(ops.flat().sort((a, b) => (a.time ?? 0) - (b.time ?? 0)));
  const counts = { passed: 0, failed: 0, incomplete: 0 };
  const details = [
    { name: 'order', kind: 'action', status: 'met', ...counts },
    {
      name: 'ships',
      kind: 'always',
      status: 'violated',
      ...counts,
      failure: { summary: '', ...failure, index: history.length - 1 },
    },
  ];
  return runOf(history, {
    plan: { checker: { checker: 'actions', steps: [] } },
    result: {
      validity: 'invalid',
      summary: '',
      parts: { actions: { validity: 'invalid', summary: '', details } },
    },
  });
}

const linesOf = (failure: Partial<Failure>) => citedActionLines(runWith(failure), 'property: ships').slice(1);

it('says how each action in a failed assertion relates to the faults', () => {
  expect(linesOf({ expected: '[]', actual: '[\n  43, 45,\n  47\n]' })).toEqual([
    '  order 43 succeeded 400 ms before n1 was killed',
    '  order 45 was in progress when the fault "kill n1" began, and ended with an unknown outcome',
    '  order 47 succeeded 2 s after the fault "kill n1" began',
  ]);
});

it.each<[Partial<Failure>, number[]]>([
  [{ expected: '[ 9, 43 ]', actual: '[ 9 ]' }, [43]],
  [{ expected: '[ 9, 43 ]', actual: '[ 9, 9, 43 ]' }, [9]],
  [{ expected: '[]', actual: "[ { orderId: 43, total: 9 }, 'job-47' ]" }, [43, 47]],
  [{ summary: 'order 45 was lost after 9 tries' }, [45]],
  [{ expected: '43', actual: '45' }, []],
  [{ expected: '[ 9, 43 ]', actual: '[ 9, 45 ]' }, []],
  [{ expected: '[ { id: 43 } ]', actual: '[ { id: 45 } ]' }, [43, 45]],
  [{ expected: '[ { booked: 43 } ]', actual: '[ { booked: 45 } ]' }, []],
  [{ expected: '[]', actual: '[ 43, 100 ]' }, []],
  [{ expected: '[]', actual: '[ 48 ]' }, []],
])('%j cites %j', (failure, ids) => {
  expect(linesOf(failure).map((line) => Number(/\d+/.exec(line)))).toEqual(ids);
});

it('the report links an ID to its operation, which a search for the ID finds too', () => {
  const view = new RunView(runWith({ expected: '[]', actual: '[ 43 ]' }));
  expect(propertiesSection(view)?.markup).toMatch(
    /\[ <a href="#op=2" title="order 43 succeeded[^>]*>43<\/a> \]/,
  );
  const { operations } = view;
  expect(operations.between(0, Infinity, parseSearch('f:order 43', operations).holds)).toEqual([1]);
});

it('summary.md has the failed assertion and its actions', () => {
  const run = runWith({
    location: 'shop.mjs:4',
    source: 'assert(isShipped)',
    expected: '[]',
    actual: '[\n  43\n]',
  });
  const [summary] = markdownReport.render({ ...run, verdict: { ...run.verdict, conclusion: 'violation' } });
  expect(summary?.content).toContain('- At shop.mjs:4: assert(isShipped)');
  expect(summary?.content).toContain('- 0.500 s: order 43 succeeded 400 ms before n1 was killed');
});

it('summary.md says how many of the actions it leaves out', () => {
  const ids = Array.from({ length: 18 }, (_, i) => 100 + i);
  const calls = ids.map((id) => call('order', id, 3_000 + id, 3_200 + id));
  const [, cited] = assertionParts(runWith({ expected: '[]', actual: `[${ids.join(', ')}]` }, calls));
  expect(cited).toHaveProperty('lines.15', '3 more actions not shown.');
});

import { assert, expect, it } from 'vitest';
import { scriptedRun } from '../../testdata/scripted-run.ts';
import { second } from '../../testdata/synthetic-ops.ts';
import { counterexampleLogs, linesAround, withoutRepeats } from './nearest-lines.ts';

function logOf(node: string, lines: Record<number, string>) {
  const timed = Object.entries(lines).map(([at, text]) => ({ time: Number(at) * second, text }));
  return { node, file: `nodes/${node}/log.txt`, lines: timed, leftOut: 0 };
}

it('shows a rare line from before a retry loop', () => {
  const lines = ['retry 1', 'giving up on 7', 'retry 2, 3', 'retry 4'].map((text) => ({ text }));
  expect(withoutRepeats(lines)).toEqual([
    { text: 'giving up on 7' },
    { text: 'retry 4 (similar lines omitted)' },
  ]);
});

it('takes earlier lines of any age, and later ones only from the next second', () => {
  const logs = [
    logOf('n1', { 1: 'old', 100: 'now', 101: 'next', 102: 'late' }),
    logOf('n2', { 100: 'other' }),
  ];
  expect(linesAround(logs, 'n1', 100 * second).map(({ text }) => text)).toEqual(['old', 'now', 'next']);
});

it('merges similar lines only if they do not fit', () => {
  const textsOf = (count: number): string[] => {
    const terms = Object.fromEntries(Array.from({ length: count }, (_, i) => [i, `term ${i}`]));
    return linesAround([logOf('n1', terms)], 'n1', 100 * second).map(({ text }) => text);
  };
  expect(textsOf(2)).toEqual(['term 0', 'term 1']);
  expect(textsOf(7)).toEqual(['term 6 (similar lines omitted)']);
});

it('leads with the node that gave the wrong answer, and leaves out nodes that had no part', async () => {
  const run = await scriptedRun(['n1 write x 1', 'n1 write x 2', 'n3 read x 1']);
  const logs = ['n1', 'n2', 'n3'].map((node) => logOf(node, { 1: `this is ${node}` }));
  const [found] = run.result.counterexamples ?? [];
  assert(found);
  const shown = counterexampleLogs({ ...run, watched: { leaders: [], logs } }, found);
  expect(shown.map(({ lines }) => lines)).toEqual([['[1.000 s] this is n3'], ['[1.000 s] this is n1']]);
});

it('shows a lost write both where it was acknowledged and where it was missed', async () => {
  const quiet = Array.from({ length: 20 }, () => 'n3 read y');
  const run = await scriptedRun(['n1 write x 1', 'n2 write x 2', ...quiet, 'n1 write z 1', 'n1 cas x [1,3]']);
  const chatter = Object.fromEntries('abcdefgh'.split('').map((text, i) => [10 + i, text]));
  const logs = [logOf('n1', { 22: 'recovered no keys' }), logOf('n2', { 1: 'skipped the sync', ...chatter })];
  const [found] = run.result.counterexamples ?? [];
  assert(found);
  const shown = counterexampleLogs({ ...run, watched: { leaders: [], logs } }, found);
  expect(shown.slice(0, 2).map(({ lines }) => lines)).toEqual([
    ['[1.000 s] skipped the sync'],
    ['[22.000 s] recovered no keys'],
  ]);
});

import { expect, it } from 'vitest';
import type { Step } from '../../../harness/run-directory/explanation.ts';
import { evidenceParagraphs, functionText, ownFrames } from './evidence-lines.ts';

it.each([
  ['failure', 'store_abort serverPanic raft_assert_failed serverAssertWithInfo apply main', 'apply main'],
  ['failure', 'raft.(*Logger).Panicf raft.(*log).commitTo', 'raft.(*log).commitTo'],
  ['failure', 'abortTransaction assertLeader main', 'abortTransaction assertLeader main'],
  ['failure', 'a b c d fixed f g', 'a b c d fixed f'],
  ['failure', 'die', 'die'],
  ['disk', 'txn_abort main', 'txn_abort main'],
] as const)('a %s step with the stack "%s" shows "%s"', (kind, names, shown) => {
  const stack = names.split(' ').map((name) => ({ function: name, isOwn: true as const }));
  const { frames } = ownFrames({ kind, code: { stack, returned: [], elsewhere: [] } });
  expect(frames.map((frame) => frame.function).join(' ')).toBe(shown);
});

it.each([
  ['go.etcd.io/etcd/embed.addCORSHeader', 'embed.addCORSHeader'],
  ['go.etcd.io/raft/v3.(*raft).Step', 'raft.(*raft).Step'],
  ['example.com/kv/v2/wal.Sync', 'wal.Sync'],
  ['main.serve', 'main.serve'],
])('%s keeps the name of its package', (name, shown) => {
  expect(functionText({ function: name })).toBe(shown);
});

it('shows only the frames of a reply that another operation does not have', () => {
  const frames = (names: string) =>
    names.split(' ').map((name) => ({ function: name, isOwn: true as const }));
  const reply = (time: number, stack: string, returned: string): Step => ({
    time,
    kind: 'message',
    from: 'n1',
    text: '',
    code: { stack: frames(stack), returned: frames(returned), elsewhere: [] },
  });
  const [write, read] = [
    reply(1, 'send put serve', 'cors propose'),
    reply(2, 'send get serve', 'cors cache'),
  ];
  const linesWith = (...steps: Step[]) => {
    const diagrams = steps.map((step) => ({ title: '', notes: [], steps: [step] }));
    return evidenceParagraphs({ highlights: [{ text: 'n1 answered', step: read }], diagrams, gaps: [] })[0]
      ?.items;
  };
  expect(linesWith(write, read)).toEqual(['  in get', '  after running cache']);
  expect(linesWith(read)).toHaveLength(5);
});

it('prints one possible cause, and every fact', () => {
  const step: Step = { time: 1, kind: 'disk', from: 'n1', text: '' };
  const guesses = ['first', 'second'].map((text) => ({ text, step, isGuess: true as const }));
  const highlights = [...guesses, { text: 'A fact', step }];
  expect(evidenceParagraphs({ highlights, diagrams: [], gaps: [] }).map(({ text }) => text)).toEqual([
    'Possible cause (a guess): first.',
    'A fact.',
  ]);
});

it('leaves out a reply whose code is unknown', () => {
  const step: Step = { time: 1, kind: 'message', from: 'n1', text: '' };
  const highlights = [{ text: 'n1 answered operation 2', step }];
  expect(evidenceParagraphs({ highlights, diagrams: [], gaps: [] })).toEqual([]);
});

it('shows logs only if there is no possible cause', () => {
  const logs = [{ title: "n3's log", lines: ['voting'] }];
  const textsWith = (guess?: string) =>
    evidenceParagraphs({ highlights: [], diagrams: [], gaps: [], logs }, guess).map(({ text }) => text);
  expect(textsWith('n2 was cut off.')).toEqual(['Possible cause (a guess): n2 was cut off.']);
  expect(textsWith()).toEqual(["n3's log:"]);
});

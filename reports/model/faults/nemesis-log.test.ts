import { expect, it } from 'vitest';
import { kill, type Step, scriptedRun, start } from '../../testdata/scripted-run.ts';
import { nemesisLog } from './nemesis-log.ts';

const grudge = { n2: ['n1'], n3: ['n1'] };

it.each<[string[], Step[]]>([
  [
    ['Kill n1, then restart n1 at 1.00 s.'],
    [
      kill('n1'),
      start('n1'),
      { f: 'resume', status: 'skipped', evidence: { nothingLeft: true } },
      { f: 'await-recovery', evidence: { keepsCrashing: false } },
    ],
  ],
  [
    [
      'Cut the links from n1 to n2 and n3, then switch to the next partition at 1.00 s.',
      'Cut the links from n1 to n2 and n3 (the fault had no effect: they were idle).',
    ],
    [
      { f: 'start-partition', evidence: { grudge } },
      { f: 'start-partition', evidence: { grudge, replaces: true, unused: 'they were idle' } },
    ],
  ],
  [
    ['Try to pause n2 (it is dead).', 'Try to heal the fault "kill" (no such file).'],
    [
      { f: 'pause', status: 'skipped', reason: 'it is dead', evidence: { targets: ['n2'] } },
      { f: 'start', status: 'failed', reason: 'no such file' },
    ],
  ],
  [
    ['Inject the fault "flood", then end the fault "flood" at 1.00 s.', 'Call "rotate" (n3).'],
    [
      { f: 'start-flood', evidence: { roundTripMs: 3 } },
      { f: 'stop-flood' },
      { f: 'rotate', evidence: { targets: ['n3'] } },
    ],
  ],
])('has one sentence for each fault: %j', async (sentences, steps) => {
  expect(nemesisLog(await scriptedRun(steps)).map(({ sentence }) => sentence)).toEqual(sentences);
});

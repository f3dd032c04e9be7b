// Provokes dqlite's documented stale read in the simulator. Random faults can take many minutes to hit its window.

import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { isInstalled, workplace } from './compiled-tool.fixture.ts';

const isNightly = process.env['FAULTLINE_LONG'] === '1';
const canRun = isSupported(process) && isInstalled('dqlite-demo');
if (isNightly && !canRun) process.stderr.write('skipped: dqlite needs Linux and go-dqlite\n');

/** The first leader is paused while the others elect a new one, and is still isolated when it resumes. */
const faultCalls = [
  [2_000, 'start-partition', [['n1'], ['n2', 'n3']]],
  [2_000, 'pause', ['n1']],
  [16_000, 'resume'],
  [19_000, 'stop-partition'],
];

/** The client thread that writes at n1. An uncommitted write would block the reads there. */
const writerAtLeader = 3;

it.runIf(isNightly && canRun)(
  'a deposed dqlite leader serves a stale read',
  { timeout: 600_000 },
  async () => {
    await using place = await workplace();
    const { exitCode, stdout, stderr } = await place.start(
      ...'test register --system dqlite --env sim --nodes 3 --seed 1 --nemesis partition,pause'.split(' '),
      ...'--time-limit 20s --op-timeout 1s --rate 20 --ops-per-key 1000 --fail-fast'.split(' '),
      '--stop-clients',
      `${writerAtLeader}@0s`,
      '--fault-calls',
      JSON.stringify(faultCalls),
    );
    expect(stdout, stderr).toMatch(/^INVALID: stale read on key \S+: n1 /);
    expect(exitCode).toBe(exitCodes.violation);
  },
);

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { campaignOf, invalidTrial, validTrial } from '../fuzz/campaign.fixture.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import { writeGate } from './gate-directory.ts';
import { seriesResult } from './gate-results.ts';

it.each([
  ['local', invalidTrial(1, 'lost-write'), 'fuzz/runs/seed-1'],
  ['sim', invalidTrial(1, 'lost-write'), 'a/run'],
  ['local', validTrial(1), 'a/run'],
])(
  'a gate with an invalid %s test stands for a run that replays, if it has one',
  async (environment, trial, expected) => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-gate-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const test = [testCase('a', { environment }), attempt('violation', { folder: 'a/run' })] as const;
    writeGate(directory, gateOf([test], { fuzz: {}, campaign: campaignOf([trial]) }));
    expect(relative(directory, (await seriesResult(directory)).run ?? '')).toBe(expected);
  },
);

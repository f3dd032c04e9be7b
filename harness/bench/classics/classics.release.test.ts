// Each classic scenario on the built-in register, with one seed. `npm run bench:classics` has more seeds and more stores.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { classicScenarios } from '../../../workloads/classic-scenarios.ts';
import { runClassic } from './run-classic.ts';
import { buggySubjects } from './subjects.ts';

const seed = 1;
let out = '';

beforeAll(async () => {
  out = await mkdtemp(join(tmpdir(), 'faultline-classics-'));
  return () => rm(out, { recursive: true, force: true });
});

describe.each(classicScenarios)('$name', ({ name }) => {
  it('convicts the mutant with its bug', async () => {
    const subject = buggySubjects.find(({ scenario, mutant }) => scenario === name && mutant !== undefined);
    expect.assert(subject !== undefined);
    const { signatures, isFinished } = await runClassic(name, subject, { seed, out });
    expect(subject.symptoms).toContain(signatures[0]);
    expect(isFinished).toBe(true);
  });

  it('passes the register', async () => {
    const { conclusion } = await runClassic(name, { name: 'register', system: 'register' }, { seed, out });
    expect(conclusion).toBe('valid');
  });
});

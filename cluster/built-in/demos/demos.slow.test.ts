import { describe, expect, it } from 'vitest';
import type { Demo, Scene } from './demo.ts';
import { figure8 } from './figure-8.ts';
import { flp } from './flp.ts';
import { leaseAndClock } from './lease-and-clock.ts';
import { lostSync } from './lost-sync.ts';
import { lostVote } from './lost-vote.ts';
import { demos } from './registry.ts';
import { splitBrain } from './split-brain.ts';
import { staleRead } from './stale-read.ts';

async function played(demo: Demo): Promise<readonly Scene[]> {
  const scenes = await demo.scenes();
  for (const { title, isAsExpected, outcome, trace } of scenes) {
    expect(isAsExpected, `${title}: ${outcome}\n${trace.join('\n')}`).toBe(true);
  }
  return scenes;
}

const outcomes = async (demo: Demo): Promise<readonly string[]> =>
  (await played(demo)).map(({ outcome }) => outcome);

describe('a demo', () => {
  it('of a partition: both sides acknowledge writes only if half of the nodes is enough', async () => {
    const [proper, mutant] = await outcomes(splitBrain);
    expect(proper).toContain('Only the side with a majority');
    expect(mutant).toContain('Both sides acknowledged');
  });

  it('of a deposed leader: it gives no answer, or a stale one', async () => {
    const [proper, mutant] = await outcomes(staleRead);
    expect(proper).toContain('did not answer');
    expect(mutant).toContain('and returned 1');
  });

  it('of a power loss: acknowledged writes survive if they were synced', async () => {
    const [proper, mutant] = await outcomes(lostSync);
    expect(proper).toContain('still there');
    expect(mutant).toContain('is lost');
  });

  it('of a forgotten vote: a term has two leaders', async () => {
    const [proper, mutant] = await outcomes(lostVote);
    expect(proper).toContain('remembered');
    expect(mutant).toMatch(/^Term 1 has two leaders/);
  });

  it('of Figure 8: an entry committed by counting is overwritten', async () => {
    const [proper, mutant] = await outcomes(figure8);
    expect(proper).toContain('is not elected');
    expect(mutant).toContain('was overwritten');
  });

  it('of a lease: a wrong clock causes a stale read', async () => {
    const [proper, mutant] = await outcomes(leaseAndClock);
    expect(proper).toContain('no effect on reads');
    expect(mutant).toContain('Stale read');
  });

  it('of late messages: no leader with any timeout until delays are bounded, and never two', async () => {
    const [patient, morePatient, bounded, late] = await outcomes(flp);
    expect(patient).toMatch(/0 leaders, \d\d+ vote requests .* No Raft rule was broken/);
    expect(morePatient).toMatch(/0 leaders, \d\d+ vote requests .* No Raft rule was broken/);
    expect(bounded).toMatch(/^n\d is the leader after \d{3} ms, and/);
    expect(late).toMatch(/is the leader after \d{4} ms, \d+ ms after delays were bounded/);
  });

  it('has the same result each time', async () => {
    expect(await lostVote.scenes()).toEqual(await lostVote.scenes());
  });

  it('has a unique name', () => {
    expect(new Set(demos.map(({ name }) => name)).size).toBe(demos.length);
  });
});

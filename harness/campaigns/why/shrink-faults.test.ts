import { expect, it } from 'vitest';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { neededFaults, shrinkFaults } from './shrink-faults.ts';

const recording: FaultRecording = {
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'],
  faults: ['kill'],
  seed: 1,
  lengthMs: 31_000,
  calls: [1, 2, 3, 4, 5, 6].flatMap((n) => [
    { atMs: n * 5000 - 4000, tookMs: 0, f: 'kill', value: [`n${n}`] },
    { atMs: n * 5000, tookMs: 0, f: 'start', value: [`n${n}`] },
  ]),
};

async function shrunk(
  isShown: (killed: readonly unknown[], heldMs: number) => boolean,
  violation = { fromMs: 27_000, toMs: 30_500 },
) {
  let tries = 0;
  const found = await shrinkFaults(recording, violation, async ({ calls }) => {
    tries++;
    const killed = calls.flatMap(({ f, value }) => (f === 'kill' ? [value] : [])).flat();
    return isShown(killed, (calls[1]?.atMs ?? 0) - (calls[0]?.atMs ?? 0));
  });
  const held = found && (found.calls[1]?.atMs ?? 0) - (found.calls[0]?.atMs ?? 0);
  return {
    killed: found?.calls.flatMap(({ f, value }) => (f === 'kill' ? [value] : [])).flat(),
    held,
    tries,
  };
}

it('finds the active fault in a few tries, and shortens it', async () => {
  expect(await shrunk((killed, held) => killed.includes('n6') && held >= 1500)).toEqual({
    killed: ['n6'],
    held: 2000,
    tries: 3,
  });
  // The fault on n4 began later, and overlapped less of the violation.
  expect(await shrunk((killed) => killed.includes('n3'), { fromMs: 12_000, toMs: 16_500 })).toMatchObject({
    killed: ['n3'],
    tries: 3,
  });
});

it('keeps the times of the needed faults in its first step, and tries no schedule twice', async () => {
  const tried: string[] = [];
  const needed = await neededFaults(recording, async ({ calls }) => {
    tried.push(JSON.stringify(calls));
    return JSON.stringify(calls).includes('n4');
  });
  expect(needed?.calls).toEqual(recording.calls.slice(6, 8));
  expect(tried[0]).toBe(JSON.stringify(recording.calls));
  expect(new Set(tried).size).toBe(tried.length);
});

it('finds earlier faults that are needed together, or none', async () => {
  const both = await shrunk((killed) => killed.includes('n2') && killed.includes('n5'));
  expect(both.killed).toEqual(['n2', 'n5']);
  expect((await shrunk(() => true)).killed).toEqual([]);
  expect((await shrunk(() => false)).killed).toBeUndefined();
});

import { expect, test } from 'vitest';
import { phases } from '../../../../../checkers/faults/fault-spans.ts';
import { runTrial } from './run-trial.ts';
import { drawTrial } from './trial.ts';

test.each([392, 713])('trial %i makes its final reads although a corrupted node is down', async (seed) => {
  const trial = drawTrial(seed);
  expect(trial).toMatchObject({ nemesis: ['corrupt'], core: expect.any(String) });
  const { findings, run } = await runTrial(trial);
  expect(findings).toEqual([]);
  const { name, index } = phases(run.history).at(-1) ?? {};
  expect(name).toBe('final');
  const reads = [...run.history].slice(index).filter(({ f, type }) => f === 'read' && type === 'ok');
  expect(new Set(reads.map(({ node }) => node)).size).toBe(2);
});

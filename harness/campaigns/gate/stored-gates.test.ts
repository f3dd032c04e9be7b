// Gate directories as they were first written. They must keep their verdicts.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { concludeGate } from './conclude-gate.ts';
import { readGate } from './gate-directory.ts';
import { guaranteesOf } from './reports/guarantees.ts';

const stored = (name: string) => readGate(join(import.meta.dirname, 'testdata', name));
const today = '2027-01-01';

it('opens a gate that had no simulator as unknown', async () => {
  const { conclusion, gate } = concludeGate(await stored('blocked-gate'), today);
  expect(conclusion).toBe('unknown');
  expect(gate.blockedBy).toContain('SYS_PTRACE');
});

it('opens a gate with its omissions, and with the faults and settings of its finding', async () => {
  const gate = await stored('gate-with-omissions');
  const { conclusion, omissions } = concludeGate(gate, today);
  expect(conclusion).toBe('violation');
  expect(omissions.map(({ kind }) => kind)).toEqual(['setting', 'other']);
  expect(gate.campaign?.findings).toMatchObject([
    { faults: { power: 2 }, settings: [{ setting: 'cache=on' }] },
  ]);
});

it('opens a gate with the counts of its guarantees', async () => {
  const gate = await stored('counted-gate');
  const verdict = concludeGate(gate, today);
  expect(verdict.conclusion).toBe('valid');
  expect(verdict.extent).toMatchObject({ nodes: [1], faults: { kill: 8, power: 12 } });
  expect(guaranteesOf(verdict).find(({ name }) => name === 'Every node comes back')).toMatchObject({
    evidence: { count: 20, unit: 'restarts' },
  });
});

it('opens a gate with the levels of its omissions and the parts of its opening', async () => {
  const gate = await stored('gate-with-levels');
  const { conclusion, omissions } = concludeGate(gate, today);
  expect(conclusion).toBe('unknown');
  expect(omissions).toContainEqual(
    expect.objectContaining({ level: 'detail', name: 'fuzzing with --time-limit' }),
  );
  expect(JSON.stringify(gate.campaign)).toContain('"opening":["power loss"]');
});

it('opens a gate whose test lists its own gaps', async () => {
  const { conclusion, omissions } = concludeGate(await stored('gate-with-items'), today);
  expect(conclusion).toBe('valid');
  expect(omissions).toContainEqual(expect.objectContaining({ kind: 'rule', name: 'old-term-committed' }));
});

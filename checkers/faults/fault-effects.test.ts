import { expect, it } from 'vitest';
import { coverage } from '../coverage/coverage.ts';
import { done, scripted } from '../history/scripted-history.fixture.ts';
import { onNodes } from './fault-on-nodes.fixture.ts';

const band = { name: 'disk', from: ['break'], to: ['fix'], colour: '' };
const read = done(0, 'read', 1);
type Nodes = Parameters<typeof onNodes>[1];

/** Each round is the evidence of an injection and of its heal. */
function check(...rounds: (readonly [Nodes, Nodes])[]) {
  const ops = rounds.flatMap(([hit, healed]) => [
    ...onNodes('break', hit),
    ...read,
    ...onNodes('fix', healed),
    ...read,
  ]);
  return coverage({ required: ['read'], faults: [band] }).check(scripted(...read, ...ops), {
    giveUp: () => undefined,
  });
}

const unaffected = [{ n1: {} }, { n1: { affectedCalls: 0 } }] as const;

it('a fault that affected no call was not applied', async () => {
  expect(await check(unaffected, [{ n1: { unused: 'it wrote nothing' } }, { n1: {} }])).toMatchObject({
    validity: 'unknown',
    lacks: [{ of: 'fault', name: 'disk', tries: 2, wasUnused: true }],
  });
});

it('one affected call on one node is enough, and counts only for its own injection', async () => {
  const affected = [
    { n1: {}, n2: {} },
    { n1: { affectedCalls: 0 }, n2: { affectedCalls: 1 } },
  ] as const;
  expect(await check(unaffected, affected, unaffected)).toMatchObject({
    validity: 'valid',
    details: { faults: { disk: { applied: 1, skipped: 2 } } },
  });
});

it('files out of reach make the run unknown, even if other injections reached all', async () => {
  expect(await check([{ n1: {} }, { n1: {} }], [{ n2: { spared: ['/srv/wal'] } }, { n2: {} }])).toMatchObject(
    {
      validity: 'unknown',
      summary: 'disk cannot reach files that n2 writes: /srv/wal',
    },
  );
});

it('says so if the disks kept unsynced data', async () => {
  expect(await check([{ n1: { keepsUnsyncedData: true } }, { n1: {} }])).toMatchObject({
    validity: 'valid',
    caveat: expect.stringContaining('kept unsynced data'),
  });
});

import { expect, it } from 'vitest';
import { migrateExplanation } from './explanation.ts';
import { migrateItems } from './items.ts';

const event = (excuse: string, signature: string) => ({
  excuse,
  signature,
  sentence: 's',
  reason: 'r',
  count: 2,
});

it('moves the gaps among excused events to the omissions, and gives the others their level', () => {
  const migrated = migrateItems({
    excused: [
      event('no-failover', 'failover'),
      event('slow-shutdown', 'db needed SIGKILL'),
      event('tolerated', 'no operation succeeded during kill faults'),
      event('idle-raft-rules', "Raft's rules term-lost, vote-lost"),
    ],
    omissions: [{ kind: 'fault', name: 'power', why: 'no root' }],
  });
  expect(migrated).toMatchObject({
    excused: [
      { status: 'excused', level: 'warning', excuse: 'slow-shutdown', count: 2 },
      { status: 'excused', level: 'detail', excuse: 'fault-outage' },
    ],
    omissions: [
      { status: 'unchecked', level: 'warning', name: 'power' },
      { status: 'unchecked', level: 'warning', name: 'failover', why: 'r', closedBy: { name: 'failover' } },
      { level: 'detail', kind: 'rule', name: 'term-lost', closedBy: { kind: 'rule', name: 'term-lost' } },
      { kind: 'rule', name: 'vote-lost' },
    ],
  });
  expect(migrateItems(migrated)).toEqual(migrated);
});

it("reads an explanation's operation numbers and details from its words", () => {
  const steps = [{ text: 'start to sync wal' }, { text: 'sync wal' }];
  const minimized = { explanation: { diagrams: [{ title: 'Operation 12 (read)', steps }] } };
  expect(Object(migrateExplanation(minimized)).explanation.diagrams).toEqual([
    { title: 'Operation 12 (read)', operation: 12, steps: [{ ...steps[0], isDetail: true }, steps[1]] },
  ]);
});

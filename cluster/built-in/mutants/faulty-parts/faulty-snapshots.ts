// Snapshots with a wrong state, and snapshots that take long to write.

import type { ServerRules } from '../../server/server-rules.ts';
import { snapshotText } from '../../server/storage/snapshot-text.ts';
import { RegisterMap } from '../../state-machine/register.ts';
import { Sessions } from '../../state-machine/sessions.ts';
import { StateMachine } from '../../state-machine/state-machine.ts';

/** Copies the registers and sessions, but drops the record of executed commands. */
export function withoutResults({ registers, sessions }: StateMachine): StateMachine {
  const records = sessions.records().map(([id, idleMs, usedAtMs]) => [id, idleMs, usedAtMs, 0, []] as const);
  return new StateMachine(registers, new Sessions(sessions.clock, records));
}

const writeDurationMs = 100;

/**
 * Simulates a large state: the node keeps running while the snapshot is written. A test's few
 * registers would otherwise be written before the next entry arrives, and instantly in a
 * simulation, where code takes no time.
 */
export const slowSnapshotText: ServerRules['snapshotText'] = async (machine, clock) => {
  const text = await snapshotText(machine, clock);
  await new Promise<void>((resolve) => void clock.timer(writeDurationMs, resolve));
  return text;
};

/** Writes a snapshot while the state changes: each register has the value that it had when it was read. */
export const inconsistentSnapshotText: ServerRules['snapshotText'] = async (machine, clock) => {
  const held = new Map(machine.registers.entries().map(([key, value]) => [key, value]));
  for (const key of held.keys()) {
    await new Promise<void>((resolve) => void clock.timer(0, resolve));
    const { value } = machine.registers.read(key);
    if (value !== undefined) held.set(key, value);
  }
  return snapshotText(new StateMachine(new RegisterMap(held), machine.sessions), clock);
};

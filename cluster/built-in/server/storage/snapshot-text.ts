// Encodes a state while the node continues: other work runs between the pieces.

import { encodeSnapshot } from '../../state-machine/snapshot.ts';
import type { StateMachine } from '../../state-machine/state-machine.ts';
import type { HostClock } from '../host.ts';

/** Encodes the state at the time of the call. */
export async function snapshotText(machine: StateMachine, clock: Pick<HostClock, 'timer'>): Promise<string> {
  const pieces: string[] = [];
  for (const piece of encodeSnapshot(machine)) {
    pieces.push(piece);
    await new Promise<void>((resolve) => {
      clock.timer(0, resolve);
    });
  }
  return pieces.join('');
}

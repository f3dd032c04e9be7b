// Triggered faults of the simulator. Each combines a trigger (a vote was sent, a leader was elected, some time has passed)
// with an action. Faults at random times rarely hit the critical moments of the protocol.

import type { Stream } from '../../../../harness/core/random.ts';
import type { World } from '../world/world.ts';
import { type Action, crash, cutOff, delayKind, failSyncs } from './actions.ts';
import { changeVoters } from './change-voters.ts';
import {
  atRandomTimes,
  onCommit,
  onDiskOperation,
  onElection,
  onRandomLeader,
  onSend,
  type Trigger,
} from './triggers.ts';

export interface FaultContext {
  readonly world: World;
  readonly stream: Stream;
  /** Whether a crash ends only the process, or cuts the power of its machine. */
  readonly crash: 'kill' | 'power';
  /** The shortest pause between two actions of a fault. */
  readonly pauseMs: number;
  /** End of the faults, in microseconds since the start of the simulation. */
  readonly untilUs: number;
  /** Receives a description of each action. Cuts are not described, because the network shows them. */
  readonly happened?: (what: string) => void;
  /** Receives each action as a step of the nemesis, if it has one. Cuts are left out too. */
  readonly step?: (f: string, nodes: readonly string[]) => void;
}

const on =
  (trigger: Trigger, action: Action) =>
  (context: FaultContext, onStrike: () => void): void => {
    const act = action(context);
    trigger(context, (node, when) => {
      if (act(node, when)) onStrike();
    });
  };

const faults = {
  'crash-after-vote': on(
    onSend('a vote', (message) => message.kind === 'vote' && message.granted, 1),
    crash,
  ),
  'crash-after-answer': on(
    onSend('an acknowledgement', ({ kind }) => kind === 'appended' || kind === 'installed'),
    crash,
  ),
  'crash-at-disk': on(onDiskOperation, crash),
  'crash-at-commit': on(onCommit, crash),
  'crash-new-leader': on(onElection, crash),
  'cut-leader': on(onRandomLeader, cutOff),
  'cut-at-handover': on(
    onSend('a request to start an election', ({ kind }) => kind === 'timeout-now', 1, 0.5),
    cutOff,
  ),
  'late-kind': on(onRandomLeader, delayKind),
  'change-voters': on((context, act) => {
    onElection(context, act);
    onRandomLeader(context, act);
  }, changeVoters),
  'failing-sync': on(atRandomTimes(), failSyncs),
} as const satisfies Record<string, ReturnType<typeof on>>;

export type EventFaultName = keyof typeof faults;

export const eventFaultNames = Object.keys(faults) as readonly EventFaultName[];

/** Starts these faults. Each draws from its own random stream. `onStrike` is called each time that one takes effect. */
export function installEventFaults(
  names: readonly EventFaultName[],
  context: FaultContext,
  onStrike?: (name: EventFaultName) => void,
): void {
  for (const name of names)
    faults[name]({ ...context, stream: context.stream.fork(name) }, () => onStrike?.(name));
}

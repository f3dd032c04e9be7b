// The server's safety rules, in addition to Raft's (raft/rules.ts). Each is a small function, so that a mutant can replace
// it.

import { mergeEffects } from '../raft/effects.ts';
import type { Index, Role, SnapshotMark } from '../raft/messages.ts';
import { correctShardingRules, type ShardingRules } from '../sharding/sharding-rules.ts';
import { type Command, encodeCommand } from '../state-machine/command.ts';
import type { Found, RegisterMap } from '../state-machine/register.ts';
import type { CommandResult, StateMachine } from '../state-machine/state-machine.ts';
import type { ServerErrorCode } from './client-errors.ts';
import type { Host, HostClock } from './host.ts';
import { checkIdentity } from './peers/known-peers.ts';
import { snapshotText } from './storage/snapshot-text.ts';
import { correctStorageRules, type StorageRules } from './storage/storage-rules.ts';

export const correctServerRules = {
  storage: correctStorageRules as StorageRules,
  sharding: correctShardingRules as ShardingRules,
  /** The clock for leases, in milliseconds (dissertation, §6.4.1). It must be monotonic. */
  leaseTimeMs: (host: Pick<Host, 'clock' | 'wall'>): number => host.clock.now(),
  /** §8: whether a node in this role answers reads from its own state without asking Raft. */
  mayReadOwnState: (_role: Role): boolean => false,
  /** §8: whether a state with this applied index may answer a read at this read index. */
  mayShowState: (index: Index, applied: Index): boolean => index <= applied,
  /** §8: the log has the client's command itself. Its effect is decided when it is applied. */
  commandFor: (requested: Command, _register: RegisterMap): Command => requested,
  /** §8, dissertation §6.3: the result depends only on state and command, and a command takes effect once. */
  apply: (
    machine: StateMachine,
    command: Command,
    _host: Pick<Host, 'wall' | 'random' | 'pid'>,
  ): CommandResult => machine.apply(command),
  /**
   * §8: the client gets the state machine's result for its entry. `applied` is `undefined` if the entry was not applied
   * yet.
   */
  resultOf(command: Command, applied: CommandResult | undefined, _register: RegisterMap): CommandResult {
    if (applied === undefined) throw new Error(`answered before it was applied: ${encodeCommand(command)}`);
    return applied;
  },
  /** The error for a forwarded request whose leader was replaced. The command may be in its log. */
  lostForwardError: (): ServerErrorCode => 'forward-lost',
  /** §8: whether a forwarded request is sent again to the next leader. */
  mayForwardAgain: (): boolean => false,
  /** The error for a request that is in Raft or at the leader when the node shuts down. */
  shutdownError: (): ServerErrorCode => 'stopped',
  /** The error for a request that timed out. It may still be executed. */
  timeoutError: (): ServerErrorCode => 'timeout',
  /** Merges the effects of several steps. The result must be equivalent to carrying them out one by one. */
  merged: mergeEffects,
  /** §5.2, figure 2: whether messages without a barrier may be sent while a new term or vote is not on disk. */
  mayOvertakeVote: (): boolean => false,
  /** §7, dissertation §6.3: a snapshot is consistent and complete, sessions included. */
  snapshotText,
  /** §7: a snapshot is labelled with the index at which the state was captured. */
  markOf: (taken: SnapshotMark, _now: () => SnapshotMark | undefined): SnapshotMark => taken,
  /** Figure 2, §7: a snapshot's term must not be newer than the stored term, so it waits for pending writes. */
  termFirst: (written: () => Promise<void> | undefined): Promise<void> | undefined => written(),
  /** §7: the log is compacted only after the snapshot is on disk. */
  async saveAndCompact(
    save: () => Promise<void>,
    compact: () => void,
    _clock: Pick<HostClock, 'timer'>,
  ): Promise<void> {
    await save();
    compact();
  },
  /** §8: a read returns applied state, not pending commands. */
  found: (key: string, register: RegisterMap): Found => register.read(key),
  /** §7: the leader's snapshot replaces the whole state. */
  replaced: (_former: StateMachine, snapshot: StateMachine): StateMachine => snapshot,
  /** §7, §8: after a restart, the state is restored from the snapshot. */
  restarted: (machine: StateMachine): StateMachine => machine,
  /** §5.2, figure 2: a node that had data must not start without it. */
  mayStartEmpty: (hasHadData: boolean): boolean => !hasHadData,
  /** §5.2, figure 2: peers refuse a node that has lost its data. */
  checkIdentity,
};

export type ServerRules = Readonly<typeof correctServerRules>;

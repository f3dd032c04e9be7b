// Definition of a mutant: the rules that it replaces, and the conditions under which its bug shows.

import { paperRules, type Rules } from '../raft/rules.ts';
import { correctServerRules, type ServerRules } from '../server/server-rules.ts';

/** Additional behavior of clients or faults that a bug needs in order to show. */
export type Condition =
  /** Read-only clients, each bound to one node. */
  | 'pinned readers'
  /** Clients that retry requests without a reply, in a session, with commands that are not idempotent. */
  | 'sessions'
  | 'membership changes'
  | 'transfers'
  /** Messages arrive late or twice, more than on a single connection. */
  | 'late messages'
  /** A node crashes right after it has sent a message, or between two disk operations. */
  | 'crash at an event'
  /** A crash leaves only a part of a pending write on the disk. */
  | 'torn writes'
  /** Requests stay pending for longer. */
  | 'slow syncs'
  /** A sync fails once, and the next one succeeds. */
  | 'failing syncs'
  /** One direction of a connection is cut permanently. */
  | 'one-way cut';

/** Conditions that a bug needs in order to show. None of them is a bug by itself. */
export interface Unmasking {
  /** Number of voters. Default: 3. */
  readonly nodes?: number;
  /** Number of Raft groups that share the keys. Default: 1. */
  readonly groups?: number;
  /** Number of applied entries between two snapshots. */
  readonly snapshotEvery?: number;
  /** Size of a log segment in bytes. Defaults to the server setting. */
  readonly segmentBytes?: number;
  /** Maximum number of entries that the log keeps before a snapshot. */
  readonly keepEntries?: number;
  /** A killed node loses unsynced data. */
  readonly powerLoss?: true;
  readonly conditions?: readonly Condition[];
  /** Switches off safeguards that would hide the bug, or stop the node before clients can see it. */
  readonly rules?: Partial<Rules>;
  readonly serverRules?: Partial<ServerRules>;
}

/** Entry of a mutant in the catalogue. */
export interface MutantDefinition {
  /** Description of the bug in one sentence. */
  readonly about: string;
  /** Faults under which clients can see the bug. Empty if it shows without faults. */
  readonly nemesis: readonly string[];
  /** The workload that exposes the bug, if register operations do not. */
  readonly workload?: string;
  readonly rules?: Partial<Rules>;
  readonly serverRules?: Partial<ServerRules>;
  readonly unmasking?: Unmasking;
}

export type MutantDefinitions = Readonly<Record<string, MutantDefinition>>;

/** All rules that a node follows. */
interface NodeRules {
  readonly rules: Rules;
  readonly serverRules: ServerRules;
}

export interface Mutant extends Omit<MutantDefinition, keyof NodeRules>, NodeRules {
  readonly name: string;
  readonly unmasking: Unmasking;
  /** The rules with the unmasking but without the bug. A node with these rules is correct. */
  readonly control: NodeRules;
}

export function mutantOf(name: string, definition: MutantDefinition): Mutant {
  const { unmasking = {} } = definition;
  const control = {
    rules: { ...paperRules, ...unmasking.rules },
    serverRules: { ...correctServerRules, ...unmasking.serverRules },
  };
  return {
    ...definition,
    name,
    unmasking,
    control,
    rules: { ...control.rules, ...definition.rules },
    serverRules: { ...control.serverRules, ...definition.serverRules },
  };
}

// The mutants of the register cluster. Each contains one intentional bug, in a rule of Raft (raft/rules.ts) or of the
// server (server/server-rules.ts). `unmasking` switches off safeguards that would hide the bug. `Mutant.control` has
// the unmasking without the bug, and is correct.

import { clientMutants } from './client-mutants.ts';
import { electionMutants } from './election-mutants.ts';
import { livenessMutants } from './liveness-mutants.ts';
import { logMutants } from './log-mutants.ts';
import { membershipMutants } from './membership-mutants.ts';
import { type Mutant, type MutantDefinition, mutantOf } from './mutant.ts';
import { persistenceMutants } from './persistence-mutants.ts';
import { readMutants } from './read-mutants.ts';
import { shardingMutants } from './sharding-mutants.ts';
import { snapshotMutants } from './snapshot-mutants.ts';
import { transactionMutants } from './transaction-mutants.ts';

export const mutants: readonly Mutant[] = Object.entries<MutantDefinition>({
  ...readMutants,
  ...electionMutants,
  ...logMutants,
  ...persistenceMutants,
  ...snapshotMutants,
  ...clientMutants,
  ...transactionMutants,
  ...membershipMutants,
  ...shardingMutants,
  ...livenessMutants,
}).map(([name, definition]) => mutantOf(name, definition));

export function mutantNamed(name: string): Mutant | undefined {
  return mutants.find((mutant) => mutant.name === name);
}

// The `System` for the register that is replicated by state transfer: the same clients, and the
// same server with a flag.

import type { System } from '../../../harness/core/system.ts';
import { registerSystem } from '../system/register-system.ts';
import { primaryBackupFlag } from './run-primary-backup.ts';

export function primaryBackupSystem(): System {
  const {
    administration: _fixedNodes,
    availableWithMajority: _noConsensus,
    ...system
  } = registerSystem({ flags: [primaryBackupFlag] });
  const replication = 'state transfer from a primary to asynchronous backups, without consensus';
  return { ...system, name: 'primary-backup', description: { ...system.description, replication } };
}

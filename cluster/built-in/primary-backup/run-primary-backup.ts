// The node server with the flag `--primary-backup`.

import { type ProcessWorld, runServer } from '../server/host-process.ts';
import { PrimaryBackupServer } from './primary-backup-server.ts';

/** Replaces consensus by state transfer. */
export const primaryBackupFlag = '--primary-backup';

export function runPrimaryBackup(
  args: readonly string[],
  world: ProcessWorld,
): Promise<PrimaryBackupServer | undefined> {
  const others = args.filter((arg) => arg !== primaryBackupFlag);
  return runServer(others, world, (host, options) => PrimaryBackupServer.start(host, options));
}

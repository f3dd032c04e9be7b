// The node's process entry point: arguments, signals, exit code and stderr.

import { withSourceLocations } from '../../../harness/core/crash-logs/source-locations.ts';
import { fatalLine, type ProcessWorld, runNode } from './host-process.ts';
import { realHost } from './real-host/real-host.ts';

function exit(code: number, message?: string): never {
  if (message !== undefined) process.stderr.write(`${withSourceLocations(message)}\n`);
  process.exit(code);
}

process.on('uncaughtException', (error) => exit(1, fatalLine(error)));
const args = process.argv.slice(2);
const world: ProcessWorld = {
  host: realHost,
  exit,
  onTerminate(end) {
    process.once('SIGTERM', end);
    process.once('SIGINT', end);
  },
};
if (args.some((arg) => arg.startsWith('--mutant'))) {
  const { runMutant } = await import('../mutants/run-mutant.ts');
  await runMutant(args, process.env, world);
} else if (args.includes('--primary-backup')) {
  const { runPrimaryBackup } = await import('../primary-backup/run-primary-backup.ts');
  await runPrimaryBackup(args, world);
} else await runNode(args, world);

// `faultline serve`: shows the runs of this directory in a browser, until Ctrl-C.

import type { AddressInfo } from 'node:net';
import { EnvironmentError } from '../core/errors.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { serveRuns } from '../serve/run-server.ts';
import { eraseKeyPress } from '../terminal/terminal.ts';
import { listedDirectory } from './arguments/results-directory.ts';
import type { ServeArguments } from './arguments/run-arguments.ts';

export async function serveCommand(args: ServeArguments): Promise<number> {
  const { port } = args;
  const out = listedDirectory(args.out);
  const server = await serveRuns(out, integerInRange('port', port, 0, 65_535)).catch((error: unknown) => {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'the port is in use; use --port 0 for any free port' : message;
    throw new EnvironmentError(`cannot serve at 127.0.0.1:${port}: ${why}`, { cause: error });
  });
  const { port: taken } = server.address() as AddressInfo;
  process.stdout.write(`Runs in ${out}: http://127.0.0.1:${taken}/ (press Ctrl-C to stop)\n`);
  await new Promise<void>((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
  });
  eraseKeyPress();
  server.close();
  server.closeAllConnections();
  return 0;
}

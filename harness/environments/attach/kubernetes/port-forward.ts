// Forwards a local port to a pod for as long as this process lives.

import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../core/errors.ts';
import { acceptsConnections } from '../../../core/process/accepts-connections.ts';
import { eventually } from '../../../core/process/os-process.ts';
import { type KubectlSettings, kubectlCommand } from './kubectl.ts';

/** kubectl ends when a connection fails, and is started again. Its group ends with the input of the shell. */
const keepForwarding = 'while :; do "$@"; sleep 0.5; done & cat; kill 0';
const startTimeoutMs = 30_000;

/** Returns the function that ends it. Throws EnvironmentError. */
export async function forwardPort(
  settings: KubectlSettings,
  pod: string,
  { from, to }: { readonly from: number; readonly to: number },
): Promise<() => void> {
  const command = [...kubectlCommand(settings), 'port-forward', `pod/${pod}`, `${from}:${to}`];
  const shell = spawn('sh', ['-c', keepForwarding, 'sh', ...command], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const end = () => void shell.stdin.end();
  const here = { host: '127.0.0.1', port: from };
  const isThere = async () => {
    await sleep(100);
    return acceptsConnections(here);
  };
  if (await eventually(isThere, startTimeoutMs)) return end;
  end();
  throw new EnvironmentError(`${pod}: "${command.join(' ')}" is not forwarding connections`, { node: pod });
}

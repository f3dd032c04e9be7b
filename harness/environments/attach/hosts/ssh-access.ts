// Access to hosts through the user's ssh client.

import { mkdtemp, rm } from 'node:fs/promises';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Address, Link, NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { acceptsConnections } from '../../../core/process/accepts-connections.ts';
import { freePort } from '../../../core/process/free-port.ts';
import { greetingAt } from './greeting.ts';
import { GuardedShell } from './guarded-shell.ts';
import type { HostAccess } from './host-access.ts';
import { type HostProcess, type HostRun, hostFunctions } from './host-script.ts';
import { explainSsh, rootCommand, type SshSettings, sshArguments } from './ssh-command.ts';
import { hostUndo } from './undo-host.ts';

interface Forwarding {
  /** A port on this machine, or the path of a socket. */
  readonly from: string;
  readonly to: Address;
}

const reachTimeoutMs = 3_000;
const greetingTimeoutMs = 10_000;
const forwardTimeoutMs = 20_000;
const stopTimeoutMs = 90_000;

export async function sshAccess(
  names: readonly NodeName[],
  run: HostRun,
  settings: SshSettings,
  program: HostProcess,
): Promise<HostAccess> {
  const sockets = await mkdtemp(join(tmpdir(), 'faultline-ssh-'));
  const shells = new Map<NodeName, GuardedShell>();
  const socketOf = (host: NodeName) => join(sockets, String(names.indexOf(host)));
  const pathOf = ({ from, to }: Link) => `${socketOf(from)}-${names.indexOf(to)}`;
  const shellOf = (host: NodeName) => {
    const shell = shells.get(host);
    if (shell === undefined) throw new Error(`${host} is not open`);
    return shell;
  };

  /** Leads to addresses that the host reaches. */
  async function forward(host: NodeName, forwardings: readonly Forwarding[]): Promise<void> {
    if (forwardings.length === 0) return;
    const flags = forwardings.flatMap(({ from, to }) => [
      '-L',
      `${from}:${to.host.includes(':') ? `[${to.host}]` : to.host}:${to.port}`,
    ]);
    const args = [...sshArguments(settings, { uses: socketOf(host) }), '-O', 'forward', ...flags, '--', host];
    const done = await execa('ssh', args, { reject: false, detached: true, timeout: forwardTimeoutMs });
    if (done.exitCode === 0) return;
    const why = done.stderr.trim().split('\n').at(-1) || done.shortMessage;
    throw new EnvironmentError(`${host}: ssh port forwarding failed: ${why}`, { node: host });
  }

  return {
    undo: (host) => hostUndo(host, run, settings, sockets),
    async open(host, events) {
      const shell = await GuardedShell.open({
        ...events,
        node: host,
        command: ['ssh', ...sshArguments(settings, { opens: socketOf(host) }), '--', host, rootCommand],
        functions: hostFunctions(run, program),
        explain: (stderr) => explainSsh(host, stderr),
        heal: `faultline heal --env ssh --nodes ${host}`,
        endsLate: true,
      });
      shells.set(host, shell);
      return shell;
    },
    /** Links are probed from sshd to sshd. */
    async prepareProbes(host) {
      const others = names.filter((name) => name !== host);
      const forwardings = others.map((to) => ({
        from: pathOf({ from: host, to }),
        to: shellOf(to).facts.server,
      }));
      await forward(host, forwardings);
      const greetings = await Promise.all(forwardings.map(({ from }) => greetingAt(from, greetingTimeoutMs)));
      const failed = greetings.findIndex(({ outcome }) => outcome !== 'answered');
      if (failed === -1) return undefined;
      const cause =
        greetings[failed]?.outcome === 'ended'
          ? 'its sshd must allow forwarding (AllowTcpForwarding)'
          : 'any firewall between them must allow ssh';
      return `cannot probe its links: it cannot reach the ssh port on ${others[failed]}; ${cause}`;
    },
    greet: (link, timeoutMs) => greetingAt(pathOf(link), timeoutMs),
    /**
     * Connects directly if there is no NAT between this machine and the host. Otherwise the address could belong to another
     * machine on this side, so it tunnels through ssh.
     */
    async reach(host, port) {
      const { client, server } = shellOf(host).facts;
      const address = { host: server.host, port };
      const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map((one) => one.address));
      const limit = AbortSignal.timeout(reachTimeoutMs);
      if (own.includes(client) && (await acceptsConnections(address, limit).catch(() => false)))
        return address;
      const here = { host: '127.0.0.1', port: await freePort() };
      await forward(host, [{ from: `${here.host}:${here.port}`, to: address }]);
      return here;
    },
    async stop(host) {
      await shellOf(host).run('stop_program', stopTimeoutMs);
    },
    [Symbol.asyncDispose]: () => rm(sockets, { recursive: true, force: true }),
  };
}

// Parses the facts that a host reports before a run changes anything, and rejects unsuitable hosts.

import type { Address, NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { canonical } from '../../../network/firewall/address-family.ts';
import type { HostProcess } from './host-script.ts';

export interface HostFacts {
  /** Where the connection of ssh comes from, and where it ends on the host. */
  readonly client: string;
  readonly server: Address;
  /** All addresses of the host. */
  readonly addresses: readonly string[];
  /** The processes of the program under test. */
  readonly pids: readonly number[];
  /** If several unrelated processes have the same name: one line for each, with its command. */
  readonly ambiguous: readonly string[];
  /** The processes include the ssh connection, which faults would kill. */
  readonly holdConnection: boolean;
  /** The restart policy of its service, if it has one. */
  readonly restartPolicy?: string;
  /** Undefined unless a service was asked for; empty without systemd. */
  readonly loadState?: string;
}

/** From the lines of `print_facts`. */
export function parseFacts(lines: readonly string[]): HostFacts {
  const valuesOf = (name: string) =>
    lines.filter((line) => line.startsWith(name)).map((line) => line.slice(name.length).trim());
  const [client = '', , host = '', port = '22'] = valuesOf('connection ')[0]?.split(' ') ?? [];
  const [loadState] = valuesOf('LoadState=');
  const [policy = 'no'] = valuesOf('Restart=');
  return {
    client: canonical(client),
    server: { host: canonical(host), port: Number(port) },
    addresses: [...new Set(valuesOf('address ').map(addressOf))],
    pids: pidsOf(valuesOf('program')[0] ?? ''),
    ambiguous: valuesOf('command '),
    holdConnection: lines.includes('holds connection'),
    ...(policy === 'no' ? {} : { restartPolicy: policy }),
    ...(loadState === undefined ? {} : { loadState }),
  };
}

export function pidsOf(text: string): readonly number[] {
  return text.split(' ').filter(Boolean).map(Number);
}

/** The kernel lists IPv6 addresses as 32 digits. */
function addressOf(text: string): string {
  return canonical(/^[0-9a-f]{32}$/.test(text) ? text.replaceAll(/(.{4})(?!$)/g, '$1:') : text);
}

/**
 * The addresses by which the nodes know each other. Addresses shared by several hosts, such as loopback and container bridges, do
 * not identify the sender.
 */
export function distinctAddresses(
  hosts: ReadonlyMap<NodeName, HostFacts>,
): ReadonlyMap<NodeName, readonly string[]> {
  const owners = new Map<string, number>();
  for (const { addresses } of hosts.values())
    for (const address of addresses) owners.set(address, (owners.get(address) ?? 0) + 1);
  return new Map(
    [...hosts].map(([name, { addresses }]) => [
      name,
      addresses.filter((address) => owners.get(address) === 1 && !/^127\.|^::1$/.test(address)),
    ]),
  );
}

/** Throws EnvironmentError if these hosts cannot be tested safely. */
export function refuseHosts(hosts: ReadonlyMap<NodeName, HostFacts>, program: HostProcess): void {
  const distinct = distinctAddresses(hosts);
  for (const [name, { client, pids, ambiguous, holdConnection, loadState }] of hosts) {
    const refuse = (reason: string) => new EnvironmentError(`${name}: ${reason}`, { node: name });
    const others = [...hosts.keys()].filter((other) => other !== name);
    if (others.length > 0 && distinct.get(name)?.length === 0)
      throw refuse(`it has no unique address; is it the same host as ${others.join(' or ')}?`);
    const through = others.find((other) => distinct.get(other)?.includes(client));
    if (through !== undefined)
      throw refuse(
        `its ssh connection comes from ${through}, so a partition would cut it; run Faultline, or your ssh jump host, on a machine that is not a node`,
      );
    const { service, process } = program;
    if (loadState === '')
      throw refuse('it does not run systemd; use --process and --start-command instead of --service');
    if (loadState !== undefined && loadState !== 'loaded')
      throw refuse(`systemd has no service ${service} (${loadState})`);
    if ((service ?? process) !== undefined && pids.length === 0)
      throw refuse(`${service ?? process} is not running there; start it first`);
    if (holdConnection)
      throw refuse(
        `Faultline's own ssh connection belongs to ${service ?? process}, so faults would close it; choose another process`,
      );
    if (ambiguous.length > 0)
      throw refuse(
        `faults would hit several processes with the same name: ${ambiguous.join('; ')}. Select the one under test with --service, or start it under another name`,
      );
  }
}

export function describeHost(
  name: NodeName,
  { server, restartPolicy, pids }: HostFacts,
  program: HostProcess,
): string {
  const what = program.service ?? program.process;
  const policy = restartPolicy === undefined ? '' : `, restarted by systemd (${restartPolicy})`;
  const unnamed = ', no process specified, so only network faults are possible';
  const running = what === undefined ? unnamed : `, ${what} (PID ${pids.join(', ')})${policy}`;
  return `${name}: ${server.host}${running}`;
}

// The local environment, which needs only Node: nodes are processes on the controller's machine, and the links between them are
// proxies.

import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { LocalOptions } from '../../api/environment.ts';
import { bypassProxies } from '../../core/bypass-proxies.ts';
import { Ledger, runMark } from '../../core/clean-up/ledger.ts';
import type { Environment, EnvironmentProvider } from '../../core/environment.ts';
import { errorText } from '../../core/error-text.ts';
import { EnvironmentError, throwIfAborted } from '../../core/errors.ts';
import { identityOf } from '../../core/process/os-process.ts';
import type { SignalLimits } from '../../core/process/running-node.ts';
import { AgentConnection } from './agent-connection.ts';
import type { ExitEvent } from './agent-protocol.ts';
import { LocalEnvironment } from './local-environment.ts';
import type { LocalNode } from './local-node.ts';
import { missingLocally } from './missing-capabilities.ts';

export type { LocalOptions } from '../../api/environment.ts';

const defaultLimits: SignalLimits = {
  SIGKILL: 5_000,
  // etcd waits 7 s for another leader.
  SIGTERM: 20_000,
  SIGINT: 5_000,
  SIGSTOP: 2_000,
  SIGCONT: 2_000,
};

export function localEnvironment(options: LocalOptions = {}): EnvironmentProvider {
  return { name: 'local', never: missingLocally, up: (upOptions) => up(upOptions, options) };
}

type UpOptions = Parameters<EnvironmentProvider['up']>[0];

async function up(
  {
    nodes,
    ports,
    directory: runDirectory,
    signal,
    needs,
    namedVariables = [],
    onUnexpectedExit,
    onLost,
  }: UpOptions,
  { ports: portRange, seed = 0, limits = {} }: LocalOptions,
): Promise<Environment> {
  validateNodes(nodes);
  const directory = resolve(runDirectory);
  for (const name of nodes) await mkdir(join(directory, 'nodes', name, 'data'), { recursive: true });
  const owner = identityOf(process.pid);
  if (owner === undefined) throw new EnvironmentError('cannot read the process table');
  const ledger = Ledger.open(directory, owner);
  const mark = runMark();
  const entries = [await ledger.record('all processes of the run', { kind: 'end-marked', mark })];
  let environment: LocalEnvironment | undefined;
  throwIfAborted(signal);
  const needsDisks = needs?.includes('power') === true;
  const noMounts = needsDisks ? await whyNoMounts() : undefined;
  const listeners = {
    onExit: (exit: ExitEvent) => environment?.onExit(exit),
    onLost: (reason: string) => {
      // Without the agent there is no network, and processes cannot be started: the run is over.
      environment?.killAll();
      if (environment === undefined || onLost === undefined) return false;
      onLost(reason);
      return true;
    },
  };
  const wrapper = needsDisks && noMounts === undefined ? mountNamespaceWrapper : [];
  // The nodes inherit NO_PROXY from the agent.
  bypassProxies('127.0.0.1');
  const agent = await AgentConnection.open(join(directory, 'nodes', 'agent.log'), mark, listeners, wrapper);
  try {
    entries.push(await ledger.record("the environment's agent", { kind: 'end-group', ...agent.identity }));
    const addresses = await agent.ask({
      kind: 'up',
      nodes,
      ports,
      directory,
      owner,
      seed,
      ...(portRange && { portRange }),
    });
    throwIfAborted(signal);
    environment = new LocalEnvironment({
      names: nodes,
      directory,
      addresses,
      agent,
      ledger,
      mark,
      namedVariables,
      onUnexpectedExit,
      limits: { ...defaultLimits, ...limits },
    });
    if (needsDisks) environment.whyNoDisks = noMounts ?? (await addDisks(environment.nodes, onLost));
    if (needs?.includes('clock') === true && missingLocally('clock') === undefined)
      for (const node of environment.nodes) await node.addClock();
    return environment;
  } catch (error) {
    for (const node of environment?.nodes ?? []) await node.removeClock();
    if (await agent.end()) for (const entry of entries) await ledger.settle(entry);
    ledger[Symbol.dispose]();
    throw error;
  }
}

/**
 * The nodes' disks are mounted in a namespace of their own, so that they disappear with the agent and its processes. It follows the
 * host's unmounts, or else it would keep the disks of a concurrent test in Docker mounted.
 */
const mountNamespaceWrapper = ['unshare', '--mount', '--propagation', 'slave'];

async function whyNoMounts(): Promise<string | undefined> {
  const [file = '', ...args] = mountNamespaceWrapper;
  const { failed, stderr, originalMessage } = await execa(file, [...args, 'true'], { reject: false });
  return failed ? noDisksMessage(stderr || originalMessage) : undefined;
}

async function addDisks(
  nodes: readonly LocalNode[],
  onLost: UpOptions['onLost'],
): Promise<string | undefined> {
  try {
    await Promise.all(nodes.map((node) => node.addDisk((reason) => onLost?.(reason))));
    return undefined;
  } catch (error) {
    return noDisksMessage(errorText(error));
  }
}

function noDisksMessage(reason: string | undefined): string {
  return `each node needs its own disk, which requires root on Linux (${reason}); use --env docker or sim`;
}

function validateNodes(nodes: readonly string[]): void {
  if (process.platform === 'win32') {
    throw new EnvironmentError('the local environment needs process groups and signals, which Windows lacks');
  }
  for (const [index, name] of nodes.entries()) {
    if (!/^[A-Za-z0-9][\w.-]*$/.test(name)) {
      throw new EnvironmentError(`invalid node name "${name}"; use only letters, digits, ".", "_" and "-"`);
    }
    if (nodes.indexOf(name) !== index) throw new EnvironmentError(`duplicate node name "${name}"`);
  }
}

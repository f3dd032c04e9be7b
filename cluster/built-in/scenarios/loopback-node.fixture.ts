// A node that runs as a local process on the loopback interface, without link proxies, for tests of the real server.

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdir, open, readFile, rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  Address,
  Command,
  Node,
  NodeName,
  PortName,
  Signal,
} from '../../../harness/core/environment.ts';
import {
  identityOf,
  liveProcessesInGroup,
  type ProcessIdentity,
} from '../../../harness/core/process/os-process.ts';
import { bundledScriptPath } from '../../../harness/core/process/script-path.ts';

const loopback = '127.0.0.1';

export class LoopbackNode implements Node {
  readonly name: string;
  readonly dataDirectory: string;
  readonly logFiles: readonly string[];
  readonly #ports: Readonly<Record<string, number>>;
  readonly #all: ReadonlyMap<string, LoopbackNode>;
  #child: ChildProcess | undefined;

  constructor(
    name: string,
    directory: string,
    ports: Readonly<Record<string, number>>,
    all: Map<string, LoopbackNode>,
  ) {
    this.name = name;
    this.dataDirectory = join(directory, name);
    this.logFiles = [join(directory, `${name}.log`)];
    this.#ports = ports;
    this.#all = all;
    all.set(name, this);
  }

  argvOf(source: string): readonly string[] {
    return [process.execPath, bundledScriptPath(source)];
  }

  listen(port: string): Address {
    return { host: loopback, port: this.#ports[port] ?? 0 };
  }

  endpoint(port: string): Address {
    return this.listen(port);
  }

  peer(name: string, port: string): Address {
    const peer = this.#all.get(name);
    if (peer === undefined) throw new Error(`no node ${name}`);
    return peer.listen(port);
  }

  async wipe(): Promise<void> {
    await rm(this.dataDirectory, { recursive: true, force: true });
    await mkdir(this.dataDirectory, { recursive: true });
  }

  async start({ argv: [file = '', ...args], env }: Command): Promise<void> {
    const log = await open(this.logFiles[0] ?? '', 'a');
    this.#child = spawn(file, args, {
      stdio: ['ignore', log.fd, log.fd],
      env: { ...process.env, ...env },
      detached: true,
    });
    await log.close();
  }

  /** Signals the process group. It is not an error if there is no process. */
  async signal(signal: Signal): Promise<void> {
    const pid = this.#child?.pid;
    const leader = pid === undefined ? undefined : identityOf(pid);
    if (leader !== undefined && (await this.state()) === 'running') process.kill(-leader.pid, signal);
    if (signal !== 'SIGKILL' && signal !== 'SIGTERM') return;
    await this.exit();
    if (leader !== undefined) await waitForGroupExit(leader);
  }

  /** Exit code, or the signal that ended the process. */
  async exit(): Promise<number | string | null> {
    const child = this.#child;
    if (child === undefined) return null;
    if (child.exitCode === null && child.signalCode === null) {
      await new Promise((resolve) => {
        child.once('exit', resolve);
      });
    }
    return child.exitCode ?? child.signalCode;
  }

  async state(): Promise<'running' | 'dead'> {
    return this.#child?.exitCode === null && this.#child.signalCode === null ? 'running' : 'dead';
  }

  pid(): number | undefined {
    return this.#child?.pid;
  }

  async log(): Promise<string> {
    return readFile(this.logFiles[0] ?? '', 'utf8');
  }
}

async function waitForGroupExit(leader: ProcessIdentity): Promise<void> {
  while (liveProcessesInGroup(leader).length > 0) await sleep(5);
}

/** Creates the nodes without starting them. Their files are in the directory. */
export async function loopbackNodes(
  names: readonly NodeName[],
  portNames: readonly PortName[],
  directory: string,
): Promise<readonly LoopbackNode[]> {
  const free = await freePorts(names.length * portNames.length);
  const all = new Map<NodeName, LoopbackNode>();
  return names.map((name) => {
    const ports = Object.fromEntries(portNames.map((port) => [port, free.pop() ?? 0]));
    return new LoopbackNode(name, directory, ports, all);
  });
}

async function freePorts(count: number): Promise<number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer();
      await new Promise<void>((resolve) => {
        server.listen(0, loopback, resolve);
      });
      return server;
    }),
  );
  return Promise.all(
    servers.map(async (server) => {
      const { port } = server.address() as AddressInfo;
      await new Promise((resolve) => {
        server.close(resolve);
      });
      return port;
    }),
  );
}

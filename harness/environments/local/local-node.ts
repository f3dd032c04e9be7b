// A node in the local environment: a directory, and a process that the agent starts on the controller's machine.

import { join } from 'node:path';
import type { Ledger } from '../../core/clean-up/ledger.ts';
import { clockBinary } from '../../core/clock-skew/clock-binary.ts';
import { SkewedClock } from '../../core/clock-skew/skewed-clock.ts';
import { startTracer, type Tracer } from '../../core/clock-skew/tracer.ts';
import type {
  Address,
  ChangedFiles,
  Command,
  Node,
  NodeClock,
  NodeName,
  PortName,
  ProcessState,
  Signal,
} from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { commandError } from '../../core/process/command-error.ts';
import {
  brokenDiskReason,
  diskTimeoutMs,
  losePower,
  makeLossyDisk,
  syncDisk,
} from '../../core/process/lossy-disk.ts';
import { pickVariables } from '../../core/process/node-variables.ts';
import { liveProcesses, type ProcessIdentity, stateOf } from '../../core/process/os-process.ts';
import { parseRecentFiles, recentFilesScript } from '../../core/process/recent-files.ts';
import type { SignalLimits } from '../../core/process/running-node.ts';
import { bundledScriptPath } from '../../core/process/script-path.ts';
import { portsBoundBy } from '../../core/process/tcp-sockets.ts';
import { knownSecrets } from '../../core/secrets/known-secrets.ts';
import type { AgentConnection } from './agent-connection.ts';
import type { ClusterAddresses } from './agent-protocol.ts';
import { filesWrittenBy } from './written-files.ts';

interface NodeParts {
  readonly name: NodeName;
  readonly directory: string;
  readonly addresses: ClusterAddresses;
  readonly agent: AgentConnection;
  readonly ledger: Ledger;
  readonly limits: SignalLimits;
  readonly namedVariables: readonly string[];
}

export class LocalNode implements Node {
  readonly name: NodeName;
  readonly dataDirectory: string;
  readonly logFiles: readonly string[];
  argv: readonly string[] = [];
  /** If absent, the node's data is on the controller's disk, which never loses power. */
  power?: NonNullable<Node['power']>;
  /** If absent, the node's processes see the machine's clock. */
  clock?: NodeClock;
  /** The leaders of all process groups that were started for this node, dead or alive. */
  readonly groups: ProcessIdentity[] = [];
  readonly #parts: NodeParts;
  #process: ProcessIdentity | undefined;
  #tracer: Tracer | undefined;
  #pauseEntry: string | undefined;
  /** Whether a command may have written files for the next process. */
  #hasNewSetUp = false;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.name = parts.name;
    this.dataDirectory = join(parts.directory, 'data');
    this.logFiles = [join(parts.directory, 'log.txt')];
  }

  argvOf(source: string): readonly string[] {
    return [process.execPath, bundledScriptPath(source)];
  }

  /** Moves the node's data to a disk that supports power loss. `onLost` is called if a power loss leaves it unusable. */
  async addDisk(onLost: (reason: string) => void): Promise<void> {
    const onDisk = (script: string) => this.run({ argv: ['sh', '-c', script] }, diskTimeoutMs);
    await onDisk(makeLossyDisk(join(this.#parts.directory, 'disk'), this.dataDirectory));
    this.power = {
      off: async () => {
        if ((await this.state()) !== 'dead') await this.signal('SIGKILL');
        await onDisk(losePower(this.dataDirectory)).catch((error: unknown) => {
          onLost(brokenDiskReason(this.name, error));
          throw error;
        });
      },
      // `off` has already remounted the disk.
      on: () => Promise.resolve(),
    };
  }

  /** Sees only the node's directory and open files. A store with an empty data directory may keep its files anywhere. */
  async changedFiles(withinMs: number): Promise<ChangedFiles> {
    const processes = this.#process === undefined ? [] : liveProcesses(this.#process, []);
    const open = processes.flatMap(({ pid }) => filesWrittenBy(pid));
    const roots = [
      this.#parts.directory,
      ...new Set(open.filter((path) => !path.startsWith(`${this.dataDirectory}/`))),
    ];
    const script = recentFilesScript({ roots, skipped: [this.dataDirectory], withinMs });
    const spared = parseRecentFiles(await this.run({ argv: ['sh', '-c', script] }, diskTimeoutMs), withinMs);
    // The disk is mounted only in the agent's namespace.
    const entries = await this.run({ argv: ['ls', '-A', this.dataDirectory] }, diskTimeoutMs);
    return { spared, reachesNone: entries === '' };
  }

  /** Gives the node's future processes their own wall clock. */
  async addClock(): Promise<void> {
    this.#tracer = await startTracer(clockBinary);
    this.clock = new SkewedClock(this.#tracer.send);
  }

  /** Must be called after the node's processes have exited. */
  async removeClock(): Promise<void> {
    await this.#tracer?.stop();
  }

  listen(port: PortName): Address {
    return this.peer(this.name, port);
  }

  endpoint(port: PortName): Address {
    return this.listen(port);
  }

  peer(name: NodeName, port: PortName): Address {
    const { direct, peers } = this.#parts.addresses;
    const addresses = name === this.name ? direct[name] : peers[this.name]?.[name];
    const address = addresses?.[port];
    if (address !== undefined) return address;
    const known = Object.keys(addresses ?? {}).join(', ');
    throw new EnvironmentError(`${this.name} to ${name}: unknown port "${port}"; the ports are ${known}`);
  }

  async wipe(): Promise<void> {
    if ((await this.state()) !== 'dead') {
      throw new EnvironmentError(`${this.name}: cannot wipe its data while its process is running`, {
        node: this.name,
      });
    }
    await this.run({ argv: ['find', this.dataDirectory, '-mindepth', '1', '-delete'] }, diskTimeoutMs);
  }

  async syncDisk(): Promise<void> {
    if (this.power !== undefined)
      await this.run({ argv: ['sh', '-c', syncDisk(this.dataDirectory)] }, diskTimeoutMs);
  }

  async start(command: Command): Promise<void> {
    const [logFile = ''] = this.logFiles;
    if (this.#hasNewSetUp) await this.syncDisk();
    this.#hasNewSetUp = false;
    this.argv = command.argv;
    const launcher = this.#tracer?.launcher ?? [];
    const ask = { kind: 'start' as const, node: this.name, ...this.#processSpec(command), logFile, launcher };
    this.#process = await this.#parts.agent.ask({ ...ask, secrets: knownSecrets() });
    this.groups.push(this.#process);
  }

  async run(command: Command, timeoutMs = 10_000): Promise<string> {
    if (this.#process === undefined) this.#hasNewSetUp = true;
    const ask = { kind: 'run' as const, ...this.#processSpec(command), timeoutMs: timeoutMs };
    const { output, status } = await this.#parts.agent.ask(ask, timeoutMs);
    if (status !== '') throw commandError(this.name, command.argv, status, output);
    return output;
  }

  async signal(signal: Signal): Promise<void> {
    const { agent, ledger, limits } = this.#parts;
    if (signal === 'SIGSTOP' && this.#process !== undefined) {
      const undo = { kind: 'end-group', ...this.#process } as const;
      this.#pauseEntry ??= await ledger.record(`${this.name}'s paused process`, undo);
    }
    const timeoutMs = limits[signal];
    await agent.ask({ kind: 'signal', node: this.name, signal, timeoutMs }, timeoutMs);
    if (signal === 'SIGSTOP' || this.#pauseEntry === undefined) return;
    const entry = this.#pauseEntry;
    this.#pauseEntry = undefined;
    await ledger.settle(entry);
  }

  async state(): Promise<ProcessState> {
    this.#parts.agent.throwIfLost();
    return this.#process === undefined ? 'dead' : stateOf(this.#process);
  }

  boundPorts(): readonly number[] {
    const processes = this.#process === undefined ? [] : liveProcesses(this.#process, []);
    return portsBoundBy(processes.map(({ pid }) => pid));
  }

  pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Called when the agent has seen the process exit. */
  onExit(pid: number): void {
    if (this.#process?.pid === pid) this.#process = undefined;
  }

  #processSpec({ argv, env = {} }: Command) {
    const { namedVariables, directory } = this.#parts;
    return { argv, env: { ...pickVariables(namedVariables), ...env }, workingDirectory: directory };
  }
}

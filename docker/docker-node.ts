// A node in a container: its process, signals, machine faults and clock.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Json } from '../checkers/json.ts';
import type {
  Address,
  ChangedFiles,
  Command,
  Node,
  NodeClock,
  NodeImage,
  NodeName,
  PortName,
  ProcessState,
  Signal,
} from '../harness/core/environment.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import { imageCommand, stopSettings } from '../harness/core/images/image-config.ts';
import type { FileSet } from '../harness/core/output-files.ts';
import { commandError } from '../harness/core/process/command-error.ts';
import { parseListeningPorts, socketTablesScript } from '../harness/core/process/listening-ports.ts';
import { parseState, signalScript, stateScript } from '../harness/core/process/process-states.ts';
import { type SignalLimits, stateAfter } from '../harness/core/process/running-node.ts';
import type { Shell } from '../harness/core/process/shell.ts';
import { withTimeout } from '../harness/core/time/clock.ts';
import { realTime } from '../harness/core/time/run-time.ts';
import { probePort } from '../harness/network/helper/protocol.ts';
import type { ClockRequest } from './machines/clock/clock-request.ts';
import { type ContainerClock, chooseClock } from './machines/clock/node-clock.ts';
import type { ContainerWatch } from './machines/container-watch.ts';
import { ImageMachine } from './machines/image-machine.ts';
import type { LossyDisk } from './machines/lossy-disk.ts';
import type { Machine } from './machines/machine.ts';
import { MachineShell } from './machines/machine-shell.ts';
import { changedFiles, nodeDisk } from './machines/node-disk.ts';
import { nodeUserId } from './machines/project-mount.ts';
import { type MonitorParts, ProcessMonitor } from './process-monitor.ts';

interface DockerNodeParts extends MonitorParts {
  readonly machine: Machine;
  /** Absent unless the run has power faults. */
  readonly lossyDisk?: LossyDisk | undefined;
  /** Absent: all nodes are on one engine. */
  readonly host?: string;
  /** For each port its number in the container, and the published address for the controller. */
  /** Other machines reach these even if they are bound to localhost. */
  readonly localhostPorts?: readonly number[];
  readonly ports: ReadonlyMap<PortName, { readonly inside: number; readonly published: Address }>;
  /** The address at which this node's process reaches another node. */
  readonly addressOf: (node: NodeName, port: PortName) => Address;
  /** The node's directory in the run directory. */
  readonly directory: string;
  readonly limits: SignalLimits;
  /** The disk is small and not shared, so it can be filled. */
  readonly diskIsLimited: boolean;
  /** If absent, processes see the machine's real time. */
  readonly clock?: ClockRequest;
  /** Set if the node's names resolve only while its process runs. */
  readonly setListed?: (isListed: boolean) => Promise<void>;
  /** Awaited when nothing is left of the last process, before the next one runs. */
  readonly beforeStart?: () => Promise<void>;
}

const bundlesRoot = '/opt/faultline/dist';

export class DockerNode implements Node {
  readonly name: NodeName;
  readonly dataDirectory: string;
  readonly image?: NodeImage;
  readonly disk: NonNullable<Node['disk']>;
  readonly logFiles: readonly string[];
  readonly host?: string;
  readonly watch: ContainerWatch;
  argv: readonly string[] = [];
  readonly #parts: DockerNodeParts;
  readonly #monitor: ProcessMonitor;
  /** Runs the store's commands, with its rights. Undefined while the machine is off. */
  #shell: MachineShell | undefined;
  /** Runs the commands that inject and observe faults. It is the same shell unless the node has a sidecar. */
  #faultShell: MachineShell | undefined;
  #clock: ContainerClock | undefined;
  #powerLoss: Promise<unknown> | undefined;
  #isFrozen = false;
  /** Whether a command has run in the current container, and may have changed its files. */
  #isUsed = false;
  /** Whether the engine or a command may have written files for the next process. */
  #hasNewSetUp = true;
  /** Settles when the container that is being replaced is up again. */
  #replaced: Promise<unknown> = Promise.resolve();
  /** Whether the last command was a container's. */
  #isContainer = false;
  /** Settles when the last process has exited, and has been cleaned up after. */
  #stopped = Promise.resolve();

  private constructor(parts: DockerNodeParts) {
    this.name = parts.name;
    if (parts.host !== undefined) this.host = parts.host;
    this.#parts = parts;
    const { machine } = parts;
    this.watch = machine.watch;
    this.dataDirectory = machine.layout.dataDirectory;
    if (machine instanceof ImageMachine) this.image = this.#imageOf(machine);
    this.disk = nodeDisk({
      mount: machine.layout.volumeMount,
      shell: () => this.#onFaultShell(),
      isLimited: () => parts.diskIsLimited,
      setReadOnly: async (readOnly) => {
        if ((await this.state()) !== 'dead')
          throw this.#error('cannot change its disk while its process is running');
        await this.#replaceContainer(readOnly);
      },
    });
    const logFile = join(parts.directory, 'log.txt');
    this.logFiles = [logFile];
    this.#monitor = new ProcessMonitor(parts, logFile);
  }

  /** Creates the machine and switches it on. */
  static async up(parts: DockerNodeParts): Promise<DockerNode> {
    await mkdir(parts.directory, { recursive: true });
    const node = new DockerNode(parts);
    await parts.machine.create();
    await node.#switchOn();
    await parts.machine.verifyLimits(node.#onShell());
    return node;
  }

  listen(port: PortName): Address {
    return { host: '0.0.0.0', port: this.#port(port).inside };
  }

  endpoint(port: PortName): Address {
    return this.#port(port).published;
  }

  peer(name: NodeName, port: PortName): Address {
    this.#port(port);
    return this.#parts.addressOf(name, port);
  }

  argvOf(source: string): readonly string[] {
    return ['node', `${bundlesRoot}/${source.replace(/\.ts$/, '.js')}`];
  }

  async wipe(): Promise<void> {
    if ((await this.state()) !== 'dead') {
      throw this.#error('cannot wipe its data while its process is running');
    }
    // A new volume holds what the image has at its mount point, which the store may need.
    if (this.image !== undefined && !this.#isUsed) return;
    const { stdout, status } = await this.#onFaultShell().run(this.#parts.machine.wipeScript);
    if (status !== 0) throw this.#error(`cannot wipe its data: ${stdout.trim()}`);
    // The store may also have written to the container's own file system.
    if (this.image !== undefined) await this.#replaceContainer();
    this.#isUsed = false;
  }

  async start(command: Command): Promise<void> {
    const { argv } = command;
    const { machine } = this.#parts;
    await this.#replaced;
    if (this.#shell === undefined) await this.#switchOn();
    if ((await this.state()) !== 'dead') throw this.#error('its process is already running');
    await this.#stopped;
    const [file = ''] = argv;
    const shell = this.#onShell();
    const faultShell = this.#onFaultShell();
    // Kill anything that the previous process left behind.
    if (this.argv.length > 0) await faultShell.run(signalScript('SIGKILL', this.#parts.limits.SIGKILL));
    if (this.argv.length > 0 && machine instanceof ImageMachine) await machine.emptyTmpfs();
    if (this.#hasNewSetUp) await this.syncDisk();
    this.#hasNewSetUp = false;
    this.argv = argv;
    this.#isUsed = true;
    await this.#requireReadableFiles(shell, command);
    const { status } = await shell.run(machine.findScript(command));
    if (status !== 0)
      throw this.#error(
        `cannot start ${file}: it is not installed in the node's container, or its user may not execute it`,
      );
    const withClock = (await this.#clock?.wrap(command)) ?? command;
    await this.#parts.beforeStart?.();
    await this.#parts.setListed?.(true);
    await this.#monitor.start(shell, machine.execScript(withClock));
    this.#isContainer = command.isContainer === true;
    this.#stopped = this.#cleanUpAfterExit(faultShell);
  }

  /** An interpreter would report such a file as missing. */
  async #requireReadableFiles(shell: MachineShell, command: Command): Promise<void> {
    const script = this.#parts.machine.unreadableScript(command);
    const file = script === undefined ? '' : (await shell.run(script)).stdout.trim();
    if (file !== '')
      throw this.#error(
        `its user (ID ${nodeUserId}) cannot read ${file}; let others read it and the directories above it, as with chmod -R go+rX in the project`,
      );
  }

  async #cleanUpAfterExit(shell: MachineShell): Promise<void> {
    await this.#monitor.process?.exited;
    const killRest = signalScript('SIGKILL', this.#parts.limits.SIGKILL);
    // If the machine is gone, so are the processes.
    await Promise.allSettled([this.#parts.setListed?.(false), this.#isContainer && shell.run(killRest)]);
    await this.#monitor.reported;
  }

  async run(command: Command, timeoutMs?: number): Promise<string> {
    await this.#replaced;
    this.#isUsed = true;
    if (this.#monitor.process === undefined) this.#hasNewSetUp = true;
    const { stdout, status } = await this.#onShell().run(this.#parts.machine.execScript(command), timeoutMs);
    if (status !== 0) throw commandError(this.name, command.argv, `exit code ${status}`, stdout);
    return stdout.replace(/\n$/, '');
  }

  async copyFiles(files: FileSet, target: string): Promise<void> {
    await this.#replaced;
    await this.#parts.machine.files.copy(files, target, this.#isFrozen ? undefined : this.#faultShell);
  }

  async signal(signal: Signal): Promise<void> {
    const running = this.#monitor.process;
    if (running === undefined) throw this.#error(`cannot send ${signal}: its process is not running`);
    if (this.#isFrozen) await this.#thaw();
    const expected = stateAfter[signal];
    const isEnd = expected === 'dead';
    if (isEnd) running.isExitExpected = true;
    if (signal === 'SIGTERM' && this.image && this.#isContainer)
      return this.#stopContainer(running.pid, this.image);
    const timeoutMs = this.#parts.limits[signal];
    const stopSignal = signal === 'SIGTERM' ? this.image?.config.stopSignal : undefined;
    const stop = stopSignal === undefined ? undefined : { signal: stopSignal, pid: running.pid };
    const { stdout, status } = await this.#onFaultShell().run(
      signalScript(signal, timeoutMs, stop),
      timeoutMs + 10_000,
    );
    const state = parseState(stdout);
    if (status !== 0) throw this.#error(`cannot send ${signal}: ${stdout.trim()}`);
    if (state !== expected) {
      running.isExitExpected = false;
      throw this.#error(`${signal} was sent, but ${timeoutMs / 1000} s later its process is ${state}`);
    }
    if (isEnd) await this.#stopped;
  }

  /** The exit stays expected after the grace period, because the process may be just about to finish. */
  async #stopContainer(pid: number, { config }: NodeImage): Promise<void> {
    const { signal, graceMs } = stopSettings(config);
    const exited = Promise.resolve(this.#monitor.process?.exited).then(() => ({}));
    await this.#onFaultShell().run(`kill -${signal} ${pid}`);
    if ((await withTimeout(realTime, graceMs, () => exited)) === undefined)
      throw this.#error(`its process is still running ${graceMs / 1000} s after the stop signal`);
    await this.#stopped;
  }

  async state(): Promise<ProcessState> {
    const shell = this.#faultShell;
    if (shell === undefined || this.#monitor.process === undefined) {
      // Whoever sees that the process is dead may start another, which must not be blamed for this one's crash.
      await this.#monitor.reported;
      return 'dead';
    }
    if (this.#isFrozen && (await this.#parts.machine.isFrozen())) return 'paused';
    const { stdout } = await shell.run(stateScript);
    return parseState(stdout);
  }

  async listeningPorts(on?: 'loopback'): Promise<readonly number[]> {
    if (this.#faultShell === undefined || this.#isFrozen) return [];
    const { stdout } = await this.#faultShell.run(socketTablesScript);
    // The node shares its network namespace with its helper.
    return parseListeningPorts(stdout, on, this.#parts.localhostPorts).filter((port) => port !== probePort);
  }

  async syncDisk(): Promise<void> {
    await this.#parts.lossyDisk?.sync();
  }

  pid(): number | undefined {
    return this.#monitor.process?.pid;
  }

  readonly power = {
    off: async () => {
      this.#monitor.expectExit();
      if (this.#isFrozen) await this.#thaw();
      const { machine, lossyDisk } = this.#parts;
      await machine.off();
      this.#markOff();
      await (this.#powerLoss = lossyDisk && machine.files.exclusively(() => lossyDisk.losePower()));
    },
    on: async () => {
      if (this.#shell === undefined) await this.#switchOn();
    },
  };

  changedFiles(withinMs: number, fault: 'power' | 'disk'): Promise<ChangedFiles> {
    return changedFiles(this.#onFaultShell(), this.#parts.machine.directories, withinMs, fault);
  }

  readonly freezer = {
    freeze: async () => {
      await this.#parts.machine.freeze();
      this.#isFrozen = true;
    },
    thaw: async () => {
      if (this.#isFrozen) await this.#thaw();
      if ((await this.state()) === 'paused') await this.signal('SIGCONT');
    },
  };

  readonly cpu = {
    limit: async (share: number | undefined) => ({
      share: await this.#parts.machine.limitCpu(share, this.#onShell()),
    }),
  };

  get clock(): NodeClock | undefined {
    return this.#clock?.clock;
  }

  /** The published address of each port, as text. */
  places(): string {
    return [...this.#parts.ports]
      .map(([port, { published }]) => `${port} at ${published.host}:${published.port}`)
      .join(', ');
  }

  /** The container keeps running after the controller has ended. */
  keep(): void {
    for (const shell of new Set([this.#shell, this.#faultShell])) shell?.keep();
    this.#parts.lossyDisk?.keep();
  }

  /** Exits are expected from now on. */
  close(): void {
    this.#monitor.close();
    this.watch.expect('unwatched');
  }

  async #switchOn(): Promise<void> {
    // Until a power loss has succeeded, the disk fails every call, and the process would crash on it.
    await this.#powerLoss;
    const attached = await this.#parts.machine.on();
    attached.stderr.on('data', (chunk: Buffer) => this.#monitor.onOutput(chunk));
    const shell = new MachineShell(this.name, attached, (exit) => void this.#monitor.onProcessExit(exit));
    const { machine } = this.#parts;
    this.#faultShell = await machine.prepare(shell);
    this.#shell = shell;
    void attached.closed.then(() => this.#shell === shell && this.#markOff(this.watch.explainExit()));
    if (this.#parts.clock === undefined) return;
    const currentShell: Shell = {
      run: async (script, timeoutMs) => {
        if (this.#shell === undefined) await this.#replaced;
        return this.#onFaultShell().run(machine.asNodeUser(script), timeoutMs);
      },
    };
    this.#clock ??= await chooseClock(this.name, currentShell, this.#parts.clock, machine.layout.clockSocket);
    await this.#clock.prepare();
  }

  #imageOf(machine: ImageMachine): NodeImage {
    return {
      command: (args) => imageCommand(machine.image.config, args),
      exec: (argv) => ({ argv, workingDirectory: machine.image.config.workingDirectory }),
      get config() {
        return machine.image.config;
      },
      use: async (name) => {
        if (name === machine.image.name) return;
        if ((await this.state()) !== 'dead')
          throw this.#error('cannot change its image while its process is running');
        machine.choose(name);
        await this.#replaceContainer();
      },
    };
  }

  async #replaceContainer(readOnly?: boolean): Promise<void> {
    const replace = async () => {
      if (this.#isFrozen) await this.#thaw();
      this.#monitor.expectExit();
      this.#markOff();
      await this.#parts.machine.recreate(readOnly);
      this.#hasNewSetUp = true;
      await this.#switchOn();
    };
    const replaced = this.#replaced.then(replace);
    this.#replaced = replaced.catch(() => undefined);
    await replaced;
  }

  async #thaw(): Promise<void> {
    await this.#parts.machine.thaw();
    this.#isFrozen = false;
  }

  #markOff(end?: Promise<Json | undefined>): void {
    this.#shell = undefined;
    this.#faultShell = undefined;
    this.#isFrozen = false;
    void this.#monitor.onContainerExit(end);
  }

  #onShell(): MachineShell {
    if (this.#shell === undefined) throw this.#error('its machine is powered off');
    return this.#shell;
  }

  #onFaultShell(): MachineShell {
    return this.#faultShell ?? this.#onShell();
  }

  #port(port: PortName) {
    const found = this.#parts.ports.get(port);
    if (found !== undefined) return found;
    throw this.#error(`unknown port "${port}"; the ports are ${[...this.#parts.ports.keys()].join(', ')}`);
  }

  #error(reason: string): EnvironmentError {
    return new EnvironmentError(`${this.name}: ${reason}`, { node: this.name });
  }
}

// A node in a container: its process, signals, machine faults and clock.

import { createWriteStream, type WriteStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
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
  UnexpectedExit,
} from '../harness/core/environment.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import { imageCommand } from '../harness/core/images/image-config.ts';
import { commandError } from '../harness/core/process/command-error.ts';
import { crashExcerpt, crashReportBytes } from '../harness/core/process/process-log.ts';
import { parseState, signalScript, stateScript } from '../harness/core/process/process-states.ts';
import { type SignalLimits, stateAfter } from '../harness/core/process/running-node.ts';
import type { Shell } from '../harness/core/process/shell.ts';
import type { Attached } from './engine/attach-stream.ts';
import { type ClockRequest, type ContainerClock, chooseClock } from './machines/clock/node-clock.ts';
import { ImageMachine } from './machines/image-machine.ts';
import type { LossyDisk } from './machines/lossy-disk.ts';
import { type Machine, outOfMemoryKills } from './machines/machine.ts';
import { MachineShell, type ProcessExit } from './machines/machine-shell.ts';
import { changedFiles, nodeDisk } from './machines/node-disk.ts';

interface DockerNodeParts {
  readonly name: NodeName;
  readonly machine: Machine;
  /** If absent, the disk never loses unsynced data. */
  readonly lossyDisk?: LossyDisk | undefined;
  /** Absent: all nodes are on one engine. */
  readonly host?: string;
  /** For each port its number in the container, and the published address for the controller. */
  readonly ports: ReadonlyMap<PortName, { readonly inside: number; readonly published: Address }>;
  /** The address at which this node's process reaches another node. */
  readonly addressOf: (node: NodeName, port: PortName) => Address;
  /** The node's directory in the run directory. */
  readonly directory: string;
  readonly limits: SignalLimits;
  /** The disk is small and not shared, so it can be filled. */
  readonly diskIsLimited: boolean;
  /** True if the engine is down, in which case an exit is not the system's fault. */
  readonly networkIsGone: () => boolean;
  /** If absent, processes see the machine's real time. */
  readonly clock?: ClockRequest;
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
}

interface Program {
  readonly pid: number;
  /** The harness has sent a terminating signal, or powered the machine off. */
  endIsExpected: boolean;
  readonly ended: Promise<void>;
  readonly end: () => void;
}

/** The log and the exit status arrive through different pipes, so the last lines of the log may come later. */
const lastWordsMs = 100;
const lossMs = 2_000;
const bundlesRoot = '/opt/faultline/dist';

export class DockerNode implements Node {
  readonly name: NodeName;
  readonly dataDirectory: string;
  readonly image?: NodeImage;
  readonly disk: NonNullable<Node['disk']>;
  readonly logFiles: readonly string[];
  readonly host?: string;
  argv: readonly string[] = [];
  readonly #parts: DockerNodeParts;
  readonly #log: WriteStream;
  #lastWords = '';
  #shell: MachineShell | undefined;
  #program: Program | undefined;
  #clock: ContainerClock | undefined;
  #powerLoss: Promise<unknown> | undefined;
  #isFrozen = false;
  #exitsAreExcused = false;
  #outOfMemoryKills = 0;
  /** Whether a command has run in the current container, and may have changed its files. */
  #isUsed = false;
  /** Whether the engine or a command may have written files for the next process. */
  #hasNewSetUp = true;
  /** Settles when the container that is being replaced is up again. */
  #replaced: Promise<unknown> = Promise.resolve();

  private constructor(parts: DockerNodeParts) {
    this.name = parts.name;
    if (parts.host !== undefined) this.host = parts.host;
    this.#parts = parts;
    const { machine } = parts;
    this.dataDirectory = machine.layout.dataDirectory;
    if (machine instanceof ImageMachine) this.image = this.#imageOf(machine);
    this.disk = nodeDisk({
      mount: machine.layout.volumeMount,
      shell: () => this.#onShell(),
      isLimited: () => parts.diskIsLimited,
      setReadOnly: async (readOnly) => {
        if ((await this.state()) !== 'dead')
          throw this.#error('cannot change its disk while its process is running');
        await this.#replaceContainer(readOnly);
      },
    });
    const logFile = join(parts.directory, 'log.txt');
    this.logFiles = [logFile];
    this.#log = createWriteStream(logFile, { flags: 'a' });
    // A log that cannot be written must not end the run.
    this.#log.on('error', () => undefined);
  }

  /** Creates the machine and switches it on. */
  static async up(parts: DockerNodeParts): Promise<DockerNode> {
    await mkdir(parts.directory, { recursive: true });
    const node = new DockerNode(parts);
    await parts.machine.create();
    await node.#switchOn();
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
    const { stdout, status } = await this.#onShell().run(this.#parts.machine.wipeScript);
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
    const [file = ''] = argv;
    const shell = this.#onShell();
    // Kill anything that the previous process left behind.
    if (this.argv.length > 0) await shell.run(signalScript('SIGKILL', this.#parts.limits.SIGKILL));
    if (this.#hasNewSetUp) await this.#parts.lossyDisk?.sync();
    this.#hasNewSetUp = false;
    this.argv = argv;
    this.#isUsed = true;
    const { status } = await shell.run(machine.findScript(command));
    if (status !== 0)
      throw this.#error(
        `cannot start ${file}: it is not installed in the node's container, or its user may not execute it`,
      );
    const withClock = (await this.#clock?.wrap(command)) ?? command;
    this.#outOfMemoryKills = await outOfMemoryKills(shell);
    this.#lastWords = '';
    this.#program = begunProgram(await shell.start(machine.execScript(withClock)));
  }

  async run(command: Command, timeoutMs?: number): Promise<string> {
    await this.#replaced;
    this.#isUsed = true;
    if (this.#program === undefined) this.#hasNewSetUp = true;
    const { stdout, status } = await this.#onShell().run(this.#parts.machine.execScript(command), timeoutMs);
    if (status !== 0) throw commandError(this.name, command.argv, `exit code ${status}`, stdout);
    return stdout.replace(/\n$/, '');
  }

  async signal(signal: Signal): Promise<void> {
    const program = this.#program;
    if (program === undefined) throw this.#error(`cannot send ${signal}: its process is not running`);
    if (this.#isFrozen) await this.#thaw();
    const expected = stateAfter[signal];
    const isEnd = expected === 'dead';
    if (isEnd) program.endIsExpected = true;
    const timeoutMs = this.#parts.limits[signal];
    const stopSignal = signal === 'SIGTERM' ? this.image?.config.stopSignal : undefined;
    const stop = stopSignal === undefined ? undefined : { signal: stopSignal, pid: program.pid };
    const { stdout, status } = await this.#onShell().run(
      signalScript(signal, timeoutMs, stop),
      timeoutMs + 10_000,
    );
    const state = parseState(stdout);
    if (status !== 0) throw this.#error(`cannot send ${signal}: ${stdout.trim()}`);
    if (state !== expected) {
      program.endIsExpected = false;
      throw this.#error(`${signal} was sent, but ${timeoutMs / 1000} s later its process is ${state}`);
    }
    if (isEnd) await program.ended;
  }

  async state(): Promise<ProcessState> {
    const shell = this.#shell;
    const program = this.#program;
    if (shell === undefined || program === undefined) return 'dead';
    if (this.#isFrozen && (await this.#parts.machine.isFrozen())) return 'paused';
    const { stdout } = await shell.run(stateScript);
    return parseState(stdout);
  }

  pid(): number | undefined {
    return this.#program?.pid;
  }

  excuseExits(excused: boolean): void {
    this.#exitsAreExcused = excused;
  }

  readonly power = {
    off: async () => {
      if (this.#program !== undefined) this.#program.endIsExpected = true;
      if (this.#isFrozen) await this.#thaw();
      await this.#parts.machine.off();
      this.#isOff();
      await (this.#powerLoss = this.#parts.lossyDisk?.losePower());
    },
    on: async () => {
      // If `off` has timed out, the disk may still fail every call, and the process would crash on it.
      await this.#powerLoss;
      if (this.#shell === undefined) await this.#switchOn();
    },
  };

  changedFiles(withinMs: number, fault: 'power' | 'disk'): Promise<ChangedFiles> {
    const { machine, lossyDisk } = this.#parts;
    const kind = fault === 'power' && lossyDisk === undefined ? 'power without loss' : fault;
    return changedFiles(this.#onShell(), machine.directories, withinMs, kind);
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
    limit: async (share: number | undefined) => {
      await this.#parts.machine.limitCpu(share);
      const read = 'cat /sys/fs/cgroup/cpu/cpu.cfs_quota_us 2>/dev/null || cat /sys/fs/cgroup/cpu.max';
      const { stdout } = await this.#onShell().run(read);
      // `20000 100000`, the period being optional; `max` or -1 if unlimited.
      const [granted = '', period = '100000'] = stdout.trim().split(/\s+/);
      return { share: granted === 'max' || granted === '-1' ? null : Number(granted) / Number(period) };
    },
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
    this.#shell?.keep();
    this.#parts.lossyDisk?.keep();
  }

  /** Exits are expected from now on. */
  close(): void {
    if (this.#program !== undefined) this.#program.endIsExpected = true;
    this.#log.end();
  }

  async #switchOn(): Promise<void> {
    const attached = await this.#parts.machine.on();
    attached.stderr.on('data', (chunk: Buffer) => {
      this.#log.write(chunk);
      this.#lastWords = (this.#lastWords + chunk.toString('utf8')).slice(-crashReportBytes);
    });
    const shell = new MachineShell(this.name, attached, (end) => void this.#processExited(end));
    this.#shell = shell;
    void this.#awaitEnd(attached, shell);
    const { machine } = this.#parts;
    await machine.prepare(shell);
    if (this.#parts.clock === undefined) return;
    const currentShell: Shell = {
      run: async (script, timeoutMs) => {
        if (this.#shell === undefined) await this.#replaced;
        return this.#onShell().run(script, timeoutMs);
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
      this.#isOff();
      await this.#parts.machine.recreate(readOnly);
      this.#hasNewSetUp = true;
      await this.#switchOn();
    };
    const replaced = this.#replaced.then(replace);
    this.#replaced = replaced.catch(() => undefined);
    await replaced;
  }

  async #awaitEnd(attached: Attached, shell: MachineShell): Promise<void> {
    await attached.closed;
    await this.#machineEnded(shell);
  }

  async #thaw(): Promise<void> {
    await this.#parts.machine.thaw();
    this.#isFrozen = false;
  }

  /** Called after the harness has switched the machine off. */
  #isOff(): void {
    this.#shell = undefined;
    this.#program?.end();
    this.#program = undefined;
    this.#isFrozen = false;
  }

  /** Called when the container has ended. If the harness did not cause it, the exit is reported. */
  async #machineEnded(shell: MachineShell): Promise<void> {
    if (this.#shell !== shell) return;
    const program = this.#program;
    this.#isOff();
    if (program === undefined || program.endIsExpected || this.#exitsAreExcused) return;
    // When an engine goes down, the network disappears a moment later.
    for (let waitedMs = 0; waitedMs < lossMs; waitedMs += 100) {
      if (this.#parts.networkIsGone()) return;
      await sleep(100);
    }
    const how = await this.#parts.machine.lastEnd().catch(() => 'the engine is gone');
    this.#parts.onUnexpectedExit({
      node: this.name,
      code: null,
      signal: null,
      lastWords: `${crashExcerpt(this.#lastWords)}\nits container exited: ${JSON.stringify(how)}`.trim(),
    });
  }

  async #processExited({ pid, code, signal }: ProcessExit): Promise<void> {
    const program = this.#program;
    if (program?.pid !== pid) return;
    this.#program = undefined;
    program.end();
    if (program.endIsExpected || this.#exitsAreExcused) return;
    await sleep(lastWordsMs);
    const memory = await this.#wasOutOfMemory(signal);
    this.#parts.onUnexpectedExit({
      node: this.name,
      code,
      signal,
      lastWords: `${crashExcerpt(this.#lastWords)}${memory}`.trim(),
    });
  }

  async #wasOutOfMemory(signal: string | null): Promise<string> {
    const shell = this.#shell;
    if (signal !== 'SIGKILL' || shell === undefined) return '';
    const kills = await outOfMemoryKills(shell).catch(() => 0);
    return kills > this.#outOfMemoryKills
      ? '\nthe kernel killed it because its container ran out of memory'
      : '';
  }

  #onShell(): MachineShell {
    if (this.#shell === undefined) throw this.#error('its machine is powered off');
    return this.#shell;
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

function begunProgram(pid: number): Program {
  let end = () => {};
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  return { pid, endIsExpected: false, ended, end };
}

// A node's host in the simulator. Its processes are ordinary child processes, assigned to it by an environment variable.

import { statSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { isIP } from 'node:net';
import { constants } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { isPlainStop } from '../core/crash-logs/exit-kind.ts';
import { crashLog } from '../core/crash-logs/process-log.ts';
import { defined } from '../core/defined.ts';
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
  UnexpectedExit,
} from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import { stopSettings } from '../core/images/image-config.ts';
import type { NodeContainer } from '../core/images/node-container.ts';
import { commandError } from '../core/process/command-error.ts';
import { inheritedVariables, pickVariables } from '../core/process/node-variables.ts';
import { eventually, identityOf, type ProcessIdentity, stateOf } from '../core/process/os-process.ts';
import { bundledScriptPath } from '../core/process/script-path.ts';
import { signalProcesses } from '../core/process/signal-processes.ts';
import { type GroupLeader, spawnGroup } from '../core/process/spawn-group.ts';
import { withTimeout } from '../core/time/clock.ts';
import { realTime } from '../core/time/run-time.ts';
import { sendCommand } from './commands.ts';
import type { Moment, SharedMoment } from './crash-moments.ts';
import type { ShownImages } from './images/image-view.ts';
import { SimulatedImage } from './images/simulated-image.ts';
import { rebase } from './images/volumes.ts';
import { rejectLostProcess } from './kept-directories.ts';
import { describeLosses } from './power-losses.ts';
import { mapPaths, type PathMapping, reversed } from './project-view.ts';
import { simulatedClock } from './simulated-clock.ts';
import { SimulatedSyscallFaults } from './simulated-syscall-faults.ts';

/** The environment variable that tells the simulator which machine a process and its children run on. */
const machineVariable = 'SIM_MACHINE';
/** Marks a command's processes, whose files no disk fault affects. */
const toolVariable = 'SIM_TOOL';
/** The simulation sets these to keep runs repeatable. */
const repeatabilityVariables = ['JAVA_TOOL_OPTIONS', 'PYTHONDONTWRITEBYTECODE'];
/** etcd waits 7 s for another leader before it ends. */
const signalTimeoutMs = 20_000;
/** For this long after its start, a process is killed at other moments than later. */
const startupMs = 300;

interface MachineParts {
  readonly name: NodeName;
  readonly directory: string;
  readonly moment: SharedMoment;
  /** Applied to the paths in commands and their environment. */
  readonly mappings: readonly PathMapping[];
  readonly namedVariables: readonly string[];
  readonly images?: ShownImages | undefined;
  readonly container?: NodeContainer | undefined;
  /** Whether its disk can lose what was not synced. */
  readonly hasDisk: boolean;
  readonly place: (name: NodeName, port: PortName) => Address;
  /** Called just before its process starts. */
  readonly onStart: () => void;
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
}

export class SimulatedMachine implements Node {
  readonly waitsToCrash = true;
  readonly name: NodeName;
  readonly dataDirectory: string;
  readonly logFiles: readonly string[];
  readonly clock: NodeClock;
  readonly image: SimulatedImage | undefined;
  readonly syscallFaults: SimulatedSyscallFaults;
  readonly disk: NonNullable<Node['disk']>;
  readonly #parts: MachineParts;
  #program: GroupLeader | undefined;
  #startedAt = 0;
  /** A process that is about to be killed can still crash while the kill waits for its moment. */
  #expectedExit: 'SIGKILL' | 'any' | undefined;
  #isFrozen = false;
  #isOff = false;
  #hasLostPower = false;
  /** Whether the last command was a container's. */
  #isContainer = false;
  #hasEnded = false;

  constructor(parts: MachineParts) {
    this.#parts = parts;
    this.name = parts.name;
    this.dataDirectory = join(parts.directory, 'data');
    this.logFiles = [join(parts.directory, 'log.txt')];
    if (parts.hasDisk) sendCommand('log', parts.name, ...this.logFiles);
    this.clock = simulatedClock(parts.name);
    const { images, name, directory, container } = parts;
    if (container !== undefined)
      sendCommand('hostname', name, container.hostname ?? name, ...(container.aliases ?? []));
    if (container?.isService) sendCommand('use-dns', name);
    for (const [other, names] of Object.entries(container?.hiddenNames ?? {}))
      sendCommand('hide-names', name, other, ...names);
    // A simulated network has no `host-gateway`.
    for (const host of container?.extraHosts ?? [])
      if (isIP(host.address) !== 0) sendCommand('extra-host', name, host.address, host.name);
    this.image =
      images && new SimulatedImage(images, { name, directory, dataDirectory: this.dataDirectory, container });
    this.syscallFaults = new SimulatedSyscallFaults(parts.name);
    this.disk = this.syscallFaults.disk;
  }

  listen(port: PortName): Address {
    return this.peer(this.name, port);
  }

  endpoint(port: PortName): Address {
    return this.listen(port);
  }

  peer(name: NodeName, port: PortName): Address {
    return this.#parts.place(name, port);
  }

  argvOf(source: string): readonly string[] {
    return [process.execPath, bundledScriptPath(source)];
  }

  async wipe(): Promise<void> {
    if (this.#program !== undefined) throw this.#error('cannot wipe its data while its process is running');
    // A later power loss must not bring removed files back.
    if (this.#parts.hasDisk) sendCommand('disk', this.name);
    for (const file of await readdir(this.dataDirectory)) {
      await rm(join(this.dataDirectory, file), { recursive: true });
    }
    this.image?.reset();
  }

  async start(command: Command): Promise<void> {
    if (this.#program !== undefined) throw this.#error('its process is already running');
    if (this.#isOff) await this.power.on();
    this.image?.emptyTmpfs();
    // A restarted container gets a new /dev/shm.
    if (this.#parts.container?.isService && this.#startedAt > 0) this.image?.reboot();
    const [logFile = ''] = this.logFiles;
    const logStart = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
    const failedBefore = this.syscallFaults.failedCalls();
    rejectLostProcess(command.argv[0]);
    if (this.#parts.container?.isService) sendCommand('names', this.name, 'on');
    this.#parts.onStart();
    const program = await spawnGroup({ ...this.#prepareSpawn(command), logFile, talk: 'none' }).catch(
      (error: Error) => {
        throw this.#error(error.message);
      },
    );
    this.#program = program;
    this.#startedAt = Date.now();
    this.#expectedExit = undefined;
    this.#isContainer = command.isContainer === true;
    void program.ended.then(() => this.#cleanUpAfterExit());
    void this.#watch(program, logFile, logStart, failedBefore);
  }

  #cleanUpAfterExit(): void {
    if (this.#hasEnded) return;
    if (this.#parts.container?.isService) sendCommand('names', this.name, 'off');
    if (this.#isContainer && this.#processes().length > 0) sendCommand('kill', this.name);
  }

  async #watch(
    { ended }: GroupLeader,
    logFile: string,
    logStart: number,
    failedBefore: number,
  ): Promise<void> {
    const { code, signal } = await ended;
    this.#program = undefined;
    // A kill that is still armed would hit the next process, on this node and on those that share the moment.
    if (this.#expectedExit === 'SIGKILL' && signal !== 'SIGKILL') sendCommand('kill', this.name);
    if (this.#hasEnded) return;
    this.#reportChildCrashes(code);
    const isRequested = this.#expectedExit === 'any';
    if (isRequested ? isPlainStop({ code, signal }) : this.#expectedExit === signal) return;
    const ofNode = this.syscallFaults.failedCalls();
    this.#parts.onUnexpectedExit({
      node: this.name,
      code,
      signal,
      lastWords: crashLog(logFile, logStart),
      failedDiskCalls: { ofProcess: ofNode - failedBefore, ofNode },
      ...(isRequested && { isRequested }),
    });
  }

  /** Reports the descendants that have died of a memory fault. A shell or an init process passes on the last one in its exit `code`. */
  #reportChildCrashes(code: number | null): void {
    const crashes = sendCommand('child-crashes', this.name)
      .split('\n')
      .slice(0, -1)
      .map((line) => line.split(' ').map(Number) as [signal: number, delayMs: number])
      .toSorted((a, b) => b[1] - a[1]);
    const isPassedOn = crashes.at(-1)?.[0] === (code ?? 0) - 128;
    for (const [number, delayMs] of isPassedOn ? crashes.slice(0, -1) : crashes) {
      const signal = number === constants.signals.SIGBUS ? 'SIGBUS' : 'SIGSEGV';
      this.#parts.onUnexpectedExit({
        node: this.name,
        code: null,
        signal,
        lastWords: '',
        child: { delayMs },
      });
    }
  }

  async run(command: Command, timeoutMs = 10_000): Promise<string> {
    // The command may replace a stopped store's files, and a later power loss must not undo that.
    if (this.#parts.hasDisk && this.#program === undefined) sendCommand('disk', this.name);
    const located = this.image?.place(command) ?? command;
    const placed = this.#prepareSpawn(located);
    const [file = '', ...args] = placed.argv;
    const { exitCode, all } = await execa(file, args, {
      env: { ...placed.env, [toolVariable]: '1' },
      extendEnv: false,
      cwd: placed.workingDirectory,
      stdin: 'ignore',
      all: true,
      reject: false,
      timeout: timeoutMs,
    });
    if (exitCode !== 0) throw commandError(this.name, command.argv, `exit code ${exitCode ?? 'none'}`, all);
    if (this.image?.contains(located) === false) this.image.handOverData();
    return all;
  }

  async signal(signal: Signal): Promise<void> {
    if (this.#program === undefined) throw this.#error('its process is not running');
    if (this.#isFrozen) this.#thaw();
    const ends = signal === 'SIGKILL' || signal === 'SIGTERM' || signal === 'SIGINT';
    // A container whose grace period is over is killed at once, and not at a drawn moment.
    const isOverdue = this.#isContainer && this.#expectedExit === 'any';
    if (ends && !isOverdue) this.#expectedExit = signal === 'SIGKILL' ? signal : 'any';
    if (signal === 'SIGTERM' && this.image && this.#isContainer)
      return this.#stopContainer(this.#program, this.image);
    if (signal === 'SIGKILL')
      await this.#endAt(isOverdue ? [] : this.#drawMoment({ losesPower: false }), `kill ${this.name}`);
    const hasStopped = signal !== 'SIGTERM' || (await this.#sendStopSignal());
    const isDone =
      hasStopped &&
      (await signalProcesses(() => this.#processes(), signal, signalTimeoutMs)) &&
      (!ends || (await eventually(() => this.#program === undefined, signalTimeoutMs)));
    if (!isDone) throw this.#error(`${signal} was sent, but its process is ${await this.state()}`);
  }

  async #stopContainer({ identity, ended }: GroupLeader, { config }: SimulatedImage): Promise<void> {
    const { signal, graceMs } = stopSettings(config);
    process.kill(identity.pid, signal);
    if ((await withTimeout(realTime, graceMs, () => ended)) === undefined)
      throw this.#error(`its process is still running ${graceMs / 1000} s after the stop signal`);
  }

  /** An adapter's own command gets the image's STOPSIGNAL before SIGTERM. Returns false if its first process does not exit. */
  async #sendStopSignal(): Promise<boolean> {
    const [pid, signal] = [this.pid(), this.image?.config.stopSignal];
    if (pid === undefined || signal === undefined) return true;
    process.kill(pid, signal);
    return eventually(() => this.#program === undefined, signalTimeoutMs);
  }

  state(): Promise<ProcessState> {
    return Promise.resolve(this.#program === undefined ? 'dead' : stateOf(this.#program.identity));
  }

  listeningPorts(on?: 'loopback'): Promise<readonly number[]> {
    const ports = (sendCommand('listeners', this.name, ...(on ? [on] : [])).match(/\d+/g) ?? []).map(Number);
    return Promise.resolve(ports.toSorted((a, b) => a - b));
  }

  syncDisk(): Promise<void> {
    if (this.#parts.hasDisk) sendCommand('disk', this.name);
    return Promise.resolve();
  }

  pid(): number | undefined {
    return this.#program?.identity.pid;
  }

  readonly freezer = {
    freeze: (): Promise<void> => {
      this.#isFrozen = true;
      return Promise.resolve(void sendCommand('freeze', this.name));
    },
    thaw: async (): Promise<void> => {
      this.#thaw();
      if ((await this.state()) === 'paused') await this.signal('SIGCONT');
    },
  };

  #thaw(): void {
    this.#isFrozen = false;
    sendCommand('thaw', this.name);
  }

  /** Powering off discards unsynced data, if the environment was started with disks. */
  readonly power = {
    off: async (): Promise<{ readonly lost: readonly string[] }> => {
      this.#expectedExit = 'SIGKILL';
      this.#isOff = true;
      // A store that never syncs must not pass because the seed spared its data.
      if (!this.#hasLostPower) sendCommand('lose-all', this.name);
      this.#hasLostPower = true;
      await this.#endAt(this.#drawMoment({ losesPower: true }), `power ${this.name} off`);
      if (!(await eventually(() => this.#program === undefined, signalTimeoutMs)))
        throw this.#error('its process is still running after the power loss');
      // The process may have exited before the drawn moment came.
      sendCommand('power', this.name, 'off');
      return { lost: describeLosses(sendCommand('losses', this.name), (path) => this.#shownPath(path)) };
    },
    on: (): Promise<void> => {
      this.#isOff = false;
      this.image?.reboot();
      return Promise.resolve(void sendCommand('power', this.name, 'on'));
    },
  };

  changedFiles(withinMs: number): Promise<ChangedFiles> {
    const lines = sendCommand('spared', this.name, withinMs).split('\n').slice(0, -1);
    const paths = lines.map((line) => mapPaths(JSON.parse(line) as string, reversed(this.#parts.mappings)));
    return Promise.resolve({ spared: paths });
  }

  /** As the node sees it, and relative to the node's directory if it is in there. */
  #shownPath(path: string): string {
    const inside = this.image?.pathInside(path) ?? path;
    return rebase(inside, this.#parts.directory, '.') ?? inside;
  }

  end(): void {
    if (!this.#hasEnded) this.#reportChildCrashes(null);
    this.#hasEnded = true;
    this.#expectedExit = 'any';
    sendCommand('kill', this.name);
  }

  /**
   * Executes a command that kills all of the machine's processes, often timed to expose the loss of acknowledged writes.
   */
  async #endAt(moment: Moment, ending: string): Promise<void> {
    for (const { event, timeoutMs } of moment) {
      sendCommand(`at ${event}: ${ending}`);
      if (await eventually(() => this.#program === undefined, timeoutMs)) return;
    }
    sendCommand(ending);
  }

  #drawMoment({ losesPower }: { readonly losesPower: boolean }): Moment {
    return this.#parts.moment.draw({
      node: this.name,
      losesPower,
      hasUsedDisk: this.syscallFaults.hasUsedDisk(),
      isStarting: !losesPower && Date.now() - this.#startedAt < startupMs,
    });
  }

  /** The simulator knows them. In a container, /proc also has processes from outside, and a search there would differ from run to run. */
  #processes(): readonly ProcessIdentity[] {
    return (sendCommand('processes', this.name).match(/\d+/g) ?? []).flatMap(
      (pid) => identityOf(Number(pid)) ?? [],
    );
  }

  /** The next process that the controller starts must be this command. */
  #prepareSpawn({ argv, env = {} }: Command) {
    // JavaScript adapters may pass numbers.
    const shown = (text: string | number): string => mapPaths(String(text), this.#parts.mappings);
    const variables = Object.entries(defined(env)).map(([name, value]) => [name, shown(value)] as const);
    const all = inheritedVariables(this.#parts.namedVariables);
    // An image has variables of its own, but this machine's tools need the PATH.
    const inherited = {
      ...(this.image ? { PATH: all.PATH } : all),
      ...pickVariables(repeatabilityVariables),
    };
    sendCommand('spawn');
    return {
      argv: argv.map((word) => shown(word)),
      env: { ...inherited, ...Object.fromEntries(variables), [machineVariable]: this.name },
      workingDirectory: this.#parts.directory,
    };
  }

  #error(what: string): EnvironmentError {
    return new EnvironmentError(`${this.name}: ${what}`, { node: this.name });
  }
}

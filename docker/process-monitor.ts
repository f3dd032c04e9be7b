// Follows a node's process: writes its log, and reports its exit unless the harness caused it.

import { createWriteStream, type WriteStream } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '../checkers/json.ts';
import { isPlainStop } from '../harness/core/crash-logs/exit-kind.ts';
import { crashExcerpt, crashReportBytes } from '../harness/core/crash-logs/process-log.ts';
import type { NodeName, UnexpectedExit } from '../harness/core/environment.ts';
import type { Shell } from '../harness/core/process/shell.ts';
import { LineMasker } from '../harness/core/secrets/line-masker.ts';
import { outOfMemoryKills } from './machines/cgroup.ts';
import type { MachineShell, ProcessExit } from './machines/machine-shell.ts';

export interface MonitorParts {
  readonly name: NodeName;
  /** True if the engine is down, in which case an exit is not the system's fault. */
  readonly networkIsGone: () => boolean;
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
}

interface NodeProcess {
  readonly pid: number;
  /** The harness has sent a terminating signal, or powered the machine off. */
  isExitExpected: boolean;
  readonly exited: Promise<void>;
}

interface MonitoredProcess extends NodeProcess {
  readonly shell: Shell;
  readonly earlierOutOfMemoryKills: number;
  readonly resolveExited: () => void;
}

/** The log and the exit status arrive through different pipes, so the last lines of the log may come later. */
const logDelayMs = 100;

export class ProcessMonitor {
  /** Resolves when the latest exit has been reported, which takes a moment. */
  reported: Promise<void> = Promise.resolve();
  readonly #parts: MonitorParts;
  readonly #log: WriteStream;
  readonly #masker = new LineMasker((bytes) => this.#log.write(bytes));
  #logTail = '';
  #process: MonitoredProcess | undefined;

  constructor(parts: MonitorParts, logFile: string) {
    this.#parts = parts;
    this.#log = createWriteStream(logFile, { flags: 'a' });
    // A log that cannot be written must not end the run.
    this.#log.on('error', () => undefined);
  }

  /** Undefined if none is running. */
  get process(): NodeProcess | undefined {
    return this.#process;
  }

  async start(shell: MachineShell, script: string): Promise<void> {
    const earlierOutOfMemoryKills = await outOfMemoryKills(shell);
    this.#masker.flush();
    this.#logTail = '';
    const { promise: exited, resolve: resolveExited } = Promise.withResolvers<void>();
    const pid = await shell.start(script);
    this.#process = { pid, isExitExpected: false, exited, shell, earlierOutOfMemoryKills, resolveExited };
  }

  expectExit(): void {
    if (this.#process !== undefined) this.#process.isExitExpected = true;
  }

  close(): void {
    this.expectExit();
    this.#masker.flush();
    this.#log.end();
  }

  onOutput(chunk: Buffer): void {
    this.#masker.add(chunk);
    this.#logTail = (this.#logTail + chunk.toString('utf8')).slice(-crashReportBytes);
  }

  onProcessExit({ pid, code, signal }: ProcessExit): Promise<void> {
    const exited = this.#process?.pid === pid ? this.#takeExited() : undefined;
    if (exited === undefined || (exited.isExitExpected && isPlainStop({ code, signal })))
      return Promise.resolve();
    return (this.reported = this.#reportExit(exited, { code, signal }));
  }

  async #reportExit(
    crashed: MonitoredProcess,
    { code, signal }: Pick<ProcessExit, 'code' | 'signal'>,
  ): Promise<void> {
    await sleep(logDelayMs);
    const kills = signal === 'SIGKILL' ? await outOfMemoryKills(crashed.shell).catch(() => 0) : 0;
    const isOutOfMemory = kills > crashed.earlierOutOfMemoryKills;
    this.#report(
      { code, signal, ...(crashed.isExitExpected && { isRequested: true }) },
      isOutOfMemory ? 'the kernel killed it because its container ran out of memory' : '',
    );
  }

  /** The process has ended with its container. `end` says how, unless Faultline or someone else has ended the container. */
  async onContainerExit(end?: Promise<Json | undefined>): Promise<void> {
    if (this.#takeExited()?.isExitExpected !== false) return;
    const how = await end;
    if (how === undefined || this.#parts.networkIsGone()) return;
    this.#report({ code: null, signal: null }, `its container exited: ${JSON.stringify(how)}`);
  }

  /** Forgets the process, which has exited. */
  #takeExited(): MonitoredProcess | undefined {
    const exited = this.#process;
    this.#process = undefined;
    exited?.resolveExited();
    return exited;
  }

  #report(status: Omit<UnexpectedExit, 'node' | 'lastWords'>, cause: string): void {
    this.#masker.flush();
    const lastWords = `${crashExcerpt(this.#logTail)}\n${cause}`.trim();
    this.#parts.onUnexpectedExit({ node: this.#parts.name, ...status, lastWords });
  }
}

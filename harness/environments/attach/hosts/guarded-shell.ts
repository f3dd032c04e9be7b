// A root shell on a node, over the stdin and stdout of a command such as ssh. It locks the node for one run. When the
// command exits, the guard on the node undoes every change.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import type { Shell, ShellResult } from '../../../core/process/shell.ts';
import { ShellCommands } from '../../../core/process/shell-commands.ts';
import { type HostFacts, parseFacts, pidsOf } from './host-facts.ts';
import { commandLines, endOfScript, guardScript } from './host-script.ts';

export interface ShellEvents {
  /** Called with the node's PIDs whenever they change. */
  readonly onProcess: (pids: readonly number[]) => void;
  /** Called once if the connection ends before it is closed. `isGone`: because the node does not exist any more. */
  readonly onLost: (reason: string, isGone: boolean) => void;
}

export interface GuardedShellOptions extends ShellEvents {
  readonly node: NodeName;
  /** Runs {@link readScript} as root on the node, with the addresses of the connection as `$0`. */
  readonly command: readonly [program: string, ...args: string[]];
  /** The functions of host-script.ts with the settings of the run. */
  readonly functions: string;
  /** One line: why the command has failed, and what to do. */
  readonly explain: (stderr: string) => string;
  /** The command that ends another run. */
  readonly heal: string;
  /** The command would wait for connections that it forwards, but is not needed once the guard has exited. */
  readonly endsLate?: boolean;
  /** Aborts the wait for the shell, which then fails with the signal's reason. */
  readonly signal?: AbortSignal;
}

const beatMs = 500;
/** Includes the start of a container. */
const holdTimeoutMs = 300_000;
const runTimeoutMs = 20_000;
/** The time that the guard gets to undo everything. */
const closeTimeoutMs = 30_000;

export class GuardedShell implements Shell {
  readonly #options: GuardedShellOptions;
  readonly #process: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<void>;
  /** The output before the shell became ready. */
  readonly #lines: string[] = [];
  readonly #commands = new ShellCommands((reason) => this.#error(reason));
  #errors = '';
  #onReady = () => {};
  #facts: HostFacts | undefined;
  #isEnding = false;
  #isUndone = false;
  #isGone = false;
  #whyUndone = 'its faults were healed by another command';

  private constructor(options: GuardedShellOptions) {
    this.#options = options;
    const [program, ...args] = options.command;
    // Detached, because Ctrl-C in the terminal must not end it: the run heals its faults first.
    this.#process = spawn(program, args, { stdio: 'pipe', detached: true });
    this.#process.stdin.on('error', () => undefined);
    this.#process.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#errors = (this.#errors + text).slice(-2_000);
    });
    createInterface({ input: this.#process.stdout }).on('line', (line) => this.#receive(line));
    this.#ended = new Promise((resolve) => {
      this.#process.on('close', resolve);
      this.#process.on('error', ({ message }) => {
        this.#errors += message;
        resolve();
      });
    });
    void this.#awaitEnd();
  }

  /** Throws EnvironmentError if the node cannot be reached, or if another run holds it. */
  static async open(options: GuardedShellOptions): Promise<GuardedShell> {
    const connection = new GuardedShell(options);
    try {
      await connection.#hold();
      return connection;
    } catch (error) {
      // A command that is still waiting for its node ignores the end of its input.
      if (options.signal?.aborted === true) connection.#process.kill('SIGKILL');
      await connection.close();
      throw error;
    }
  }

  /** Resolves when the connection has ended, for whatever reason. */
  get ended(): Promise<void> {
    return this.#ended;
  }

  get facts(): HostFacts {
    if (this.#facts === undefined) throw new Error(`${this.#options.node} is not held yet`);
    return this.#facts;
  }

  /** As root, with the functions of the run. Throws EnvironmentError if the guard has undone the run. */
  async run(script: string, timeoutMs = runTimeoutMs): Promise<ShellResult> {
    if (this.#isEnding) throw this.#error('cannot run a command: the connection is closed');
    return this.#commands.run((id) => this.#process.stdin.write(commandLines(id, script)), timeoutMs);
  }

  /** Resolves when the guard has undone all changes; false if that is not known. */
  async close(): Promise<boolean> {
    this.#isEnding = true;
    this.#process.stdin.end();
    const late = setTimeout(() => this.#process.kill('SIGKILL'), closeTimeoutMs);
    await this.#ended;
    clearTimeout(late);
    return this.#isUndone;
  }

  async #hold(): Promise<void> {
    const ready = new Promise<void>((resolve) => {
      this.#onReady = resolve;
    });
    this.#process.stdin.write(`${guardScript(this.#options.functions)}${endOfScript}\n`);
    const { explain, heal, signal } = this.#options;
    const late = sleep(holdTimeoutMs, undefined, { ref: false, signal }).catch(() => undefined);
    await Promise.race([ready, this.#ended, late]);
    if (this.#facts !== undefined) return;
    signal?.throwIfAborted();
    const held = this.#lines.find((line) => line.startsWith('held '));
    if (held !== undefined)
      throw this.#error(`another run is testing it (${held.slice(5)}); run "${heal}" to stop that run`);
    const refused = this.#lines.find((line) => line.startsWith('refused '));
    throw this.#error(refused?.slice(8) ?? explain(this.#errors));
  }

  #receive(line: string): void {
    if (line === 'silent')
      this.#whyUndone = 'its guard received no heartbeat for several seconds and healed the faults';
    else if (line === 'gone') {
      this.#isGone = true;
      this.#whyUndone = 'it no longer exists';
    } else if (line === 'undone') {
      this.#isUndone = true;
      if (this.#options.endsLate === true) this.#process.kill();
    } else if (this.#facts !== undefined) {
      if (!this.#commands.receive(line) && line.startsWith('program'))
        this.#options.onProcess(pidsOf(line.slice(7)));
    } else if (line === 'ready') {
      this.#facts = parseFacts(this.#lines);
      this.#onReady();
    } else this.#lines.push(line);
  }

  async #awaitEnd(): Promise<void> {
    const beats = setInterval(() => this.#process.stdin.write('\n'), beatMs).unref();
    await this.#ended;
    clearInterval(beats);
    const wasClosed = this.#isEnding || this.#facts === undefined;
    this.#isEnding = true;
    const why = this.#isUndone ? this.#whyUndone : lastLine(this.#errors);
    const reason = `the connection was closed${why === '' ? '' : `: ${why}`}`;
    if (!wasClosed) this.#options.onLost(`${this.#options.node}: ${reason}`, this.#isGone);
    this.#commands.end(reason);
  }

  #error(reason: string): EnvironmentError {
    const { node } = this.#options;
    return new EnvironmentError(`${node}: ${reason}`, { node });
  }
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) ?? '';
}
